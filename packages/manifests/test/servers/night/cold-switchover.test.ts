import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const ROUNDS = 5

test('a switchover right after everybody has started goes to no pod that lacks what was written since', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  await cluster.healthy()
  const [sentinel] = cluster.sentinels as [ScriptedPod]
  for (let round = 1; round <= ROUNDS; round++) {
    await Promise.all(cluster.nodes.map((node) => node.kill()))
    for (const node of cluster.nodes) node.start()
    await until(
      async () => {
        for (const node of cluster.nodes)
          if ((await node.ask('SET', 'round', round).catch(() => '')) === 'OK') return true
        return undefined
      },
      { timeoutMs: 30_000, what: 'a master that takes writes' },
    )
    const { output } = await sentinel.run('switchmaster.sh', 'switchover')
    const master = await cluster.healthy()
    expect(await master.ask('GET', 'round'), output).toBe(String(round))
  }
})
