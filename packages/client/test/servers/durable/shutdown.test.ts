import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import type { Options, Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { next, optionsFor } from '../support.js'
import { DEFAULT_MODE, result, results, Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1, { downAfterMs: 30_000, network: 'proxied' })
  await stage.ask('ACL', 'SETUSER', 'own-keys', 'on', '>secret', '~app:*', '+@all')
  await stage.ask('ACL', 'SETUSER', 'no-role', 'on', '>secret', '~*', '+@all', '-@dangerous')
  await stage.cluster.delay(stage.cluster.master, stage.cluster.replicas, 20)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const login = (username: string): Options => ({ username, password: 'secret' })

// It counts to about 400 ms, because TIME stands still within a script on newer servers.
const BUSY = 'for i = 1, 1e8 do end'

const lengthIn = async (database: number): Promise<unknown> =>
  stage.ask('EVAL', `redis.call('select', ${database}) return redis.call('llen', 'app:l')`, 0)

describe.each<[string, Options]>([
  ['the default user', {}],
  ['a client with durable: false', { durable: false }],
  ['a user without the marker', login('own-keys')],
  ['a user without ROLE', login('no-role')],
])('process.exit() sends what %s has issued', (_, more) => {
  const push = "redis.rpush('app:l', 1)"
  const tick = 'await new Promise(setImmediate)'
  it.each([
    ['first writes', `for (let i = 0; i < 10; i++) ${push}`, 0],
    ['a write in each tick', `await redis.set('app:k', 1); for (let i = 0; i < 10; i++) { ${push}; ${tick} }`, 0],
    [
      'writes after a flush of the marker and of the scripts',
      `await redis.set('app:k', 1); const other = redis.duplicate({ durable: false, username: 'default' })
      await other.flushall(); await other.script('FLUSH'); for (let i = 0; i < 10; i++) ${push}`,
      0,
    ],
    [
      'writes to a master that is busy',
      `await redis.set('app:k', 1); const other = redis.duplicate({ durable: false }); await other.ping()
      other.eval(${JSON.stringify(BUSY)}, 0); const pause = () => new Promise((go) => setTimeout(go, 30))
      await pause(); ${push}; await pause(); for (let i = 0; i < 9; i++) ${push}`,
      0,
    ],
    [
      'writes of a later listener for exit',
      `await redis.set('app:k', 1); await redis.select(1); await ${push}
      process.on('exit', () => { for (let i = 0; i < 8; i++) ${push}; redis.multi().rpush('app:l', 1).exec() })`,
      1,
    ],
    [
      'writes and transactions behind SELECT',
      `await redis.set('app:k', 1); redis.incr('app:n'); redis.select(1)
      for (let i = 0; i < 5; i++) { ${push}; redis.multi().rpush('app:l', 1).exec() }`,
      1,
    ],
  ])('%s', async (_, body, database) => {
    const library = JSON.stringify(createRequire(import.meta.url).resolve('@switchmaster/client'))
    const options = JSON.stringify(optionsFor(stage.cluster, { ...DEFAULT_MODE, ...more }))
    const program = `const redis = new (require(${library}).Redis)(${options})
      redis.once('ready', async () => { ${tick}; ${body}; process.exit() })`
    expect(await once(spawn(process.execPath, ['-e', program], { stdio: 'ignore' }), 'exit')).toEqual([0, null])
    await stage.until('ten writes', async () => (await lengthIn(database)) === 10)
  })
})

describe.each<[string, (redis: Redis) => unknown]>([
  ['disconnect()', (redis) => redis.disconnect()],
  ['quit()', (redis) => redis.quit()],
  ['close()', (redis) => redis.close()],
])('%s', (_, end) => {
  const client = (more: Options = {}) => stage.newClient({ ...DEFAULT_MODE, natMap: undefined, ...more })

  it.each<Options>([{}, login('own-keys'), { durable: true }])(
    'lets the replica confirm the writes: %j',
    async (more) => {
      const redis = await client(more)
      const replies = results([redis.incr('app:n'), redis.select(1), redis.rpush('app:l', 1), redis.llen('app:l')])
      const ended = next(redis, 'end')
      end(redis)
      expect(await replies).toEqual([1, 'OK', 1, 1])
      expect(await stage.cluster.command(stage.cluster.replicas[0], 'GET', 'app:n')).toBe('1')
      await ended
      expect(await stage.markers()).toEqual([])
    },
  )

  it('resolves the writes that a silent replica leaves unconfirmed, and says so', async () => {
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 1)
    const redis = await client()
    await redis.incr('app:n')
    await stage.cluster.pause(stage.cluster.replicas[0])
    const sent = redis.incr('app:n')
    await stage.overdue(redis)
    const [held, changed] = [redis.incr('app:n'), next(redis, 'protection-changed')]
    end(redis)
    expect(await results([sent, held])).toEqual([2, 3])
    expect(await changed).toMatchObject({ level: 'once', reason: 'closing' })
  })
})

it.each<[string, number, (redis: Redis, index: number) => Promise<unknown>]>([
  ['that each need a batch', 30_000, (redis, i) => redis.rpush(`l${i}`, 1)],
  ['that each wait behind SELECT', 200, (redis, i) => Promise.all([redis.select(0), redis.rpush(`l${i}`, 1)])],
])('disconnect() is through in time with many writes %s', async (_, count, write) => {
  const redis = await stage.client({ ...DEFAULT_MODE, natMap: undefined, disconnectTimeout: 4000 })
  const replies = Promise.all(Array.from({ length: count }, (_, i) => write(redis, i)))
  redis.disconnect()
  await replies
  expect(await stage.ask('EVAL', "return #redis.call('keys', 'l*')", 0)).toBe(count)
})

it('a socket that is freed at once has sent the writes behind a batch', async () => {
  const redis = await stage.client({ ...DEFAULT_MODE, natMap: undefined })
  const replies = results(
    Array.from({ length: 300 }, (_, i) => (i === 200 ? redis.select(0) : redis.rpush('app:l', i))),
  )
  await redis.close({ drainMs: 0 })
  await replies
  await stage.until('all writes', async () => (await lengthIn(0)) === 299)
})

it('a command that is issued after disconnect() is not sent, although earlier ones still are', async () => {
  const redis = await stage.client({ ...DEFAULT_MODE, natMap: undefined })
  const before = result(redis.incr('n'))
  redis.disconnect()
  expect(await Promise.all([before, result(redis.incr('n'))])).toEqual([1, 'Connection not-executed'])
  expect(await stage.ask('GET', 'n')).toBe('1')
})

it('a socket that is freed at once still yields the replies that have arrived', async () => {
  const redis = await stage.client({ ...DEFAULT_MODE, natMap: undefined })
  await stage.cluster.pause(stage.cluster.replicas[0])
  const write = result(redis.incr('n'))
  const strict = result(redis.durable({ replicas: 1, timeoutMs: 5000 }).incr('n'))
  await stage.overdue(redis)
  await redis.close({ drainMs: 0 })
  expect([await write, await strict]).toEqual([1, 'DURABILITY_NOT_REACHED unknown'])
  expect(redis.stats().protection).toEqual({ level: 'once', reason: 'closing' })
})

it('a socket that is freed at once reports a pop whose reply it drops', async () => {
  await stage.ask('RPUSH', 'jobs', 1, 2)
  const redis = await stage.client({ ...DEFAULT_MODE, natMap: undefined })
  const reported = next(redis, 'pop-uncertain')
  const replies = results([redis.lpop('jobs'), redis.incr('n')])
  await redis.close({ drainMs: 0 })
  expect(await replies).toEqual(['Connection unknown', 'Connection unknown'])
  expect(await reported).toMatchObject({ command: 'lpop', keys: ['jobs'] })
  await stage.until('the last write', async () => (await stage.ask('GET', 'n')) === '1')
  expect(await stage.ask('LRANGE', 'jobs', 0, -1)).toEqual(['2'])
})

it('a strict client does not acknowledge a write that is unconfirmed at disconnect()', async () => {
  const redis = await stage.client({ durable: true, natMap: undefined })
  await stage.cluster.pause(stage.cluster.replicas[0])
  const write = result(redis.incr('n'))
  redis.disconnect()
  expect([await write, await stage.ask('GET', 'n')]).toEqual(['Connection unknown', '1'])
})
