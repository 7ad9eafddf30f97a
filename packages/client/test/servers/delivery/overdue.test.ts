import { setTimeout as sleep } from 'node:timers/promises'
import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { Relays } from '../relay.js'
import { errorsOf, optionsFor } from '../support.js'
import { PATIENT, ready } from './staged.js'

/** The writes of at most this time may have an unknown outcome. */
const DOUBT_MS = 300

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
})
afterAll(() => cluster?.close())

const client = async (more: Options = {}): Promise<Redis> => {
  const redis = new Redis(optionsFor(cluster, { failover: PATIENT, ...more }))
  errorsOf(redis)
  await redis.ping()
  return redis
}

const eventually = (what: string, holds: () => boolean | Promise<boolean>) =>
  until(async () => (await holds()) || undefined, { timeoutMs: 5000, what, everyMs: 2 })

const stored = (key: string) =>
  eventually(`the write of ${key}`, async () => (await cluster.command(cluster.master, 'GET', key)) === '1')

it.each([{}, { joinWrites: false }, { enableAutoPipelining: true }])(
  'a silent connection gets reads but no further write, with %j',
  async (options) => {
    await using relays = await Relays.before(cluster)
    await using redis = await client({ natMap: relays.natMap, ...options })
    const [relay, key] = [relays.of(cluster.master), JSON.stringify(options)]
    relay.deafen()
    const first = redis.incr(key).catch(({ code }) => code)
    await stored(key)
    await sleep(DOUBT_MS)
    const read = redis.get('passes')
    await eventually('the read', () => relay.sent.includes('passes'))
    const later = [redis.incr(key), redis.get(key), redis.pipeline().incr(key).exec(), redis.multi().incr(key).exec()]
    await cluster.command(cluster.master, 'PING')
    relay.cut()
    relay.hear()
    const results = await Promise.all([first, read, ...later])
    expect(results).toEqual(['UNCERTAIN_WRITE', null, 2, '2', [[null, 3]], [[null, 4]]])
  },
)

it('a write that times out behind a slow command still runs, as with ioredis', async () => {
  await using redis = await client({ commandTimeout: DOUBT_MS })
  await expect(redis.blpop('empty', 1)).rejects.toThrow('timed out')
  await expect(redis.incr('timed-out')).rejects.toMatchObject({ outcome: 'unknown' })
  await stored('timed-out')
})

it('a write waits behind any other CLIENT command', async () => {
  await using relays = await Relays.before(cluster)
  await using redis = await client({ natMap: relays.natMap })
  const relay = relays.of(cluster.master)
  relay.deafen()
  redis.client('GETNAME').catch(() => {})
  await eventually('the command', () => relay.sent.includes('GETNAME'))
  await sleep(DOUBT_MS)
  const write = redis.incr('behind-client')
  await cluster.command(cluster.master, 'PING')
  relay.cut()
  relay.hear()
  expect(await write).toBe(1)
})

it('writes go on after CLIENT REPLY OFF', async () => {
  const redis = await client()
  redis.client('REPLY', 'OFF').catch(() => {})
  await sleep(DOUBT_MS)
  redis.incr('unanswered').catch(() => {})
  await stored('unanswered').finally(() => redis.disconnect())
})

it('the writes that wait for a frozen master run on the next one, in order', async () => {
  await ready(cluster)
  await using redis = await client()
  await cluster.pause(cluster.master)
  const first = redis.incr('n').catch(({ code }) => code)
  await sleep(2 * DOUBT_MS)
  const later = Promise.all([redis.incr('n'), redis.get('n'), redis.incr('n')])
  await cluster.failover()
  expect(await Promise.all([first, later])).toEqual(['UNCERTAIN_WRITE', [1, '1', 2]])
})
