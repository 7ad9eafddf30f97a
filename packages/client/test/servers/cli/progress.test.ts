import { beforeEach, expect, it } from 'vitest'
import { findRedisServer, isRedis6 } from '../../../../e2e/src/clusters/local/binary.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import type { Report } from '../../../cli/status/report.js'
import { diagnosis, switchmaster } from './switchmaster.js'

const SOON = { timeout: 30_000, interval: 100 }
/** Microseconds for each key, with which a phase outlasts the test. */
const ENDLESS = 50_000

beforeEach((ctx) => {
  if (isRedis6(findRedisServer(undefined, process.env))) ctx.skip('Redis 6.2 replies only after each 2 MB of a load')
})

const start = async (): Promise<LocalCluster> => {
  const config = {
    appendonly: 'yes',
    appendfsync: 'always',
    'min-replicas-to-write': '1',
    'repl-diskless-sync': 'yes',
    rdbcompression: 'no',
    'key-load-delay': `${ENDLESS}`,
    'loading-process-events-interval-bytes': '1024',
  }
  const redis = await startLocal({ replicas: 2, sentinels: 3, config, downAfterMs: 10_000 })
  const pairs = Array.from({ length: 1000 }, (_, i) => [`key:${i}`, 'x'.repeat(1024)])
  await redis.command(redis.master, 'MSET', ...pairs.flat())
  await untilReady(redis)
  return redis
}

const status = (redis: LocalCluster, ...flags: string[]) =>
  switchmaster(redis.env, 'status', '--timeout', '9s', ...flags)

const untilReady = (redis: LocalCluster) =>
  expect.poll(() => status(redis, '--ready'), SOON).toMatchObject({ exitCode: 0, stdout: 'ready\n' })

const untilPhase = (redis: LocalCluster, node: LocalNode, phase: string) =>
  expect
    .poll(async () => {
      const { exitCode, stdout } = await status(redis, '--ready', '--json')
      const { master, replicas }: Report = JSON.parse(stdout)
      return { exitCode, ...[master, ...replicas].find(({ port }) => port === node.port)?.progress }
    }, SOON)
    .toMatchObject({ exitCode: 1, phase, percent: expect.any(Number) })

it('status --ready follows a restarted replica until its AOF is complete, while --check passes', async () => {
  await using redis = await start()
  const [master, replica] = [redis.master, redis.replicas[0] as LocalNode]
  const set = (node: LocalNode, name: string, value: number) => redis.command(node, 'CONFIG', 'SET', name, value)
  await redis.stop(replica)
  expect(await status(redis, '--ready')).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('unreachable') })

  await set(master, 'repl-diskless-sync-delay', 600)
  await redis.start(replica)
  await expect.poll(async () => (await status(redis)).stdout, SOON).toContain('waiting for the master')
  await set(master, 'rdb-key-save-delay', 3000)
  await set(master, 'repl-diskless-sync-delay', 0)
  await untilPhase(redis, replica, 'resync-transfer')
  await untilPhase(redis, replica, 'resync-load')
  expect(await diagnosis(redis.env)).toEqual(['replica-unlinked'])

  // Valkey 9.1 would otherwise reuse the file that it has received, without a rewrite.
  await redis.command(replica, 'CONFIG', 'SET', 'aof-use-rdb-preamble', 'no')
  await set(replica, 'rdb-key-save-delay', 3000)
  await set(replica, 'key-load-delay', 0)
  await untilPhase(redis, replica, 'rewrite')
  expect(await status(redis, '--check')).toMatchObject({ exitCode: 0 })
  await untilReady(redis)
})

it('status, doctor and switchover say that the master is loading', async () => {
  await using redis = await start()
  const { master } = redis
  await redis.command(master, 'BGREWRITEAOF')
  await untilReady(redis)
  await redis.kill(master)
  const started = redis.start(master)
  await untilPhase(redis, master, 'load')
  expect(await diagnosis(redis.env)).toEqual(['replica-unlinked', 'writes-refused'])
  expect((await switchmaster(redis.env, 'switchover')).stderr).toContain('is loading its data')
  await redis.command(master, 'CONFIG', 'SET', 'key-load-delay', 0)
  await started
})
