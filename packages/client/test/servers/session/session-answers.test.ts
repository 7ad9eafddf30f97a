import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { Relays } from '../relay.js'
import { cutOff, errorsOf, next, optionsFor, placeOf, reached, rejection } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 30_000 })
  await using redis = new Redis(optionsFor(cluster))
  for (const db of [2, 1, 0]) await redis.pipeline().select(db).set('db', db).exec()
  await replicated(cluster)
  for (const node of cluster.nodes) {
    await cluster.command(node, 'ACL', 'SETUSER', 'no-multi', 'on', '>secret', '~*', '+@all', '-multi')
    await cluster.command(node, 'ACL', 'SETUSER', 'no-watch', 'on', '>secret', '~*', '+@all', '-watch')
    await cluster.command(node, 'ACL', 'SETUSER', 'no-undo', 'on', '>secret', '~*', '+@all', '-discard', '-unwatch')
  }
})
afterAll(() => cluster?.close())

const open = (options: Options): Redis => {
  const redis = new Redis(options)
  errorsOf(redis)
  return redis
}

/** The database that each consumer of the session is in: the connection, a replica read, and the next connection. */
const databasesOf = async (redis: Redis): Promise<unknown[]> => {
  const now = [await redis.call('GET', 'db'), await redis.from('replica').get('db')]
  await cutOff(cluster, redis)
  await reached(redis, 'ready')
  return [...now, await redis.get('db')]
}

const isCaching = async (redis: Redis): Promise<boolean> => {
  const { hits } = redis.stats().cache
  for (let i = 0; i < 5; i++) await redis.get('db')
  return redis.stats().cache.hits > hits
}

describe.each<[string, (more: Options) => Options]>([
  ['with sentinels', (more) => optionsFor(cluster, more)],
  ['without sentinels', (more) => ({ ...placeOf(cluster.master), ...more })],
])('a client %s', (_, optionsWith) => {
  it.each(['multi', 'watch'] as const)('is in no transaction after a %s that was never sent', async (name) => {
    await using redis = open(optionsWith({ enableOfflineQueue: false, cache: {} }))
    await rejection(name === 'multi' ? redis.multi({ pipeline: false }) : redis.watch('db'))
    await reached(redis, 'ready')
    expect(await isCaching(redis)).toBe(true)
    await redis.select(2)
    await redis.durable({ replicas: 1, timeoutMs: 5000 }).set(`after:${name}`, 'paid')
    expect(await redis.getdel(`after:${name}`)).toBe('paid')
    expect(await redis.multi().get('db').exec()).toEqual([[null, '2']])
  })

  it('is in no transaction after a WATCH that the server has refused', async () => {
    await using redis = open(optionsWith({ username: 'no-watch', password: 'secret', cache: {} }))
    await expect(redis.watch('db')).rejects.toThrow('NOPERM')
    expect(await isCaching(redis)).toBe(true)
  })

  it.each([true, false])('follows a SELECT behind a refused MULTI, pipelined: %s', async (isPipelined) => {
    await using redis = open(optionsWith({ username: 'no-multi', password: 'secret' }))
    await reached(redis, 'ready')
    await Promise.allSettled(isPipelined ? [redis.multi().select(1).exec()] : [redis.call('MULTI'), redis.select(1)])
    expect(await databasesOf(redis)).toEqual(['1', '1', '1'])
  })

  it('stays in its database after a refused SELECT that the handshake has tried too', async () => {
    await using redis = open(optionsWith({ db: 1 }))
    await expect(redis.select(99)).rejects.toThrow('out of range')
    expect(await databasesOf(redis)).toEqual(['1', '1', '1'])
  })

  it('does not take an earlier SELECT for that of a discarded transaction', async () => {
    await using redis = open(optionsWith({}))
    await reached(redis, 'ready')
    await Promise.all([redis.select(1), redis.multi().select(2).exec(), redis.multi({ pipeline: false })])
    await Promise.all([redis.select(0), redis.discard()])
    expect(await databasesOf(redis)).toEqual(['2', '2', '2'])
  })

  it('is still inside MULTI after a refused DISCARD', async () => {
    await using redis = open(optionsWith({ username: 'no-undo', password: 'secret' }))
    await redis.multi({ pipeline: false })
    await expect(redis.discard()).rejects.toThrow('NOPERM')
    expect(await redis.durable({ replicas: 1, timeoutMs: 5000 }).set('after:discard', 'paid')).toBe('OK')
    expect(await cluster.command(cluster.master, 'GETDEL', 'after:discard')).toBe('paid')
  })
})

it.each<Options>([{}, { resend: 'once' }])('a MULTI with arguments opens no transaction with %j', async (options) => {
  await using redis = open(optionsFor(cluster, options))
  const [multi, set] = [redis.call('MULTI', 'extra'), redis.set('after:multi', 'paid')]
  await expect(multi).rejects.toThrow('wrong number of arguments')
  expect([await set, await redis.getdel('after:multi')]).toEqual(['OK', 'paid'])
})

it.each([
  ['WATCH', 'watched', 'UNWATCH'],
  ['MULTI', [], 'DISCARD'],
])('a pool does not hand on a %s whose end is refused after the return', async (begin, args, end) => {
  await using pool = createPool({
    ...optionsFor(cluster, { username: 'no-undo', password: 'secret' }),
    pool: { max: 1 },
  })
  await pool.use((redis) => void Promise.allSettled([redis.call(begin, [args].flat()), redis.call(end)]))
  const replies = await pool.use(async (redis) => {
    await cluster.command(cluster.master, 'INCR', 'watched')
    return redis.multi().get('db').exec()
  })
  expect(replies).toEqual([[null, '0']])
})

describe('a reply that arrives after commandTimeout', () => {
  it.each([
    ['an EXEC with a SELECT', (redis: Redis) => redis.multi().select(1).exec(), '1'],
    ['a SELECT', (redis: Redis) => redis.select(2), '2'],
    ['a SELECT that fails', (redis: Redis) => redis.select(99), '0'],
  ])('to %s decides the database', async (_, send, database) => {
    await using redis = open(optionsFor(cluster, { commandTimeout: 1000 }))
    await reached(redis, 'ready')
    await cluster.pause(cluster.master)
    await rejection(send(redis)).finally(() => cluster.resume(cluster.master))
    expect(await databasesOf(redis)).toEqual([database, database, database])
  })

  it('to MULTI keeps the cache of a client without sentinels from storing QUEUED', async () => {
    await using redis = open({ ...placeOf(cluster.master), commandTimeout: 1000, cache: {} })
    await redis.get('other')
    await cluster.pause(cluster.master)
    await rejection(redis.multi({ pipeline: false })).finally(() => cluster.resume(cluster.master))
    expect([await redis.get('db'), await redis.exec()]).toEqual(['QUEUED', [[null, '0']]])
    expect(await redis.get('db')).toBe('0')
  })
})

describe('a transaction with a SELECT whose connection is lost', () => {
  it.each([
    [[1], '1'],
    [[1, 99], '1'],
    [[99], '0'],
  ])('after it was executed with %j leaves database %s', async (indexes, database) => {
    await using relays = await Relays.before(cluster)
    await using redis = open(optionsFor(cluster, { natMap: relays.natMap, resend: 'once' }))
    await redis.set('executed', 0)
    const relay = relays.of(cluster.master)
    relay.deafen()
    const transaction = indexes.reduce((multi, index) => multi.select(index), redis.multi().incr('executed'))
    const result = rejection(transaction.exec())
    const isExecuted = async () => (await cluster.command(cluster.master, 'GET', 'executed')) === '1' || undefined
    await until(isExecuted, { timeoutMs: 5000, what: 'the transaction' })
    relay.cut()
    relay.hear()
    expect(await result).toMatchObject({ outcome: 'executed' })
    expect(await databasesOf(redis)).toEqual([database, database, database])
  })

  it('behind an unanswered SELECT leaves the database of that SELECT', async () => {
    await using relays = await Relays.before(cluster)
    await using redis = open(optionsFor(cluster, { natMap: relays.natMap }))
    await redis.set('executed', 0)
    const relay = relays.of(cluster.master)
    relay.deafen()
    const [selected, result] = [redis.select(2), rejection(redis.multi().select(1).incr('behind').exec())]
    await until(() => relay.sent.includes('behind') || undefined, { timeoutMs: 5000, what: 'the transaction' })
    relay.cut()
    relay.hear()
    expect([await selected, await result]).toMatchObject(['OK', { code: 'UNCERTAIN_WRITE' }])
    expect(await databasesOf(redis)).toEqual(['2', '2', '2'])
  })

  it('and that is aborted on the next connection leaves the database as it was', async () => {
    await using relays = await Relays.before(cluster)
    await using redis = open(optionsFor(cluster, { natMap: relays.natMap, resend: 'once' }))
    await redis.set('executed', 0)
    relays.of(cluster.master).cut()
    await expect(redis.multi().select(1).call('SET', 'no-value').exec()).rejects.toThrow('EXECABORT')
    expect(await databasesOf(redis)).toEqual(['0', '0', '0'])
  })

  it('before its EXEC leaves the database as it was', async () => {
    await using redis = open(optionsFor(cluster))
    const id = await redis.client('ID')
    await Promise.all([redis.multi({ pipeline: false }), redis.select(1)])
    const ready = next(redis, 'ready')
    await cluster.command(cluster.master, 'CLIENT', 'KILL', 'ID', id)
    await ready
    expect(await rejection(redis.exec())).toMatchObject({ code: 'TRANSACTION_LOST' })
    expect(await databasesOf(redis)).toEqual(['0', '0', '0'])
  })
})
