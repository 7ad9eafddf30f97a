import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { fields } from '../../../../e2e/src/clusters/observe.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

test('a sentinel that goes back to a master which is gone, at the epoch of the others, starts again and heeds them', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [mistaken] = cluster.sentinels as [ScriptedPod]
  const [nowhere] = (await freePorts('127.0.0.1', 1)) as [number]
  // What a reset in the middle of a failover leaves behind: no other sentinel, no replica, and a master that is dead.
  await mistaken.ask('SENTINEL', 'REMOVE', 'mymaster')
  await mistaken.ask('SENTINEL', 'MONITOR', 'mymaster', '127.0.0.1', nowhere, 2)
  await mistaken.ended()
  expect(mistaken.output()).toContain(`the other sentinels report 127.0.0.1:${master.port} as master, not`)
  mistaken.start()
  expect(await cluster.healthy()).toBe(master)
  expect(mistaken.output()).toContain(
    `the saved master is 127.0.0.1:${nowhere}, but the other sentinels report 127.0.0.1:${master.port}`,
  )
})

test('sentinels that have all removed the master restart with it, and with its epoch', {
  timeout: 240_000,
}, async () => {
  await using cluster = await ScriptedCluster.prepare({ 'down-after-ms': '5000' })
  for (const pod of cluster.pods) pod.start()
  const first = await cluster.healthy()
  const [leader] = cluster.sentinels as [ScriptedPod]
  await expect.poll(() => leader.ask('SENTINEL', 'FAILOVER', 'mymaster'), { timeout: 30_000 }).toBe('OK')
  await expect.poll(async () => (await cluster.master()).name, { timeout: 30_000 }).not.toBe(first.name)
  const master = await cluster.healthy()
  for (const sentinel of cluster.sentinels) await sentinel.ask('SENTINEL', 'REMOVE', 'mymaster')
  for (const sentinel of cluster.sentinels) {
    await expect.poll(() => sentinel.output(), { timeout: 120_000 }).toContain('no longer monitors mymaster')
    await sentinel.ended()
    sentinel.start()
  }
  expect(await cluster.healthy()).toBe(master)
  const epoch = async () => fields(await leader.ask('SENTINEL', 'MASTER', 'mymaster'))['config-epoch']
  await expect.poll(epoch, { timeout: 30_000 }).toBe('1')
})

test('sentinels whose master is known by a name that leads nowhere start, and promote another one', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await master.ask('SET', 'key', 'kept')
  await master.ask('WAIT', 2, 5_000)
  await Promise.all(cluster.sentinels.map((sentinel) => sentinel.kill()))
  // The pod of a cluster that was joined, and deleted before another one had become master.
  const gone = 'redis-node-0.gone.invalid'
  for (const sentinel of cluster.sentinels) sentinel.remember(`${master.host} ${master.port}`, `${gone} 6379`)
  await master.ask('REPLICAOF', gone, 6379)
  for (const node of cluster.nodes) if (node !== master) await node.ask('REPLICAOF', gone, 6379)
  for (const sentinel of cluster.sentinels) sentinel.start()
  // The sentinels still count the one that is gone among the replicas: `forget` is for that.
  const promoted = await until(() => cluster.master().catch(() => undefined), {
    timeoutMs: 60_000,
    what: 'another master',
    explain: () => cluster.pods.map((pod) => `${pod.name}: ${pod.output().slice(-1_500)}`).join('\n'),
  })
  expect(await promoted.ask('GET', 'key')).toBe('kept')
})
