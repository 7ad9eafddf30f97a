import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const KEYS = 1_000
/** Longer than `down-after` and the sentinels' startup grace. */
const LOADING_MS = 18_000

/** Has everything in one file of which a server reads a part, answers, and reads on. */
const rewritten = async (master: ScriptedPod): Promise<void> => {
  await master.ask('CONFIG', 'SET', 'rdbcompression', 'no')
  await master.ask('BGREWRITEAOF')
  await until(
    async () => String(await master.ask('INFO', 'persistence')).includes('rewrite_in_progress:0') || undefined,
    {
      timeoutMs: 10_000,
      what: 'the append-only file to be rewritten',
    },
  )
}

test('a master that loads for long after everybody has ended keeps its place, and the last writes, which it alone has', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const replicas = cluster.nodes.filter((node) => node !== master)
  for (let i = 0; i < KEYS; i++) await master.ask('SET', `key:${i}`, 'x'.repeat(100))
  await rewritten(master)
  await master.ask('WAIT', 2, 5_000)
  const frozen = replicas.map((replica) => replica.freeze(500))
  expect(await master.ask('SET', 'last', 'write')).toBe('OK')
  await Promise.all(cluster.nodes.map((node) => node.kill()))
  await Promise.allSettled(frozen)

  const slow = join(cluster.config, 'redis.conf')
  writeFileSync(slow, `key-load-delay ${(LOADING_MS * 1_000) / KEYS}\nloading-process-events-interval-bytes 1024\n`)
  const mark = master.output().length
  master.start()
  await until(() => master.output(mark).includes('Server initialized') || undefined, {
    timeoutMs: 20_000,
    what: `${master.name} to load`,
    explain: () => master.output(mark),
  })
  rmSync(slow)
  for (const replica of replicas) replica.start()
  expect(await cluster.healthy(60_000)).toBe(master)
  expect(await master.ask('GET', 'last')).toBe('write')
})
