import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

/** How long a master that is gone is awaited here. */
const AWAIT_S = 20

/** Has a master keep replicas waiting that need a whole copy, as one does that has much to copy. */
const slowToCopy = (master: ScriptedPod): Promise<unknown> =>
  master.ask('CONFIG', 'SET', 'repl-diskless-sync-delay', 600)

test('a replica that has started and does not follow yet takes no master’s place: the master comes back with what it has', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [follower, late] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  await master.ask('SET', 'key', 'before')
  await master.ask('WAIT', 2, 5_000)
  await late.kill()
  await master.ask('SET', 'key', 'since')
  await slowToCopy(master)
  late.start()
  await until(async () => (await late.ask('GET', 'key')) === 'before' || undefined, {
    what: `${late.name} to have loaded its data`,
    timeoutMs: 10_000,
  })

  const marks = cluster.sentinels.map((sentinel) => sentinel.output().length)
  const said = () => cluster.sentinels.map((sentinel, index) => sentinel.output(marks[index])).join('\n')
  await Promise.all([follower.kill(), master.kill()])
  // Only the leader tells how its failover has ended, and any of them may be elected.
  await until(() => /[+-]failover-(abort-no-good-slave|end)/.test(said()) || undefined, {
    what: 'a sentinel to have looked for a replica',
    timeoutMs: 30_000,
    explain: said,
  })
  master.start()
  follower.start()
  expect(await cluster.healthy()).toBe(master)
  for (const node of cluster.nodes) expect(await node.ask('GET', 'key')).toBe('since')
})

test('where the master is gone for good, and nobody else has data, it is promoted after await-seconds', async () => {
  await using cluster = await ScriptedCluster.prepare({ 'await-seconds': String(AWAIT_S), 'down-after-ms': '3000' })
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [follower, late] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  await master.ask('SET', 'key', 'before')
  await master.ask('WAIT', 2, 5_000)
  await late.kill()
  await slowToCopy(master)
  late.start()
  await until(async () => (await late.ask('GET', 'key')) === 'before' || undefined, {
    what: `${late.name} to have loaded its data`,
    timeoutMs: 10_000,
  })

  await Promise.all([follower.kill(), master.kill()])
  const since = performance.now()
  for (const pod of [follower, master]) pod.loseVolume()
  follower.start()
  // The kubelet.
  void late.ended().then(() => late.start())
  const promoted = async () => ((await late.ask('ROLE')) as string[])[0] === 'master' || undefined
  await until(promoted, { what: `${late.name} to be promoted`, timeoutMs: 120_000, explain: () => late.output() })
  const took = performance.now() - since
  console.log(`the last pod with data was promoted after ${Math.round(took)} ms`)
  // Not twice: it has done so before it starts again.
  expect(took).toBeLessThan((2 * AWAIT_S + 5) * 1_000)
  master.start()
  expect(await cluster.healthy()).toBe(late)
  for (const node of cluster.nodes) expect(await node.ask('GET', 'key')).toBe('before')
})
