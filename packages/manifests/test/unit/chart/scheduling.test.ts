import { describe, expect, it } from 'vitest'
import { valueAt } from '../../../src/chart/places.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { find, HELMS, helmMissing, releaseOf } from './helm.js'

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'
const [NODE, ZONE] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']
const [NAME, INSTANCE, COMPONENT] = ['name', 'instance', 'component'].map((key) => `app.kubernetes.io/${key}`) as [
  string,
  string,
  string,
]

const rule = (matchLabels: JsonObject, topologyKey = NODE) => ({ topologyKey, labelSelector: { matchLabels } })
const ownRule = (component: string, topologyKey = NODE) =>
  rule({ [NAME]: 'switchmaster', [INSTANCE]: 'orders', [COMPONENT]: component }, topologyKey)
const expression = (key: string, operator: string, ...values: string[]) => ({
  topologyKey: NODE,
  labelSelector: { matchExpressions: [{ key, operator, values }] },
})
const inNamespaces = (operator: string, ...values: string[]) => ({
  ...ownRule('redis'),
  namespaceSelector: { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator, values }] },
})
const POD_NAME = 'statefulset.kubernetes.io/pod-name'
const requiring = (...terms: JsonObject[]) => ({ podAntiAffinity: { [REQUIRED]: terms } })
const FOREIGN = rule({ [NAME]: 'redis' })
const OVER_ZONES = { ...ownRule('redis', ZONE), maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }
const OVER_NODES = { ...ownRule('redis'), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy: 'Honor' }
const OWN_ZONES = { ...OVER_ZONES, whenUnsatisfiable: 'DoNotSchedule' }
const OWN_NODES = { ...OVER_ZONES, topologyKey: NODE }

const scheduled = async (values: JsonObject, helm?: string) => {
  const { objects, warnings } = await releaseOf({ auth: { password: 'x' }, ...values }, helm ? { helm } : {})
  const specOf = (set: string) =>
    valueAt(find(objects, 'StatefulSet', `orders-${set}`), ['spec', 'template', 'spec']) as JsonObject
  return { redis: specOf('redis'), sentinel: specOf('sentinel'), warnings }
}

describe.skipIf(helmMissing)("a user's scheduling rules", { timeout: 60_000 }, () => {
  it.for(HELMS)("are added to the chart's if they select other pods, with %s", async (helm) => {
    const constraint = { ...FOREIGN, topologyKey: 'rack', maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }
    const usual = await scheduled({}, helm)
    const given = await scheduled({ affinity: requiring(FOREIGN), topologySpreadConstraints: [constraint] }, helm)
    for (const set of ['redis', 'sentinel'] as const) {
      const own = valueAt(usual[set], ['affinity', 'podAntiAffinity']) as JsonObject
      expect(given[set].affinity).toEqual({ podAntiAffinity: { ...own, [REQUIRED]: [FOREIGN] } })
      expect(given[set].topologySpreadConstraints).toEqual([constraint, usual[set].topologySpreadConstraints].flat())
    }
    expect(usual.warnings).toEqual([])
    expect(given.warnings).toHaveLength(4)
    expect(given.warnings[0]).toMatch(/^replica\.affinity.* does not select .*component=redis.* keeps its own rule/)
  })

  it('keep the hard preset, and never repeat a spread constraint', async () => {
    const soft = { maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }
    const { redis } = await scheduled({
      podAntiAffinityPreset: 'hard',
      replica: {
        affinity: requiring(FOREIGN),
        topologySpreadConstraints: [{ ...FOREIGN, ...soft, topologyKey: ZONE }],
      },
    })
    expect(redis.affinity).toEqual(requiring(FOREIGN, ownRule('redis')))
    expect(redis.topologySpreadConstraints).toEqual([{ ...ownRule('redis', ZONE), ...soft }, OVER_NODES])
  })

  it.for<[string, JsonObject, JsonObject[]]>([
    ['a constraint for zones', { topologySpreadConstraints: [OWN_ZONES] }, [OWN_ZONES, OVER_NODES]],
    ['a constraint for nodes', { topologySpreadConstraints: [OWN_NODES] }, [OWN_NODES]],
    [
      'a constraint for the nodes of other pods',
      { topologySpreadConstraints: [{ ...OWN_NODES, ...FOREIGN }] },
      [OVER_ZONES, OVER_NODES],
    ],
    ['an anti-affinity', { affinity: requiring(ownRule('redis', ZONE)) }, [OVER_ZONES, OVER_NODES]],
    ["an affinity to other pods' nodes", { affinity: { podAffinity: { [REQUIRED]: [FOREIGN] } } }, [OVER_ZONES]],
  ])('end the spread over nodes only if they decide on nodes themselves: %s', async ([, replica, expected]) => {
    expect((await scheduled({ replica })).redis.topologySpreadConstraints).toEqual(expected)
  })

  it.for<[string, JsonObject[], boolean]>([
    ['its own labels', [ownRule('redis')], false],
    ['a label from podLabels', [rule({ tier: '1' })], false],
    ['In', [expression(COMPONENT, 'In', 'node', 'redis')], false],
    ['NotIn', [expression(COMPONENT, 'NotIn', 'redis')], true],
    ['Exists', [expression('tier', 'Exists')], false],
    ['DoesNotExist', [expression('tier', 'DoesNotExist')], true],
    ['only the sentinels', [ownRule('sentinel')], true],
    ['no selector', [{ topologyKey: NODE }], true],
    ['another namespace', [{ ...ownRule('redis'), namespaces: ['other'] }], true],
    [
      'a selector for another namespace',
      [{ ...ownRule('redis'), namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'other' } } }],
      true,
    ],
    ['an expression for another namespace', [inNamespaces('In', 'other')], true],
    ['an expression that excludes another namespace', [inNamespaces('NotIn', 'other')], false],
    ["another chart's pod names", [expression(POD_NAME, 'In', 'redis-node-0')], true],
    ['its own pod names', [expression(POD_NAME, 'In', 'orders-redis-0', 'orders-redis-1')], false],
    ['all namespaces', [{ ...ownRule('redis'), namespaces: ['other'], namespaceSelector: {} }], false],
    ['its own labels and another application', [ownRule('redis'), FOREIGN], false],
    ['its own labels only for zones', [ownRule('redis', ZONE), FOREIGN], true],
    ['nothing, which turns spreading off', [], false],
  ])('with %s', async ([, terms, keeps]) => {
    const { redis, warnings } = await scheduled({ replica: { podLabels: { tier: 1 }, affinity: requiring(...terms) } })
    const preferred = keeps ? { [PREFERRED]: [{ weight: 100, podAffinityTerm: ownRule('redis') }] } : {}
    expect(redis.affinity).toEqual({ podAntiAffinity: { [REQUIRED]: terms, ...preferred } })
    expect(warnings).toHaveLength(keeps ? 1 : 0)
  })

  it('get a warning if they are required and select Redis pods and sentinels alike', async () => {
    const both = rule({ [INSTANCE]: 'orders' })
    const { warnings } = await scheduled({
      replica: {
        affinity: requiring(both),
        topologySpreadConstraints: [{ ...both, whenUnsatisfiable: 'DoNotSchedule' }],
      },
      sentinel: {
        affinity: { podAntiAffinity: { [PREFERRED]: [{ weight: 1, podAffinityTerm: both }] } },
        topologySpreadConstraints: [{ ...both, whenUnsatisfiable: 'ScheduleAnyway' }],
      },
    })
    expect(warnings).toEqual([
      expect.stringMatching(/^replica\.affinity.* alike, so the cluster can need 6 nodes/),
      expect.stringMatching(/^replica\.topologySpreadConstraints .* alike/),
    ])
  })
})

it.skipIf(helmMissing).for([false, true])("a user's /etc/hosts stays, with useHostnames %s", async (useHostnames) => {
  const own = { name: 'own', mountPath: '/etc/hosts', subPath: 'hosts' }
  const replica = { extraVolumes: [{ name: 'own', configMap: { name: 'own' } }], extraVolumeMounts: [own] }
  const { redis } = await scheduled({ useHostnames, replica })
  const mounts = valueAt(redis, ['containers', 'redis', 'volumeMounts']) as (typeof own)[]
  expect(mounts.filter(({ mountPath }) => mountPath === own.mountPath)).toEqual([own])
})

describe.skipIf(helmMissing)("a user's resources", { timeout: 60_000 }, () => {
  const limited = (cpu: string | number) => ({ resources: { limits: { cpu } } })

  it.for(HELMS)('get a warning for a small CPU limit, with %s', async (helm) => {
    expect((await scheduled({ replica: limited(0.25), sentinel: limited('100m') }, helm)).warnings).toEqual([
      expect.stringMatching(/^replica.resources.limits.cpu is 0.25, .* 500m or more/),
      expect.stringMatching(/^sentinel.resources.limits.cpu is 100m, /),
    ])
    expect((await scheduled({ replica: limited(1), sentinel: limited('500m') }, helm)).warnings).toEqual([])
  })

  it('also apply to the container that copies /etc/hosts, as does the image', async () => {
    const { redis } = await scheduled({ useHostnames: true, image: { tag: '8.2' }, replica: limited(1) })
    for (const field of ['resources', 'image'])
      expect(valueAt(redis, ['initContainers', 'switchmaster-hosts', field])).toEqual(
        valueAt(redis, ['containers', 'redis', field]),
      )
  })
})
