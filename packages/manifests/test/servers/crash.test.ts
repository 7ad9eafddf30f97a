import { expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { ScriptedCluster } from './scripted-cluster.js'

test('a master that crashes is replaced without the kubelet, and its container ends as the server did', async () => {
  // By themselves the sentinels would do nothing for as long as this test takes.
  await using cluster = await ScriptedCluster.prepare({ 'down-after-ms': '300000' })
  for (const pod of cluster.pods) pod.start()
  const old = await cluster.healthy()
  await old.ask('SET', 'key', 'kept')
  await old.ask('WAIT', 1, 5_000)
  await cluster.someSecondsOld()

  process.kill(Number(await old.info('process_id')), 'SIGKILL')
  expect(await old.ended()).toBe(137)
  const replicas = cluster.nodes.filter((node) => node !== old)
  const promoted = await until(
    async () => replicas[(await Promise.all(replicas.map((node) => node.info('role')))).indexOf('master')],
    { timeoutMs: 20_000, what: 'a replica to be promoted', explain: () => old.output() },
  )

  old.start()
  expect(await cluster.healthy()).toBe(promoted)
  expect(await promoted.ask('GET', 'key')).toBe('kept')
  expect(old.output().match(/for a failover: OK/g)).toHaveLength(1)
  await old.terminate()
  expect(await old.ended()).toBe(0)
})
