import { join } from 'node:path'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { type KindNamespace, openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { checkoutOf } from '../overlays/stored-data.js'
import { CHART, HELMS, helmIn, SMALL, WAIT } from './helm.js'
import { masterOf, serversOf } from './writes.js'

const kubeconfig = inject('kubeconfig')
const VALUES = [...SMALL, '--set', 'auth.password=placed,sentinel.downAfterMilliseconds=10000']
const SOON = { timeout: 120_000, interval: 1_000 }

const open = (name: string) => openNamespace(openApi(kubeconfig), kubeconfig, { name })

const fieldOf = async (space: KindNamespace, component: string, field: string): Promise<string[]> => {
  const selector = `app.kubernetes.io/component=${component}`
  return (await space.kubectl('get', 'pods', '-l', selector, '-o', `jsonpath={.items[*].${field}}`)).split(' ')
}

/** The numbers of scheduled Redis pods and of sentinels on each node that has some, as in `1+2 1+2`. */
const spreadIn = async (space: KindNamespace): Promise<string> => {
  const counts = ['redis', 'sentinel'].map(async (component) => {
    const nodes = await fieldOf(space, component, 'spec.nodeName')
    return [...new Set(nodes)].map((node) => nodes.filter((other) => other === node).length).sort()
  })
  return (await Promise.all(counts)).map((numbers) => numbers.join('+')).join(' ')
}

const nodesOf = async (space: KindNamespace): Promise<string[]> =>
  (await space.kubectl('get', 'nodes', '-o', 'jsonpath={.items[*].metadata.name}')).split(' ').sort()

/** Taints the first nodes, of which the very first is the control plane, until the result is disposed of. */
const taint = async (space: KindNamespace, count: number): Promise<AsyncDisposable> => {
  const nodes = (await nodesOf(space)).slice(0, count)
  const set = async (suffix: string) => {
    for (const node of nodes)
      await space.kubectl('taint', 'node', node, `node-role.kubernetes.io/control-plane:NoSchedule${suffix}`)
  }
  await set('')
  return { [Symbol.asyncDispose]: () => set('-') }
}

test.for([
  { tainted: 0, pods: 3, spread: '1+1+1 1+1+1' },
  { tainted: 0, pods: 5, spread: '1+2+2 1+1+1' },
  { tainted: 1, pods: 3, spread: '1+2 1+2' },
  { tainted: 2, pods: 3, spread: '3 3' },
])('with $tainted of three nodes tainted, $pods pods are placed as $spread', { timeout: 300_000 }, async (row) => {
  await using space = await open('helm-spread')
  await using _tainted = await taint(space, row.tainted)
  // Without the anti-affinity, this preference for one node would attract every pod.
  const preference = {
    matchFields: [{ key: 'metadata.name', operator: 'In', values: (await nodesOf(space)).slice(-1) }],
  }
  const affinity = {
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [] },
    nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] },
  }
  // Only the scheduling matters, so no container starts.
  const values = `auth.password=x,image.tag=0-absent,image.pullPolicy=Never,replica.replicaCount=${row.pods}`
  const helm = helmIn(space, HELMS[0]?.program ?? 'helm')
  await helm(
    'install',
    'orders',
    CHART,
    ...SMALL,
    '--set',
    values,
    '--set-json',
    `affinity=${JSON.stringify(affinity)}`,
  )
  await expect.poll(() => spreadIn(space), SOON).toBe(row.spread)
})

test.for(HELMS)(
  'Helm $major: a release of 49e84382 whose volumes share nodes upgrades, and then scales to one pod under writes',
  { timeout: 1_200_000 },
  async ({ program }) => {
    await using old = await checkoutOf('49e84382')
    await using space = await open('helm-stacked')
    const helm = helmIn(space, program)
    const cluster = { space, prefix: 'orders', password: 'placed' }
    {
      await using _tainted = await taint(space, 1)
      await helm('install', 'orders', join(old.folder, 'charts/switchmaster'), ...VALUES, ...WAIT)
    }
    expect(await spreadIn(space)).toBe('1+2 1+2')
    await (await masterOf(cluster))('SET', 'kept', 'yes')

    const uids = async () => [
      ...(await fieldOf(space, 'redis', 'metadata.uid')),
      ...(await fieldOf(space, 'sentinel', 'metadata.uid')),
    ]
    const before = await uids()
    expect(await helm('upgrade', 'orders', CHART, '--reuse-values', ...WAIT)).toContain('share a node')
    for (const set of ['sentinel', 'redis'])
      await space.rolledOut('StatefulSet', `orders-${set}`, { timeoutMs: 400_000 })
    const after = await uids()
    expect(after.filter((uid) => before.includes(uid))).toEqual([])
    for (const server of serversOf(cluster)) expect(await server('GET', 'kept')).toBe('yes')

    // The master has to leave too. A change of the pod's object would refresh its switches, so the test only executes commands in it.
    await space.exec('orders-sentinel-0', ['sh', '/scripts/switchmaster.sh', 'switchover', 'orders-redis-2'])
    await helm('upgrade', 'orders', CHART, '--reuse-values', '--set', 'replica.replicaCount=1')
    await expect.poll(() => fieldOf(space, 'redis', 'metadata.uid'), SOON).toEqual(after.slice(0, 1))
    const leftAt = performance.now()
    const write = () => serversOf(cluster)[0]?.('SET', 'alone', 'yes')
    await expect.poll(write, { timeout: 15_000, interval: 200 }).toBe('OK')
    console.log(`the last pod wrote ${Math.round(performance.now() - leftAt)} ms after the others were gone`)
    expect(await uids()).toEqual([after[0], ...after.slice(3)])
  },
)
