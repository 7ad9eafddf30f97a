import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const KIB = 'x'.repeat(1_024)

/** A folder with a redis-server whose files cannot grow beyond so many KiB, as on a volume that is full. */
const confined = (folder: string, kib: number): string => {
  const bin = join(folder, `confined-to-${kib}`)
  mkdirSync(bin)
  const server = findRedisServer(undefined, process.env)
  const script = `#!/bin/sh\ntrap '' XFSZ\nulimit -S -f ${kib * 2}\nexec ${server} "$@"\n`
  writeFileSync(join(bin, 'redis-server'), script, { mode: 0o755 })
  return `${bin}:${process.env.PATH}`
}

const isFull = (pod: ScriptedPod): Promise<true> =>
  until(async () => (await pod.info('aof_last_write_status')) === 'err' || undefined, {
    timeoutMs: 5_000,
    what: `the volume of ${pod.name} to be full`,
  })

const makeRoom = async (pod: ScriptedPod): Promise<void> => {
  const { status } = spawnSync('prlimit', ['--fsize=unlimited:', '--pid', (await pod.info('process_id')) ?? ''])
  expect(status).toBe(0)
}

test('full volumes: a replica goes on, a master is replaced by one that has room, and nothing is lost', async (context) => {
  if (spawnSync('prlimit').status !== 0) return context.skip('prlimit, of util-linux, is not installed')
  await using cluster = await ScriptedCluster.prepare()
  const [first, second, third] = cluster.nodes as [ScriptedPod, ScriptedPod, ScriptedPod]
  first.start({ PATH: confined(cluster.config, 300) })
  second.start({ PATH: confined(cluster.config, 100) })
  third.start()
  // It can remember nothing that it learns.
  const [forgetful, ...sentinels] = cluster.sentinels as [ScriptedPod, ScriptedPod, ScriptedPod]
  forgetful.start({ PATH: confined(cluster.config, 0) })
  for (const sentinel of sentinels) sentinel.start()
  expect(await cluster.healthy()).toBe(first)
  const runId = await second.info('run_id')

  let written = 0
  for (; written < 200; written++) await first.ask('SET', `key-${written}`, KIB)
  await isFull(second)
  expect(await first.ask('SET', `key-${written++}`, KIB)).toBe('OK')
  expect((await second.run('probe.sh', 'alive')).code).toBe(0)

  const fill = async (): Promise<void> => {
    for (; ; written++) await first.ask('SET', `key-${written}`, KIB)
  }
  await expect(fill()).rejects.toThrow('MISCONF')
  expect((await first.run('probe.sh', 'alive')).code).toBe(0)
  await until(async () => String(await third.ask('ROLE')).startsWith('master') || undefined, {
    timeoutMs: 30_000,
    what: `${third.name} to be promoted`,
    explain: () => cluster.sentinels.map((sentinel) => sentinel.output().slice(-1_500)).join('\n'),
  })

  for (const pod of [first, second]) await makeRoom(pod)
  expect(await cluster.healthy()).toBe(third)
  for (const node of cluster.nodes) expect(await node.ask('DBSIZE'), node.name).toBe(written)
  expect(await second.info('run_id')).toBe(runId)
})
