import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { logged } from '../waiting.js'

test('the sentinels forget a pod that has been removed, and can fail over afterwards', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  await cluster.healthy()
  await (cluster.nodes[2] as ScriptedPod).terminate()
  writeFileSync(join(cluster.config, 'redis-pods'), '2')
  for (const sentinel of cluster.sentinels) await logged(sentinel, 'forgetting the removed pods: redis-2', 0, 90_000)
  const knowsOneReplica = async (sentinel: ScriptedPod) =>
    /num-slaves,1,num-other-sentinels,2/.test(String(await sentinel.ask('SENTINEL', 'MASTER', 'mymaster')))
  await until(async () => (await Promise.all(cluster.sentinels.map(knowsOneReplica))).every(Boolean) || undefined, {
    timeoutMs: 15_000,
    what: 'the sentinels to know the remaining replica and each other',
  })
  const { output } = await (cluster.sentinels[0] as ScriptedPod).run('switchmaster.sh', 'switchover')
  expect(output).toContain('switched over to')
}, 180_000)
