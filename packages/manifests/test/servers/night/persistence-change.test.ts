import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ScriptedCluster } from '../scripted-cluster.js'

test('a cluster that hibernates keeps its data through every change of appendonly', { timeout: 300_000 }, async () => {
  await using cluster = await ScriptedCluster.prepare({ hibernate: 'true', 'down-after-ms': '5000' })
  const steps = [
    { conf: 'appendonly no', converts: false },
    { conf: '', converts: true },
    { conf: 'save ""', converts: false },
    { conf: 'appendonly no', converts: true },
  ]
  for (const [index, { conf, converts }] of steps.entries()) {
    writeFileSync(join(cluster.config, 'redis.conf'), conf)
    const marks = new Map(cluster.nodes.map((pod) => [pod, index === 0 ? 0 : pod.output().length]))
    for (const pod of cluster.pods) pod.start()
    const master = await cluster.healthy(60_000)
    expect(await master.ask('INCR', 'starts')).toBe(index + 1)
    expect(master.output(marks.get(master)).includes('converting'), conf).toBe(converts)
    await Promise.all(cluster.pods.map((pod) => pod.terminate()))
  }
})
