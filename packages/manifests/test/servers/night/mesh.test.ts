import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const tail = (cluster: ScriptedCluster): string =>
  cluster.pods.map((pod) => `${pod.name}: ${pod.output().slice(-1_200)}`).join('\n')

/** Whoever says that it is master, besides one that is gone, once a replica follows it, so that it accepts writes. */
const serving = (cluster: ScriptedCluster, gone?: ScriptedPod): Promise<ScriptedPod> =>
  until(
    async () => {
      for (const node of cluster.nodes) {
        if (node === gone || !String(await node.ask('ROLE')).startsWith('master')) continue
        if ((await node.ask('SET', 'key', 'kept')) === 'OK') return node
      }
      return undefined
    },
    { timeoutMs: 50_000, what: 'a master that accepts writes', explain: () => tail(cluster) },
  )

/** Each sentinel sees two replicas that it would promote. */
const guarded = (cluster: ScriptedCluster): Promise<true> =>
  until(
    async () => {
      const lists = await Promise.all(cluster.sentinels.map((one) => one.ask('SENTINEL', 'REPLICAS', 'mymaster')))
      const fit = (lists as string[][][]).map(
        (list) => list.filter((replica) => replica[replica.indexOf('slave-priority') + 1] === '100').length,
      )
      return fit.every((count) => count === 2) || undefined
    },
    { timeoutMs: 40_000, what: 'both replicas to be fit', explain: () => tail(cluster) },
  )

test('in a mesh, whose sidecars take connections for pods that are gone, a cluster starts and gets over a death', async () => {
  await using cluster = await ScriptedCluster.prepare()
  await using _mesh = await cluster.openMesh()
  for (const pod of cluster.pods) pod.start()
  const old = await serving(cluster)
  await guarded(cluster)
  await old.kill()
  const master = await serving(cluster, old)
  old.start()
  await until(async () => String(await old.ask('ROLE')).startsWith('slave') || undefined, {
    timeoutMs: 30_000,
    what: 'the old master to follow',
    explain: () => tail(cluster),
  })
  expect(await old.ask('GET', 'key')).toBe('kept')
  expect(await cluster.master()).toBe(master)
  expect(cluster.pods.map((pod) => pod.output()).join()).not.toContain('refused by')
})
