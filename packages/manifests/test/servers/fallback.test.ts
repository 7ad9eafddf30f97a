import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { restarted } from './waiting.js'

test('pods that restart with an unusable redis.conf run with the previous one, unready, until it is corrected', async () => {
  await using cluster = await ScriptedCluster.prepare({ 'redis.conf': 'hz 20', 'down-after-ms': '120000' })
  const mount = (name: string, text: string): void => writeFileSync(join(cluster.config, name), text)
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [kept, emptied] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]

  mount('redis.conf', 'hz 30\nmaxmemory-polcy volatile-lru')
  mount('previous-redis.conf', 'hz 15')
  const mark = await restarted(kept)
  await emptied.kill()
  emptied.loseVolume()
  emptied.start()
  await cluster.healthy()
  expect(await kept.ask('CONFIG', 'GET', 'hz')).toEqual(['hz', '20'])
  expect(await emptied.ask('CONFIG', 'GET', 'hz')).toEqual(['hz', '15'])
  expect(await master.ask('SET', 'key', 'value')).toBe('OK')
  expect(kept.output(mark)).toMatch(/ERROR: redis\.conf is unusable.*maxmemory-polcy/s)
  // The pod's monitor sees the replication link at its next poll.
  await expect
    .poll(() => kept.run('probe.sh', 'ready'), { timeout: 30_000 })
    .toEqual({ code: 1, output: expect.stringContaining('is unusable') })
  expect(await master.run('switchmaster.sh', 'status')).toEqual({
    code: 1,
    output: expect.stringContaining(`PROBLEM: ${kept.name} runs with the previous redis.conf`),
  })

  mount('redis.conf', 'hz 30\ndir /missing')
  await restarted(kept)
  await expect.poll(async () => (await kept.run('probe.sh', 'ready')).code, { timeout: 30_000 }).toBe(0)
  expect(await kept.ask('CONFIG', 'GET', 'hz')).toEqual(['hz', '30'])
})
