import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { next } from '../support.js'
import { cure, finds } from './curing.js'
import { diagnosis } from './switchmaster.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }
const MB = 1_000_000

/** Writes so much to the master in each second, until it is disposed of. */
const writing = (redis: LocalCluster, bytesPerSecond: number): AsyncDisposable => {
  const { master } = redis
  const value = 'x'.repeat(bytesPerSecond / 50)
  const startedAt = performance.now()
  let isOver = false
  const writer = (async () => {
    for (let written = 0; !isOver; written += value.length) {
      await redis.command(master, 'SET', 'written', value)
      await sleep(Math.max(0, startedAt + (written / bytesPerSecond) * 1000 - performance.now()))
    }
  })()
  return {
    [Symbol.asyncDispose]: async () => {
      isOver = true
      await writer
    },
  }
}

/** All processes of a machine share its clock: here a server is reached through a port that changes the time in its answers. */
const withAnotherClock = async ({ host, port }: LocalNode, aheadS: number) => {
  const server = createServer((client) => {
    const redis = connect(port, host)
    client.pipe(redis).on('error', () => {})
    client.on('error', () => {}).on('close', () => redis.destroy())
    redis.on('data', (data) => {
      const changed = (usec: string): string => String(Number(usec) + aheadS * MB)
      client.write(data.toString('latin1').replace(/(?<=server_time_usec:)\d+/, changed), 'latin1')
    })
  }).listen(0, '127.0.0.1')
  await next(server, 'listening')
  return server
}

describe.concurrent('switchmaster doctor, on what only time shows', () => {
  it('names limits that are too small for the data and for the writes, and leads to larger ones', async () => {
    await using redis = await startLocal({
      replicas: 2,
      sentinels: 3,
      config: HEALTHY,
      downAfterMs: 2500,
    })
    // A copy of all this takes eight seconds, by what doctor reckons with.
    for (const key of ['a', 'b', 'c', 'd']) await redis.command(redis.master, 'SETBIT', key, 8 * 50 * MB, 1)
    await redis.command(redis.master, 'CONFIG', 'SET', 'client-output-buffer-limit', `replica ${2 * MB} 0 0`)
    for (const sentinel of redis.sentinels)
      await redis.command(sentinel, 'SENTINEL', 'SET', redis.masterName, 'failover-timeout', 3000)
    await using _ = writing(redis, MB)
    expect(await cure(redis)).toEqual(['backlog-small', 'failover-timeout-short', 'replica-buffer-small'])
    await finds(redis, [])
  })

  it('names a clock that is ahead', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const [replica] = redis.replicas as readonly [LocalNode]
    await using server = await withAnotherClock(replica, 5)
    const { port } = server.address() as { port: number }
    const natMap = `${replica.host}:${replica.port}=127.0.0.1:${port}`
    expect(await diagnosis({ ...redis.env, REDIS_NAT_MAP: natMap })).toEqual(['clocks-apart'])
  })

  it('says that a failover is under way, and takes nothing of it for a fault', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 30_000 })
    const [, frozen] = redis.replicas as readonly [LocalNode, LocalNode]
    // Whether it is to be promoted or to follow, the failover is not over without this one.
    await redis.pause(frozen)
    await redis.failover()
    expect(await diagnosis(redis.env)).toEqual(['down-after-long', 'failover-under-way', 'no-answer'])
  })
})
