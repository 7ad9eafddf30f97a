import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Redis } from '../../../../client/dist/import.mjs'
import { until } from '../../../../e2e/src/base/wait.js'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import { Link } from '../../../../e2e/src/clusters/link.js'
import { startWriters } from '../../../../e2e/src/index.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { unassignedPorts } from '../unassigned-ports.js'
import { logged } from '../waiting.js'

/** What the old pods announce, and the address of their Service. */
const HOST = '127.0.0.2'
const SERVICE = '127.0.0.1'
const password = 'old'

/** Starts a server as bitnami's chart does without Sentinel; the result stops it. */
const bitnami = (port: number, ...more: string[]): (() => void) => {
  const dir = mkdtempSync(join(tmpdir(), 'switchmaster-standalone-'))
  const settings = [
    ...['--port', String(port), '--dir', dir, '--appendonly', 'yes', '--repl-diskless-sync-delay', '0'],
    ...['--bind', HOST, SERVICE, '--replica-announce-ip', HOST],
    ...['--requirepass', password, '--masterauth', password],
    ...['--rename-command', 'FLUSHDB', '', '--rename-command', 'FLUSHALL', ''],
  ]
  const server = spawn('redis-server', [...settings, ...more], { stdio: 'ignore' })
  const stop = (): void => void server.kill('SIGKILL')
  onTestFinished(() => {
    stop()
    rmSync(dir, { recursive: true, force: true })
  })
  return stop
}

test('applications move over from a master without Sentinel, and lose no write', async () => {
  const [port, replicaPort] = (await unassignedPorts(2)) as [number, number]
  const stops = [bitnami(port), bitnami(replicaPort, '--replicaof', HOST, String(port))]
  const old = new Link({ host: HOST, port, password })
  onTestFinished(() => old.drop())
  await until(() => old.ask('SET', 'before', 'kept'), { timeoutMs: 10_000, what: 'the old master to start' })

  await using cluster = await ScriptedCluster.prepare({ join: `${SERVICE}:${port}`, 'down-after-ms': '5000' }, password)
  for (const pod of cluster.pods) pod.start()
  for (const pod of cluster.nodes) await logged(pod, 'in sync', 0, 60_000)

  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }))
  await using redis = new Redis({ sentinels, password, sentinelPassword: password })
  redis.on('error', () => {})
  const writers = startWriters({ write: async (id) => void (await redis.rpush('ids', id)) })
  await writers.acknowledge(100)
  expect(redis.topology.master).toMatchObject({ host: HOST, port })

  const [next] = cluster.nodes as [ScriptedPod]
  await until(() => redis.switchover({ to: `${next.host}:${next.port}` }), {
    timeoutMs: 60_000,
    everyMs: 1_000,
    what: `${next.name} to be the master`,
  })
  await writers.acknowledge(100)
  const history = await writers.stop()
  // An application that still uses the old Service gets an error, and no acknowledgement for a write that would be lost.
  await expect(old.ask('SET', 'left', 'behind')).rejects.toThrow('READONLY')

  const views = () => Promise.all(cluster.sentinels.map((one) => one.ask('SENTINEL', 'MASTER', 'mymaster')))
  const isOver = (view: unknown) => new RegExp(`,port,${next.port},.*,flags,master,`).test(String(view))
  await until(async () => (await views()).every(isOver) || undefined, {
    timeoutMs: 30_000,
    what: 'the failover to end',
  })
  for (const stop of stops) stop()
  // What `kubectl switchmaster forget` does.
  for (const sentinel of cluster.sentinels) await sentinel.ask('SENTINEL', 'RESET', 'mymaster')
  expect(await cluster.healthy()).toBe(next)
  expect(await next.ask('GET', 'before')).toBe('kept')
  const survivors = (await next.ask('LRANGE', 'ids', 0, -1)) as string[]
  expect(accountFor(history, { master: next.name, survivors, byNode: {} }).lost).toEqual([])
})
