import { expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'

test('no switchover begins while the sentinels would promote a replica that does not follow', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [follower, straggler] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  // As for a moment after everybody has started: who follows may not be promoted yet, and who may does not follow yet.
  await follower.ask('CONFIG', 'SET', 'replica-priority', 0)
  for (const sentinel of cluster.sentinels) {
    await until(
      async () =>
        String(await sentinel.ask('SENTINEL', 'REPLICAS', 'mymaster')).includes('slave-priority,0') || undefined,
      { timeoutMs: 15_000, what: `${sentinel.name} to see the priority` },
    )
  }
  await straggler.ask('CONFIG', 'SET', 'masterauth', 'wrong')
  await straggler.ask('CLIENT', 'KILL', 'TYPE', 'master')
  await master.ask('SET', 'written', 'since')

  const { output } = await (cluster.sentinels[0] as ScriptedPod).run('switchmaster.sh', 'switchover')
  expect(await (await cluster.master()).ask('GET', 'written'), output).toBe('since')
  expect(output).toContain('knows no replica that is eligible for promotion')
})
