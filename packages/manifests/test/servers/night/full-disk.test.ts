import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { findRedisServer, isRedis6 } from '../../../../e2e/src/clusters/local/binary.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { canMount, SmallDisk } from '../small-disk.js'

const KIB = 'x'.repeat(1_024)
const EVERYSEC = { 'redis.conf': 'appendfsync everysec\n' }

/** A folder with a redis-server whose files cannot grow beyond so many KiB, as on a volume that is full. */
const confined = (folder: string, kib: number): string => {
  const bin = join(folder, `confined-to-${kib}`)
  mkdirSync(bin)
  const server = findRedisServer(undefined, process.env)
  const script = `#!/bin/sh\ntrap '' XFSZ\nulimit -S -f ${kib * 2}\nexec ${server} "$@"\n`
  for (const name of ['redis-server', 'valkey-server']) writeFileSync(join(bin, name), script, { mode: 0o755 })
  return `${bin}:${process.env.PATH}`
}

const isFull = (pod: ScriptedPod): Promise<true> =>
  until(async () => (await pod.info('aof_last_write_status')) === 'err' || undefined, {
    timeoutMs: 5_000,
    what: `the volume of ${pod.name} to be full`,
  })

const eventually = (what: string, holds: () => boolean | Promise<boolean>): Promise<true> =>
  until(async () => (await holds()) || undefined, { what, timeoutMs: 40_000, everyMs: 200 })

const untilUnready = (pod: ScriptedPod, reason: string): Promise<true> =>
  eventually(`${pod.name} to report "${reason}"`, async () =>
    (await pod.run('probe.sh', 'ready')).output.includes(reason),
  )

const untilLogged = (pod: ScriptedPod, text: string): Promise<true> =>
  eventually(`${pod.name} to log "${text}"`, () => pod.output().includes(text))

const smallDiskOf = (pod: ScriptedPod): SmallDisk => {
  mkdirSync(pod.data, { recursive: true })
  return new SmallDisk(pod.data)
}

/** Afterwards, the server appends to a file that a rewrite has opened. */
const rewrite = async (pod: ScriptedPod): Promise<void> => {
  const isIdle = async () => (await pod.info('aof_rewrite_in_progress')) === '0'
  await eventually('the previous rewrite', isIdle)
  await pod.ask('BGREWRITEAOF')
  await eventually('the rewrite', isIdle)
}

const hasGap = (pod: ScriptedPod): boolean => {
  const folder = join(pod.data, 'appendonlydir')
  return readdirSync(folder).some((name) => name.endsWith('.incr.aof') && readFileSync(join(folder, name)).includes(0))
}

const makeRoom = async (pod: ScriptedPod): Promise<void> => {
  const { status } = spawnSync('prlimit', ['--fsize=unlimited:', '--pid', (await pod.info('process_id')) ?? ''])
  expect(status).toBe(0)
}

test('with appendfsync everysec, a replica goes on, a master is replaced by one that has room, and nothing is lost', async (context) => {
  if (spawnSync('prlimit').status !== 0) return context.skip('prlimit, of util-linux, is not installed')
  await using cluster = await ScriptedCluster.prepare(EVERYSEC)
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
  await untilUnready(second, 'Redis cannot write its AOF')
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

test('all volumes fill up: the pods wait for room for a copy, and return with every confirmed write', async (context) => {
  if (!canMount()) return context.skip('needs the right to mount a tmpfs')
  await using stack = new AsyncDisposableStack()
  const cluster = stack.use(await ScriptedCluster.prepare({ 'down-after-ms': '2500' }))
  const disks = cluster.nodes.map((pod) => stack.use(smallDiskOf(pod)))
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  for (const pod of cluster.nodes) await rewrite(pod)
  for (const disk of disks) disk.fill(600 * 1024)
  for (const pod of cluster.nodes) await untilLogged(pod, 'WARNING: the disk is nearly full')

  const confirmed: string[] = []
  const write = async (key: string): Promise<boolean> =>
    (await master.ask('SET', key, KIB.repeat(10))) === 'OK' && Number(await master.ask('WAIT', 1, 1000)) > 0
  for (let key = 'key-0'; await write(key).catch(() => false); key = `key-${confirmed.length}`) confirmed.push(key)
  expect(confirmed.length).toBeGreaterThan(40)

  // The replicas outlive the master if they have not seen its last write.
  const hasExited = (pod: ScriptedPod): boolean => pod.output().includes("AOF fsync policy is 'always'")
  await eventually('a server to exit', () => cluster.nodes.some(hasExited))
  const waiting = cluster.nodes.find(hasExited) as ScriptedPod
  await untilUnready(waiting, 'the disk is full')
  const from = waiting.output().length
  disks[cluster.nodes.indexOf(waiting)]?.free(300 * 1024)
  await waiting.checked()
  expect(waiting.output(from)).toBe('')
  expect((await waiting.run('probe.sh', 'alive')).code).toBe(0)

  for (const disk of disks) disk.makeRoom()
  await cluster.healthy(90_000)
  for (const pod of cluster.nodes) expect(await pod.askAfterFailover('EXISTS', ...confirmed)).toBe(confirmed.length)
})

test('with appendfsync everysec, the gap that a briefly full volume leaves in the AOF is repaired', async (context) => {
  if (!canMount()) return context.skip('needs the right to mount a tmpfs')
  if (isRedis6(findRedisServer(undefined, process.env))) return context.skip('Redis 6.2 leaves no gap')
  await using stack = new AsyncDisposableStack()
  const cluster = stack.use(await ScriptedCluster.prepare(EVERYSEC))
  const replica = cluster.nodes[2] as ScriptedPod
  const disk = stack.use(smallDiskOf(replica))
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await rewrite(replica)
  await master.ask('SET', 'before', 1)
  await master.ask('WAIT', 2, 5000)
  disk.fill()
  await master.ask('SET', 'during', KIB.repeat(100))
  await isFull(replica)
  disk.makeRoom()
  await untilLogged(replica, 'the AOF looks damaged')
  await untilLogged(replica, 'the AOF is intact again')
  expect(hasGap(replica)).toBe(false)
  await eventually('the pod to be ready', async () => (await replica.run('probe.sh', 'ready')).code === 0)
  expect(master.output()).not.toContain('looks damaged')

  // A replica that stops while it cannot write must not pass for a complete copy.
  const from = replica.output().length
  disk.fill()
  await master.ask('SET', 'unwritten', KIB.repeat(100))
  await isFull(replica)
  await replica.terminate()
  disk.makeRoom()
  replica.start()
  await cluster.healthy()
  expect(replica.output(from)).toContain('the files lack its last writes')
})
