import { setTimeout as elapse } from 'node:timers/promises'
import type { Options, Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { clientHere } from '../../../../e2e/src/clients/client-here.js'
import { type ClientPlace, isPromotion, type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { reached } from '../support.js'
import { fenced, ready, replicated } from './staged.js'

// The promise is 20 ms, and leaves Sentinel's shortest step some 10 ms: too little for a machine that has much else to do.
const DELAY_MS = process.env.ROUNDS === 'all' ? 20 : 10

interface Far {
  readonly cluster: LocalCluster
  readonly place: ClientPlace
}

/** Twenty writers at a place, through a planned failover. Gives what they were told is written, and is not there. */
const lostAt = async (
  { cluster, place }: Far,
  options: Options = {},
  meanwhile: (redis: Redis) => Promise<void> | void = () => {},
): Promise<number[]> => {
  const { REDIS_SENTINEL_SERVICE_HOST: host = '', REDIS_SENTINEL_SERVICE_PORT: port } = place.env
  const acknowledged = await place.run(async () => {
    await using redis = new (clientHere().Redis)({
      sentinels: [{ host, port: Number(port) }],
      name: cluster.masterName,
      ...options,
    })
    await reached(redis, 'ready')
    await redis.set('the replicas', 'are fed')
    await replicated(cluster)
    const done: number[] = []
    let next = 0
    let isOver = false
    const write = async (): Promise<void> => {
      while (!isOver) {
        const id = next++
        await redis.rpush('ids', id)
        done.push(id)
      }
    }
    const writers = Promise.all(Array.from({ length: 20 }, write))
    const since = performance.now()
    const troubled = meanwhile(redis)
    await cluster.failover()
    await Promise.all([cluster.events.waitFor(isPromotion, { since }), troubled])
    isOver = true
    await writers
    return done
  })
  await ready(cluster)
  const there = new Set(((await cluster.command(cluster.master, 'LRANGE', 'ids', 0, -1)) as unknown[]).map(Number))
  return acknowledged.filter((id) => !there.has(id))
}

const farAway = async (cluster: LocalCluster): Promise<Far> => ({ cluster, place: await cluster.place('far') })

it(`a planned failover loses nothing where servers and sentinels are ${DELAY_MS} ms away`, async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, network: 'proxied' })
  const far = await farAway(cluster)
  const servers = [...cluster.nodes, ...cluster.sentinels]
  await cluster.delay(far.place, servers, DELAY_MS)
  await cluster.delay(servers, far.place, DELAY_MS)
  expect(await lostAt(far)).toEqual([])
})

it('nor where the client hears nobody, for longer than its writes wait for the end of it', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, network: 'proxied' })
  const far = await farAway(cluster)
  const lost = await lostAt(far, { failover: { fenceTimeoutMs: 1000 } }, async (redis) => {
    await fenced(redis)
    // Answered behind all that had been sent.
    await redis.get('ids of others')
    const heal = await cluster.isolate(far.place)
    await elapse(1500)
    heal()
  })
  expect(lost).toEqual([])
})
