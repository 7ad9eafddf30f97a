import { createHash } from 'node:crypto'
import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { optionsFor, reached } from '../support.js'
import { measured, namesOf, readsDuring } from './support.js'

const GET = "return redis.call('GET', KEYS[1])"
const NO_EVAL_RO = 'needs Redis 7'

let cluster: LocalCluster
let redis: Redis
let hasEvalRo: boolean
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 1 })
  await cluster.command(cluster.master, 'SET', 'key', 'value')
  await replicated(cluster)
  hasEvalRo = !/redis_version:6/.test(String(await cluster.command(cluster.master, 'INFO', 'server')))
})
beforeEach(async () => {
  redis = new Redis(optionsFor(cluster, { readFrom: 'replica' }))
  await reached(redis, 'ready')
  await measured(cluster, redis)
})
afterEach(() => redis.close())
afterAll(() => cluster?.close())

const sha1 = (lua: string): string => createHash('sha1').update(lua).digest('hex')

const define = (lua: string, readOnly = true) => {
  const name = `script${sha1(lua)}`
  redis.defineCommand(name, { lua, numberOfKeys: 1, readOnly })
  return (key: string | Buffer, commands: object = redis): Promise<unknown> =>
    Reflect.apply(Reflect.get(commands, name), commands, [key])
}

/** The nodes that ran ten calls, each of which has to return `'value'` from exactly one GET. */
const nodesOf = async (call: () => Promise<unknown>): Promise<string[]> => {
  const counts = await readsDuring(cluster, async () => {
    expect(await Promise.all(Array.from({ length: 10 }, call))).toEqual(Array(10).fill('value'))
  })
  expect(Object.values(counts).reduce((sum, count) => sum + count)).toBe(10)
  return Object.keys(counts)
}

it('a readOnly script runs on replicas, also after they have lost it', async () => {
  const get = define(GET)
  const replicas = namesOf(cluster.replicas)
  expect(await nodesOf(() => get('key'))).toEqual(replicas)
  for (const node of cluster.replicas) await cluster.command(node, 'SCRIPT', 'FLUSH')
  expect(await nodesOf(() => get(Buffer.from('key')))).toEqual(replicas)
  const piped = async () => {
    const pipeline = redis.pipeline()
    void get('key', pipeline)
    return (await pipeline.exec())?.[0]?.[1]
  }
  expect(await nodesOf(piped)).toEqual(replicas)
  expect(await nodesOf(() => get('key', redis.from('master')))).toEqual([cluster.master.name])
  const undeclared = define(`${GET} -- undeclared`, false)
  expect(await nodesOf(() => undeclared('key'))).toEqual([cluster.master.name])
})

it('a readOnly script that writes runs once, on the master, and the replicas keep serving', async () => {
  const incr = define("return redis.call('INCR', KEYS[1])")
  expect([await incr('count'), await incr('count')]).toEqual([1, 2])
  expect(await nodesOf(() => redis.get('key'))).toEqual(namesOf(cluster.replicas))
})

it("a readOnly script that publishes reaches the master's subscribers", async () => {
  await using subscriber = new Redis(optionsFor(cluster))
  await subscriber.subscribe('news')
  expect(await define("return redis.call('PUBLISH', KEYS[1], 'hello')")('news')).toBe(1)
})

it.each(['MINE failed', 'NOSCRIPT mine', 'LOADING Redis is loading the dataset in memory'])(
  "a script's own error reaches its caller: %s",
  async (message) => {
    await expect(define(`return redis.error_reply('${message}')`)('key')).rejects.toThrow(message)
  },
)

it('EVAL_RO and EVALSHA_RO run on replicas, which get the scripts that this process knows', async (ctx) => {
  if (!hasEvalRo) ctx.skip(NO_EVAL_RO)
  const replicas = namesOf(cluster.replicas)
  expect(await nodesOf(() => redis.eval_ro(GET, 1, 'key'))).toEqual(replicas)
  const loaded = String(await redis.script('LOAD', `${GET} -- loaded`))
  expect(await nodesOf(() => redis.evalsha_ro(loaded, 1, 'key'))).toEqual(replicas)
  await redis.eval_ro(`${GET} -- evaluated`, 1, 'key')
  expect(await nodesOf(() => redis.call('EVALSHA_RO', sha1(`${GET} -- evaluated`), 1, 'key'))).toEqual(replicas)
})

it('the master answers for a script that only it has, and for one that nobody has', async (ctx) => {
  if (!hasEvalRo) ctx.skip(NO_EVAL_RO)
  const foreign = String(await cluster.command(cluster.master, 'SCRIPT', 'LOAD', `${GET} -- foreign`))
  expect(await nodesOf(() => redis.evalsha_ro(foreign, 1, 'key'))).toEqual([cluster.master.name])
  await expect(redis.evalsha_ro(sha1('nowhere'), 0)).rejects.toThrow('NOSCRIPT')
  await expect(redis.eval_ro("redis.call('SET', 'a', 1)", 0)).rejects.toThrow('Write commands are not allowed')
})

it('FCALL_RO runs on replicas, and finds a function that has just been loaded', async (ctx) => {
  if (!hasEvalRo) ctx.skip(NO_EVAL_RO)
  const library = `#!lua name=library
    local function get(KEYS) ${GET} end
    redis.register_function{ function_name = 'get', callback = get, flags = { 'no-writes' } }
    redis.register_function('unflagged', get)`
  const [, first] = await Promise.all([redis.function('LOAD', library), redis.fcall_ro('get', 1, 'key')])
  expect(first).toBe('value')
  await replicated(cluster)
  await expect(redis.fcall_ro('unflagged', 1, 'key')).rejects.toThrow('using *_ro command')
  await expect(redis.fcall_ro('missing', 0)).rejects.toThrow('Function not found')
  expect(await nodesOf(() => redis.fcall_ro('get', 1, 'key'))).toEqual(namesOf(cluster.replicas))
})

it.each([
  ['touch', 'key'],
  ['pfcount', 'hll'],
  ['object', 'idletime', 'key'],
  ['memory', 'usage', 'key'],
])('%s stays on the master', async (name, ...args) => {
  await readsDuring(cluster, () => redis.call(name, ...args))
  const stats = await Promise.all(cluster.nodes.map((node) => cluster.command(node, 'INFO', 'commandstats')))
  expect(cluster.nodes.filter((_, i) => String(stats[i]).includes(`cmdstat_${name}`))).toEqual([cluster.master])
})
