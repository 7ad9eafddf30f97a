import type { V1StatefulSet } from '@kubernetes/client-node'
import { describe, expect, it } from 'vitest'
import { apply } from '../../../src/cluster/apply.js'
import { REFUSALS } from '../../../src/cluster/refusals.js'
import { render } from '../../../src/render/render.js'
import { type FakeKubernetes, fakeKubernetes } from '../fake-kubernetes.js'
import { helmMissing, releaseOf } from './helm.js'

const NAMESPACE = '/api/v1/namespaces/shop'
const SETS = '/apis/apps/v1/namespaces/shop/statefulsets'
const NODE = 'kubernetes.io/hostname'

interface Settings {
  readonly replicas?: number
  readonly downAfterMs?: number
}

/** Installs or upgrades the cluster orders, and returns the warnings. */
type Deploy = (kubernetes: FakeKubernetes, settings?: Settings) => Promise<string[]>

const withInstaller: Deploy = async ({ kubeConfig }, settings) => {
  const warnings: string[] = []
  await apply(kubeConfig, {
    namespace: 'shop',
    name: 'orders',
    noPassword: true,
    wait: false,
    ...settings,
    onProgress: (progress) => progress.type === 'warning' && warnings.push(progress.message),
  })
  return warnings
}

const withHelm: Deploy = async (kubernetes, { replicas = 3, downAfterMs = 2500 } = {}) => {
  const values = {
    auth: { password: 'x' },
    replica: { replicaCount: replicas },
    sentinel: { downAfterMilliseconds: downAfterMs },
  }
  const { objects, warnings } = await releaseOf(values, { cluster: kubernetes.kubeConfig })
  for (const set of objects.filter(({ kind }) => kind === 'StatefulSet') as V1StatefulSet[]) {
    const { metadata = {} } = set
    metadata.labels = { ...metadata.labels, 'app.kubernetes.io/managed-by': 'Helm' }
    const owner = { 'meta.helm.sh/release-name': 'orders', 'meta.helm.sh/release-namespace': 'shop' }
    metadata.annotations = { ...metadata.annotations, ...owner }
    kubernetes.objects.set(`${SETS}/${metadata.name}`, set as never)
  }
  return warnings
}

/** One letter per ordinal names the node of its pod, and the node for which its volume was provisioned. A dash is none. */
const place = ({ objects }: FakeKubernetes, component: string, pods: string, volumes: string): void => {
  for (const [index, volume] of [...volumes].entries()) {
    const name = `orders-${component}-${index}`
    const annotations = volume === '-' ? {} : { 'volume.kubernetes.io/selected-node': volume }
    objects.set(`${NAMESPACE}/persistentvolumeclaims/data-${name}`, {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: `data-${name}`, annotations },
    })
    const metadata = { name, labels: { 'app.kubernetes.io/name': 'switchmaster' } }
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: pods[index] } }
    if (pods[index] === '-') objects.delete(`${NAMESPACE}/pods/${name}`)
    else objects.set(`${NAMESPACE}/pods/${name}`, pod)
  }
}

const nodeSpreadOf = (set: unknown) =>
  (set as V1StatefulSet).spec?.template.spec?.topologySpreadConstraints?.find(({ topologyKey }) => topologyKey === NODE)

const skewsIn = ({ objects }: FakeKubernetes) =>
  ['redis', 'sentinel'].map((component) => nodeSpreadOf(objects.get(`${SETS}/orders-${component}`))?.maxSkew)

it('the manifests require an even spread over the nodes that can take the pods', () => {
  const sets = render().filter((object) => object.kind === 'StatefulSet')
  expect(sets).toHaveLength(2)
  for (const set of sets)
    expect(nodeSpreadOf(set)).toEqual({
      maxSkew: 1,
      topologyKey: NODE,
      whenUnsatisfiable: 'DoNotSchedule',
      nodeTaintsPolicy: 'Honor',
      labelSelector: set.spec?.selector,
    })
})

const TOOLS = Object.entries({ 'the installer': withInstaller, ...(!helmMissing && { 'the chart': withHelm }) })

describe.for(TOOLS)('%s', { timeout: 120_000 }, ([, deploy]) => {
  it.for<[string, string, string, number, number]>([
    ['volumes on separate nodes', 'abc', 'abc', 3, 1],
    ['two static volumes on one node', 'aba', '---', 3, 2],
    ['three volumes on one node, without their pods', '---', 'aaa', 3, 3],
    ['volumes that have moved apart', 'abc', 'aab', 3, 1],
    ['volumes that a scale-down has left behind', 'abc--', 'abcaa', 3, 1],
    ['those volumes when they are used again', 'abc--', 'abcaa', 5, 3],
  ])('lets every pod return to %s', async ([, pods, volumes, replicas, skew]) => {
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {} })
    place(kubernetes, 'redis', pods, volumes)
    expect(await deploy(kubernetes, { replicas })).toHaveLength(skew > 1 ? 1 : 0)
    expect(skewsIn(kubernetes)).toEqual([skew, 1])
  })

  it('changes the skew only with a rollout that is due anyway, or while a pod has no node', async () => {
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {} })
    const deployed = async (settings?: Settings) => [await deploy(kubernetes, settings), skewsIn(kubernetes)]
    const warning = REFUSALS.podsShareNode('orders-sentinel-0, orders-sentinel-2')
    await deploy(kubernetes)
    place(kubernetes, 'sentinel', 'aba', 'aba')
    expect(await deployed({ replicas: 4 })).toEqual([[], [1, 1]])
    expect(await deployed({ downAfterMs: 3000 })).toEqual([[warning], [1, 2]])
    place(kubernetes, 'sentinel', 'abc', 'abc')
    expect(await deployed({ downAfterMs: 3000 })).toEqual([[], [1, 2]])
    expect(await deployed()).toEqual([[], [1, 1]])
    place(kubernetes, 'sentinel', 'ab-', 'aba')
    expect(await deployed()).toEqual([[warning], [1, 2]])
  })
})
