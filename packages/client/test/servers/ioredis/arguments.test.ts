import { Redis } from '@switchmaster/client'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../e2e/src/index.js'
import { optionsFor } from '../support.js'

/** The copy that the client builds on. */
const IORedis = Object.getPrototypeOf(Object.getPrototypeOf(Redis))
const { Command } = IORedis

const cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 30_000 })
afterAll(() => cluster.close())

const onMaster = (name: string, ...args: Array<string | number>) => cluster.command(cluster.master, name, ...args)

const create = (options = {}) => {
  const redis = new Redis(optionsFor(cluster, options))
  onTestFinished(() => redis.disconnect())
  redis.defineCommand('store', { numberOfKeys: 1, lua: "return redis.call('SET', KEYS[1], ARGV[1])" })
  redis.defineCommand('count', { numberOfKeys: 0, lua: 'return #ARGV' })
  return redis as Redis & Record<'store' | 'count', (...args: unknown[]) => Promise<unknown>>
}

const connect = async (options = {}) => {
  const redis = create(options)
  await redis.store('warm', 1)
  return redis
}

/** With this patch, ioredis builds the commands. */
const patchCommands = (): void => {
  const spy = vi.spyOn(Command.prototype, 'toWritable')
  onTestFinished(() => spy.mockRestore())
}

const WRITES = {
  method: (redis, key, value) => redis.set(key, value),
  call: (redis, key, value) => redis.call('SET', [key, value]),
  map: (redis, key, value) => redis.mset(new Map([[key, value]])),
  script: (redis, key, value) => redis.store([key, value]),
  pipeline: (redis, key, value) => redis.pipeline().set(key, value).exec(),
  pipelinedScript: (redis, key, value) => redis.pipeline().store(key, value).exec(),
  transaction: (redis, key, value) => redis.multi().set(key, value).exec(),
  command: (redis, key, value) => redis.sendCommand(new Command('set', [key, value])),
}

let serial = 0

/** Writes in every way, refills the Buffers after each call, and checks what was stored. */
const writeAndRefill = async (redis: Redis): Promise<void> => {
  const keys: string[] = []
  const writes = Object.entries(WRITES).map(([name, write]) => {
    const buffers = [Buffer.from(`${name}:${serial++}`), Buffer.from(name)] as const
    keys.push(String(buffers[0]))
    const reply = write(redis, ...buffers)
    for (const buffer of buffers) buffer.fill('!')
    return reply
  })
  await Promise.all(writes)
  expect(await redis.mget(keys)).toEqual(Object.keys(WRITES))
}

describe.for([{ resend: 'all' }, { durable: true }])('with %o, a write keeps the bytes of its call', (options) => {
  it('before the first connection', () => writeAndRefill(create(options)))

  it('after a lost connection', async () => {
    const redis = await connect(options)
    const id = Number(await redis.client('ID'))
    await onMaster('CLIENT', 'PAUSE', 10_000, 'WRITE')
    const written = writeAndRefill(redis)
    await onMaster('CLIENT', 'KILL', 'ID', id)
    await onMaster('CLIENT', 'UNPAUSE')
    await written
  })

  it('after NOREPLICAS', async () => {
    const redis = await connect(options)
    await onMaster('CONFIG', 'RESETSTAT')
    await onMaster('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const written = writeAndRefill(redis)
    const isRefused = async () => String(await onMaster('INFO', 'errorstats')).includes('NOREPLICAS') || undefined
    await until(isRefused, { timeoutMs: 5000, what: 'a refusal' })
    await onMaster('CONFIG', 'SET', 'min-replicas-to-write', 0)
    await written
  })

  it.for(['this package', 'ioredis'])('after NOSCRIPT, if %s builds the commands', async (builder) => {
    if (builder === 'ioredis') patchCommands()
    const redis = await connect(options)
    await onMaster('SCRIPT', 'FLUSH')
    await writeAndRefill(redis)
  })
})

it('retries a script with the elements that its array had, and with one prefix', async () => {
  const redis = await connect({ keyPrefix: 'app:' })
  await onMaster('SCRIPT', 'FLUSH')
  const args = ['key', 'first']
  const reply = redis.store(args)
  args[1] = 'second'
  await reply
  expect(await redis.get('key')).toBe('first')
})

it('keeps the order of large Buffers and text that are written in one tick', async () => {
  const redis = await connect()
  const chunk = Buffer.alloc(10_000)
  const letters = [...'abcdefghijklmnop']
  const replies = letters.flatMap((letter) => [redis.echo(chunk.fill(letter)), redis.echo(letter)])
  expect(await Promise.all(replies)).toEqual(letters.flatMap((letter) => [letter.repeat(chunk.length), letter]))
})

it('sends the bytes that a pipeline has at exec(), as ioredis does', async () => {
  const value = Buffer.from('a')
  const pipeline = (await connect()).pipeline().echo(value)
  value.fill('b')
  expect(await pipeline.exec()).toEqual([[null, 'b']])
})

it("sends an argument that a patch of ioredis' sendCommand() has replaced", async () => {
  const redis = await connect()
  const { sendCommand } = IORedis.prototype
  const spy = vi.spyOn(IORedis.prototype, 'sendCommand').mockImplementation(function (command, stream) {
    if (command.name === 'echo') command.args[0] = Buffer.from('patched')
    return sendCommand.call(this, command, stream)
  })
  onTestFinished(() => spy.mockRestore())
  expect(await redis.echo(Buffer.from('given'))).toBe('patched')
})

it.for([{}, { readFrom: 'replica' }, { cache: true }])('with %o, a read keeps the key of its call', async (options) => {
  const redis = await connect(options)
  await redis.durable({ replicas: 1, timeoutMs: 5000 }).mset('a', 'A', 'b', 'B')
  const key = Buffer.alloc(1)
  for (const reader of [redis, redis, redis.from('replica')])
    expect(await Promise.all(['a', 'b'].map((name) => reader.get(key.fill(name))))).toEqual(['A', 'B'])
})

describe('a long argument list', () => {
  const LENGTH = 100_000
  const ids = Array.from({ length: LENGTH }, (_, index) => `id:${index}`)

  it.for([{}, { durable: true }, { cache: true, keyPrefix: 'app:' }, { readFrom: 'replica' }])(
    'can be spread with %o',
    async (options) => {
      const redis = await connect(options)
      expect(await redis.count(...ids)).toBe(LENGTH)
      expect(await redis.call('DEL', ...ids)).toBe(0)
      expect(await redis.mget(...ids)).toHaveLength(LENGTH)
      for (const batch of [redis.pipeline([['count', ...ids]]), redis.multi([['count', ...ids]])])
        expect(await batch.exec()).toEqual([[null, LENGTH]])
    },
  )

  it('can be spread into a view, and if ioredis builds the commands', async () => {
    const redis = await connect()
    expect(await redis.with({ resend: 'all' }).del(...ids)).toBe(0)
    expect(await redis.from('replica').exists(...ids)).toBe(0)
    patchCommands()
    expect(await redis.call('DEL', ...ids)).toBe(0)
    expect(await new Promise((resolve) => redis.count(...ids, ['x', 'y'], (_, n) => resolve(n)))).toBe(LENGTH + 2)
  })
})

it('keeps the bytes of the writes that a failover holds', async () => {
  const redis = await connect()
  await cluster.waitHealthy({ hurry: true })
  const written = new Promise((resolve) => redis.topology.once('fenced', () => resolve(writeAndRefill(redis))))
  await Promise.all([cluster.failover(), written])
})
