import { mkdirSync, rmSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { next } from '../support.js'
import { diagnosis, switchmaster } from './switchmaster.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

const infoOf = async (redis: LocalCluster, node: LocalNode, name: string): Promise<string> =>
  new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(String(await redis.command(node, 'INFO')))?.[1] ?? ''

describe('switchmaster doctor, on settings that are wrong', () => {
  let redis: LocalCluster
  const nodes = () => redis.nodes as readonly [LocalNode, LocalNode, LocalNode]
  const sentinels = () => redis.sentinels as readonly [LocalNode, LocalNode, LocalNode]
  const set = (node: LocalNode, ...settings: (string | number)[]) => redis.command(node, 'CONFIG', 'SET', ...settings)
  const setSentinel = (sentinel: LocalNode, name: string, value: number) =>
    redis.command(sentinel, 'SENTINEL', 'SET', redis.masterName, name, value)

  const seen = (node: LocalNode, name: string, isIt: (value: string) => boolean) =>
    until(async () => isIt(await infoOf(redis, node, name)) || undefined, {
      timeoutMs: 5000,
      what: `${name} to change`,
    })

  beforeAll(async () => {
    redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
  })
  afterAll(() => redis?.close())

  it('says of a healthy cluster that nothing is wrong', async () => {
    const { exitCode, stdout } = await switchmaster(redis.env, 'doctor')
    expect({ exitCode, stdout }).toEqual({
      exitCode: 0,
      stdout: expect.stringMatching(/ is promoted\. .*\nNo problems found: checked 3 sentinels and 3 data nodes\.\n$/s),
    })
  })

  it('names each cause on the way there: a name, a port, and a program that says nothing', async () => {
    await using silent = createServer((socket) => socket.resume()).listen(0, '127.0.0.1')
    await next(silent, 'listening')
    const { port } = silent.address() as { port: number }
    const wrong = `nowhere.invalid:1,127.0.0.1:1,127.0.0.1:${port}`
    const found = await diagnosis({ REDIS_SENTINELS: `${redis.sentinelList},${wrong}` })
    expect(found).toEqual(['name-not-resolved', 'no-answer', 'not-reachable'])
  })

  it('names each of many settings, a disk that fails, and a sentinel that stood still', async () => {
    const [master, one, other] = nodes()
    const [first, second, third] = sentinels()
    await redis.pause(third)
    const pausedAt = performance.now()

    await setSentinel(first, 'down-after-milliseconds', 500)
    await setSentinel(second, 'down-after-milliseconds', 61_000)
    await setSentinel(second, 'quorum', 4)

    const sockets: Socket[] = []
    for (let i = 0; i < 60; i++) sockets.push(connect(master.port, master.host).on('error', () => {}))
    await seen(master, 'connected_clients', (count) => Number(count) > 60)
    await set(master, 'maxclients', 82)
    await set(master, 'min-replicas-to-write', 0, 'appendonly', 'no')
    await set(one, 'replica-priority', 0)
    await set(other, 'replica-priority', 0, 'maxmemory-policy', 'allkeys-lru')
    await set(other, 'maxmemory', Math.round(Number(await infoOf(redis, other, 'used_memory')) * 1.05))
    // A snapshot cannot take the place of a folder.
    const snapshot = join(redis.folder, one.name, 'dump.rdb')
    rmSync(snapshot, { force: true })
    mkdirSync(snapshot)
    await redis.command(one, 'BGSAVE')
    await seen(one, 'rdb_last_bgsave_status', (status) => status === 'err')
    await redis.command(master, 'ACL', 'SETUSER', 'default', '-config|rewrite', '-command')

    // Two seconds make TILT.
    await sleep(Math.max(0, pausedAt + 2500 - performance.now()))
    await redis.resume(third)
    await seen(third, 'sentinel_tilt', (tilt) => tilt === '1')
    try {
      expect(await diagnosis(redis.env)).toEqual([
        'client-lacks-rights',
        'clients-near-limit',
        'disk-fails',
        'down-after-long',
        'down-after-short',
        'eviction-differs',
        'memory-near-limit',
        'min-replicas-missing',
        'no-persistence',
        'no-promotable-replica',
        'quorum-too-high',
        'sentinel-in-tilt',
        'sentinel-lacks-rights',
        'switchover-lacks-rights',
      ])
    } finally {
      for (const socket of sockets) socket.destroy()
    }
  })
})
