import { describe, expect, it } from 'vitest'
import { valueAt } from '../../../src/chart/places.js'
import { buildKustomization } from '../../../src/kustomize/build.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { readManifests } from '../../../src/render/manifests-folder.js'
import { find, helmMissing, nested, objectsOf, problemsOf, runHelm } from './helm.js'

const RANGES = 'externalAccess.service.loadBalancerSourceRanges'
const NODES = [{ ipBlock: { cidr: '10.0.0.0/16' } }]

/** Values with external access and join. */
const both = (more: Record<string, unknown> = {}): JsonObject =>
  nested(Object.entries({ 'auth.password': 'x', 'externalAccess.enabled': true, join: 'old:26379', ...more }))

/** The names of the objects that admit every source. */
const openIn = (objects: readonly JsonObject[]): unknown[] =>
  objects
    .filter(({ spec }) => {
      const {
        type,
        loadBalancerSourceRanges = [],
        ingress = [],
      } = (spec ?? {}) as { type?: string; loadBalancerSourceRanges?: string[]; ingress?: { from?: unknown[] }[] }
      return type === 'LoadBalancer' ? loadBalancerSourceRanges.length === 0 : ingress.some(({ from }) => !from?.length)
    })
    .map((object) => valueAt(object, ['metadata', 'name']))

it('no component opens a port to every source', () => {
  const files = readManifests()
  const components = [...files.keys()].flatMap((path) => /^components\/[^/]+(?=\/kustomization)/.exec(path) ?? [])
  expect(components).toContain('components/join')
  const open = components.flatMap((component) => {
    const own = `resources: [../base]\ncomponents: [../${component}]`
    return openIn(buildKustomization(new Map([...files, ['own/kustomization.yaml', own]]), 'own'))
  })
  expect(open).toEqual([])
})

describe.skipIf(helmMissing)('externalAccess and join', { timeout: 60_000 }, () => {
  it('are refused without their sources', async () => {
    expect((await problemsOf(both())).map((problem) => problem.split(' is empty')[0])).toEqual([
      RANGES,
      'networkPolicy.externalFrom',
      'networkPolicy.joinFrom',
    ])
  })

  it('admit only the sources that the values name', async () => {
    const [ranges, pods] = [['203.0.113.0/24', '2001:db8::/32'], [{ podSelector: {} }]]
    const objects = await objectsOf(both({ [RANGES]: ranges, networkPolicy: { externalFrom: NODES, joinFrom: pods } }))
    expect(openIn(objects)).toEqual([])
    expect(find(objects, 'NetworkPolicy', 'orders-redis-external')?.spec).toMatchObject({ ingress: [{ from: NODES }] })
    expect(find(objects, 'NetworkPolicy', 'orders-redis-join')?.spec).toMatchObject({ ingress: [{ from: pods }] })
    const service = find(objects, 'Service', 'orders-sentinel-2-external')
    expect(service?.spec).toMatchObject({ loadBalancerSourceRanges: ranges })
  })

  it('admit everybody with allowExternal, but a load balancer still needs its ranges', async () => {
    const values = { 'networkPolicy.allowExternal': true }
    expect(await problemsOf(both(values))).toEqual([expect.stringContaining(RANGES)])
    expect(openIn(await objectsOf(both({ ...values, [RANGES]: ['0.0.0.0/0'] })))).toEqual(['orders-redis-extra'])
  })

  it('refuse an address that is no network', async () => {
    const networkPolicy = { externalFrom: NODES, joinFrom: [{ ipBlock: { cidr: 'all' } }] }
    expect(await problemsOf(both({ [RANGES]: ['203.0.113.7'], networkPolicy }))).toEqual([
      expect.stringContaining(`${RANGES} has "203.0.113.7": write a network`),
      expect.stringContaining('networkPolicy.joinFrom has "all": write a network'),
    ])
  })

  it('refuse a selector without matchLabels, which would match every pod', async () => {
    const networkPolicy = { externalFrom: NODES, joinFrom: [{ podSelector: { app: 'old' } }] }
    await expect(runHelm(both({ [RANGES]: ['203.0.113.0/24'], networkPolicy }))).rejects.toThrow(
      /joinFrom.0.podSelector/,
    )
  })
})
