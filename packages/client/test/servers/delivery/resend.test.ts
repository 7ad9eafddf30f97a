import { setTimeout as elapse } from 'node:timers/promises'
import { type Options, Redis } from '@switchmaster/client'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { isPromotion, type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { Relays } from '../relay.js'
import { codeOf, errorsOf, next, optionsFor, reached, watchUncaught, within } from '../support.js'
import { ready, replicated, valueOn } from './staged.js'

let cluster: LocalCluster
let relays: Relays
beforeEach(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3 })
  relays = await Relays.before(cluster)
})
afterEach(async () => {
  await relays?.[Symbol.asyncDispose]()
  await cluster?.close()
})

const client = async (more: Options): Promise<Redis> => {
  const redis = new Redis(optionsFor(cluster, { natMap: relays.natMap, ...more }))
  errorsOf(redis)
  await reached(redis, 'ready')
  return redis
}

/** The answer, or the code of the error. */
const outcome = async (answer: Promise<unknown>): Promise<unknown> => answer.then((value) => value, codeOf)

const outcomes = async (pipeline: Promise<Array<[Error | null, unknown]> | null>): Promise<unknown[]> =>
  ((await pipeline) ?? []).map(([error, value]) => (error ? codeOf(error) : value))

/** What is issued is executed and never answered, and then the master is killed. */
const executedAndLost = async (redis: Redis, issue: () => Record<string, Promise<unknown>>) => {
  await ready(cluster)
  const { master } = cluster
  relays.of(master).deafen()
  const issued = issue()
  redis.set('issued', 'all').catch(() => {})
  await until(async () => (await valueOn(cluster, master, 'issued')) === 'all' || undefined, {
    timeoutMs: 5000,
    what: 'the server to have executed everything',
  })
  await replicated(cluster)
  const since = performance.now()
  await cluster.kill(master)
  const settled = Object.entries(issued).map(async ([name, answer]) => [name, await answer] as const)
  const answers = Object.fromEntries(await within(20_000, 'every answer', Promise.all(settled)))
  await cluster.events.waitFor(isPromotion, { since })
  return answers
}

const issueEverything = (redis: Redis) => ({
  get: outcome(redis.get('value')),
  ping: outcome(redis.ping()),
  set: outcome(redis.set('set', 1)),
  setnx: outcome(redis.set('setnx', 1, 'NX')),
  mset: outcome(redis.mset('m1', 1, 'm2', 2)),
  expire: outcome(redis.expire('value', 1000)),
  incr: outcome(redis.incr('incr')),
  rpush: outcome(redis.rpush('list', 'a')),
  eval: outcome(redis.eval("return redis.call('INCR', KEYS[1])", 1, 'eval')),
  readsAndSets: outcomes(redis.pipeline().get('value').set('piped', 1).get('piped').exec()),
  counts: outcomes(redis.pipeline().get('value').incr('pipe').set('beside', 1).exec()),
  multi: outcome(redis.multi().incr('multi').get('value').exec()),
  setThenIncr: outcome(redis.set('both', 1)),
  incrAfterSet: outcome(redis.incr('both')),
  publish: outcome(redis.publish('channel', 'message')),
})

/** How often each was executed, as the new master has it. */
const counters = async (redis: Redis) => ({
  incr: Number(await redis.get('incr')),
  eval: Number(await redis.get('eval')),
  pipe: Number(await redis.get('pipe')),
  multi: Number(await redis.get('multi')),
  list: await redis.llen('list'),
})

const ONCE = { incr: 1, eval: 1, pipe: 1, multi: 1, list: 1 }

it("resend: 'safe' repeats what can be repeated, and tells of the rest that it is uncertain", async () => {
  await using redis = await client({ resend: 'safe' })
  await redis.set('value', 'old')
  const answers = await executedAndLost(redis, () => issueEverything(redis))
  expect(answers).toEqual({
    get: 'old',
    ping: 'PONG',
    set: 'OK',
    setnx: 'UNCERTAIN_WRITE',
    mset: 'OK',
    expire: 1,
    incr: 'UNCERTAIN_WRITE',
    rpush: 'UNCERTAIN_WRITE',
    eval: 'UNCERTAIN_WRITE',
    readsAndSets: ['old', 'OK', '1'],
    counts: ['REPLY_LOST', 'UNCERTAIN_WRITE', 'UNCERTAIN_WRITE'],
    multi: 'UNCERTAIN_WRITE',
    setThenIncr: 'UNCERTAIN_WRITE',
    incrAfterSet: 'UNCERTAIN_WRITE',
    publish: 0,
  })
  expect(await counters(redis)).toEqual(ONCE)
  expect(await redis.get('both')).toBe('2')
})

it("resend: 'none' repeats nothing, and says of each command whether it can have changed anything", async () => {
  await using redis = await client({ resend: 'none' })
  await redis.set('value', 'old')
  const answers = await executedAndLost(redis, () => issueEverything(redis))
  const { get, ping, readsAndSets, counts, ...writes } = answers
  expect([get, ping]).toEqual(['REPLY_LOST', 'REPLY_LOST'])
  expect(readsAndSets).toEqual(['REPLY_LOST', 'UNCERTAIN_WRITE', 'REPLY_LOST'])
  expect(counts).toEqual(['REPLY_LOST', 'UNCERTAIN_WRITE', 'UNCERTAIN_WRITE'])
  expect(new Set(Object.values(writes))).toEqual(new Set(['UNCERTAIN_WRITE']))
  expect(await counters(redis)).toEqual(ONCE)
})

it("resend: 'all' repeats everything as ioredis does: what was executed is executed twice", async () => {
  await using redis = await client({ resend: 'all' })
  await redis.set('value', 'old')
  const answers = await executedAndLost(redis, () => issueEverything(redis))
  expect(answers).toMatchObject({
    get: 'old',
    setnx: null,
    incr: 2,
    rpush: 2,
    eval: 2,
    counts: ['old', 2, 'OK'],
    multi: [
      [null, 2],
      [null, 'old'],
    ],
    setThenIncr: 'OK',
    incrAfterSet: 2,
  })
  expect(await counters(redis)).toEqual({ incr: 2, eval: 2, pipe: 2, multi: 2, list: 2 })
})

it('what nobody waits for ends no program when it is rejected, and the client tells of it', async () => {
  const uncaught = watchUncaught()
  await using redis = await client({})
  await using piped = await client({ enableAutoPipelining: true })
  const told: unknown[] = []
  const toldByPiped: unknown[] = []
  redis.on('rejected', (error, name) => told.push([name, codeOf(error)]))
  piped.on('rejected', (error, name) => toldByPiped.push([name, codeOf(error)]))
  await executedAndLost(redis, () => {
    void piped.incr('piped')
    void redis.incr('single')
    void redis.multi().incr('transaction').exec()
    void redis.publish('channel', 'message')
    return {}
  })
  await Promise.all([redis.ping(), piped.ping()])
  uncaught.stop()
  expect(uncaught.seen).toEqual([])
  expect(toldByPiped).toEqual([['incr', 'UNCERTAIN_WRITE']])
  expect(told).toEqual([
    ['incr', 'UNCERTAIN_WRITE'],
    ['multi', 'REPLY_LOST'],
    ['incr', 'UNCERTAIN_WRITE'],
    ['exec', 'UNCERTAIN_WRITE'],
  ])
})

it('a list says which commands are repeated as well: for a client, for its duplicate, and for a call', async () => {
  await using redis = await client({ resend: { also: ['incr'] } })
  await using strict = redis.duplicate({ resend: { not: ['set'] } })
  errorsOf(strict)
  await reached(strict, 'ready')
  const answers = await executedAndLost(redis, () => ({
    incr: outcome(redis.incr('incr')),
    rpush: outcome(redis.rpush('list', 'a')),
    rpushAgain: outcome(redis.with({ resend: 'all' }).rpush('again', 'a')),
    transaction: outcome(redis.with({ resend: 'all' }).multi().rpush('whole', 'a').exec()),
    strictIncr: outcome(strict.incr('strict')),
    strictSet: outcome(strict.set('set', 1)),
  }))
  expect(answers).toEqual({
    incr: 2,
    rpush: 'UNCERTAIN_WRITE',
    rpushAgain: 2,
    transaction: [[null, 2]],
    strictIncr: 'UNCERTAIN_WRITE',
    strictSet: 'UNCERTAIN_WRITE',
  })
})

it('a transaction whose keys were watched is not repeated: another one may have changed them', async () => {
  await using redis = await client({ resend: 'all' })
  await redis.watch('watched')
  const answers = await executedAndLost(redis, () => ({ exec: outcome(redis.multi().incr('watched').exec()) }))
  expect(answers).toEqual({ exec: 'UNCERTAIN_WRITE' })
  expect(await redis.get('watched')).toBe('1')
})

it('a pipeline that was answered in part keeps its answers, and tells the rest of itself', async () => {
  await using redis = await client({})
  const { master } = cluster
  await ready(cluster)
  const pipeline = outcomes(redis.pipeline().incr('first').blpop('nothing', 0).get('value').incr('last').exec())
  await until(async () => (await valueOn(cluster, master, 'first')) === '1' || undefined, {
    timeoutMs: 5000,
    what: 'the first command to be executed',
  })
  await elapse(50)
  await replicated(cluster)
  await cluster.kill(master)
  expect(await within(10_000, 'the pipeline', pipeline)).toEqual([
    1,
    'UNCERTAIN_WRITE',
    'REPLY_LOST',
    'UNCERTAIN_WRITE',
  ])
  expect(await redis.mget('first', 'last')).toEqual(['1', null])
})

it('MULTI as single commands: lost before EXEC it has done nothing, lost behind it nobody knows', async () => {
  await using redis = await client({})
  await redis.multi({ pipeline: false })
  await redis.incr('before')
  relays.of(cluster.master).cut()
  await until(() => redis.status !== 'ready' || undefined, { timeoutMs: 5000, what: 'the loss', everyMs: 1 })
  expect(await outcome(redis.incr('before'))).toBe('TRANSACTION_LOST')
  expect(await outcome(redis.exec())).toBe('TRANSACTION_LOST')
  expect(await redis.get('before')).toBeNull()

  await redis.multi({ pipeline: false })
  await redis.incr('behind')
  const answers = await executedAndLost(redis, () => ({ exec: outcome(redis.exec()), after: outcome(redis.get('x')) }))
  expect(answers).toEqual({ exec: 'UNCERTAIN_WRITE', after: null })
  expect(await redis.get('behind')).toBe('1')

  await redis.multi({ pipeline: false })
  const inFlight = outcome(redis.set('inside', 1))
  relays.of(cluster.master).cut()
  expect(await within(5000, 'the answer', inFlight)).toBe('TRANSACTION_LOST')
  expect(await outcome(redis.exec())).toBe('TRANSACTION_LOST')
  expect(await redis.get('inside')).toBeNull()
})

it('a command that has timed out is not sent again', async () => {
  await using redis = await client({ commandTimeout: 100, resend: 'all' })
  await ready(cluster)
  const { master } = cluster
  relays.of(master).deafen()
  const answer = await redis.incr('late').catch((error: Error) => error.message)
  expect(answer).toBe('Command timed out')
  relays.of(master).hear()
  const lost = next(redis, 'close')
  relays.of(master).cut()
  await lost
  await reached(redis, 'ready')
  await redis.ping()
  expect(await valueOn(cluster, master, 'late')).toBe('1')
})
