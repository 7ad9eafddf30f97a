import { expect, test } from 'vitest'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

test('the log and status say for which pod two empty ones wait', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [other, late] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  await Promise.all(cluster.nodes.map((node) => node.kill()))
  for (const pod of [master, other]) {
    pod.loseVolume()
    pod.start()
  }
  const reason = `the newest data may exist only on ${late.name}. Start what is missing, or run recover`
  const status = () => cluster.sentinels[0]?.run('switchmaster.sh', 'status')
  await expect
    .poll(async () => (await status())?.output, { timeout: 60_000 })
    .toContain(`PROBLEM: ${other.name} is waiting: ${reason}`)
  for (const pod of [master, other]) await expect.poll(() => pod.output(), { timeout: 20_000 }).toContain(reason)
})
