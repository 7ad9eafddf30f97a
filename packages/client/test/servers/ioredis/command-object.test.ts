import { AsyncLocalStorage, createHook } from 'node:async_hooks'
import { tracingChannel } from 'node:diagnostics_channel'
import { getHeapSpaceStatistics } from 'node:v8'
import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { optionsFor } from '../support.js'

/** The copy that the client builds on. */
const IORedis = Object.getPrototypeOf(Object.getPrototypeOf(Redis))
const { Command } = IORedis

const ECHO = { lua: 'return {KEYS[1], ARGV[1]}', numberOfKeys: 1 }

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 30_000 })
})
afterAll(() => cluster?.close())

const ready = async (redis) => {
  onTestFinished(() => redis.disconnect())
  redis.defineCommand('echoes', ECHO)
  await redis.ping()
  return redis
}
const connect = (options = {}) => ready(new Redis(optionsFor(cluster, options)))
const connectPlain = (options = {}) =>
  ready(new IORedis({ host: cluster.master.host, port: cluster.master.port, ...options }))

const patch = (object, name, wrap) => {
  const own = Object.getOwnPropertyDescriptor(object, name)
  object[name] = wrap(object[name])
  const restore = () => (own ? Object.defineProperty(object, name, own) : delete object[name])
  onTestFinished(() => void restore())
  return restore
}

/** Calls `see` with each command that reaches ioredis' `sendCommand()`, as a tracer does. */
const trace = (see) =>
  patch(
    IORedis.prototype,
    'sendCommand',
    (original) =>
      function (command, ...rest) {
        see(command)
        return original.call(this, command, ...rest)
      },
  )

const outcomeOf = (promise) =>
  promise.catch(({ message, previousErrors }) => ({ message, previous: previousErrors?.map(String) }))

const calledBack = (call) => new Promise((resolve) => call((...args) => resolve(args.map(String))))

/** Returns every kind of result that a caller can get. */
const workload = async (redis) => {
  await redis.del('text', 'hash', 'list')
  const inner = []
  const calls = [
    () => redis.set('text', 'é'),
    () => redis.get('text'),
    () => redis.getBuffer('text'),
    () => redis.call('GET', 'text'),
    () => redis.hset('hash', new Map([['__proto__', 1e21]])),
    () => redis.hgetall('hash'),
    () => redis.hgetallBuffer('hash'),
    () => redis.rpush('list', [1, null, ['a', 'b']], Buffer.from([255]), undefined),
    () => redis.lrangeBuffer('list', 0, -1),
    () => redis.mget(['text', Buffer.from('none')]),
    () => redis.incr('text'),
    () => calledBack((done) => redis.get('text', done)),
    () => calledBack((done) => redis.incr('text', done)),
    () => redis.echoes('key', 1),
    () => redis.echoesBuffer(['key', Buffer.from([0])]),
    () =>
      redis
        .pipeline([
          ['get', 'text'],
          ['incr', 'text'],
          ['echoes', 'key', 2],
        ])
        .getBuffer('text')
        .exec(),
    () =>
      redis
        .pipeline()
        .get('text', (...args) => inner.push(args))
        .exec()
        .then(() => inner),
    () => redis.pipeline().multi().hgetall('hash').exec().get('text').exec(),
    () => redis.pipeline().exec(),
    () => redis.multi().get('text').incr('text').hgetall('hash').exec(),
    () =>
      redis
        .multi([['get', 'text']])
        .getBuffer('text')
        .exec(),
    () => redis.multi().get('text').call('no-such-command').exec(),
    () => calledBack((done) => redis.multi().get('text').exec(done)),
  ]
  const results = []
  for (const call of calls) results.push(await outcomeOf(call()))
  return JSON.stringify(results, (_, value) => (value instanceof Error ? value.message : value), 1)
}

describe.each([
  {},
  { keyPrefix: 'app:', stringNumbers: true, commandTimeout: 10_000 },
  { keyPrefix: Buffer.from('bytes:'), protocol: 2 },
  { replyMapping: 'resp3', showFriendlyErrorStack: true },
])('with %j', (options) => {
  it('callers get what they get from ioredis', async () => {
    expect(await workload(await connect(options))).toBe(await workload(await connectPlain(options)))
  })

  it('a tracer that replaces resolve and reject sees what it sees in ioredis', async () => {
    const seenIn = async (redis) => {
      const seen = []
      const stop = trace((command) => {
        const { resolve, reject } = command
        command.resolve = (reply) => {
          seen.push([command.name, command.args, command.getKeys(), command instanceof Command, JSON.stringify(reply)])
          resolve(reply)
        }
        command.reject = (error) => {
          seen.push([command.name, error.message])
          reject(error)
        }
      })
      const results = await workload(redis)
      stop()
      return { results, seen }
    }
    expect(await seenIn(await connect(options))).toEqual(await seenIn(await connectPlain(options)))
  })
})

it('the diagnostics channels show what they show for ioredis', async () => {
  const seenIn = async (redis) => {
    const seen = []
    const handlers = {
      asyncEnd: ({ command, args, batchSize, error }) => seen.push([command, args, batchSize, error?.message]),
    }
    const channels = ['ioredis:command', 'ioredis:batch'].map((name) => tracingChannel(name))
    for (const channel of channels) channel.subscribe(handlers)
    await workload(redis)
    for (const channel of channels) channel.unsubscribe(handlers)
    return seen
  }
  const expected = await seenIn(await connectPlain())
  expect(expected.length).toBeGreaterThan(30)
  expect(await seenIn(await connect())).toEqual(expected)
})

it.each([{ commandTimeout: 10_000 }, { cache: {}, readFrom: 'masterPreferred' }, { durable: true }])(
  'all commands have the same properties with %j',
  async (options) => {
    const redis = await connect(options)
    const commands = []
    trace((command) => commands.push(command))
    await workload(redis)
    await redis.with({ resend: 'all' }).incr('number')
    await redis.from('replica').get('text')
    await redis.watch('text')
    await redis.multi().get('text').exec()
    // The cache leaves the reply to its own part of an MGET untransformed.
    const shapes = commands.map((command) =>
      Object.keys(command)
        .filter((key) => key !== 'transformReply')
        .join(),
    )
    expect(shapes.length).toBeGreaterThan(30)
    expect([...new Set(shapes)]).toHaveLength(1)
  },
)

it("a command and a pipeline have the fields of ioredis' own", async () => {
  const [redis, plain] = [await connect(), await connectPlain()]
  const missingIn = (ours, theirs) => Object.getOwnPropertyNames(theirs).filter((name) => !(name in ours))
  const [ours, theirs] = [redis, plain].map((client) => client.pipeline().get('text'))
  expect([ours.constructor, ours._queue[0].constructor, ours.length]).toEqual([theirs.constructor, Command, 1])
  expect(ours).toBeInstanceOf(theirs.constructor)
  // Only ioredis' constructors use these two.
  expect(missingIn(ours, theirs)).toEqual(['_shaToScript'])
  expect(missingIn(ours._queue[0], theirs._queue[0])).toEqual(['transformed'])
})

it.each([{}, { durable: true }])('a Command that the application builds works with %j', async (options) => {
  const redis = await connect(options)
  class Shouting extends Command {
    toWritable(socket) {
      this.args[1] = this.args[1].toUpperCase()
      return super.toWritable(socket)
    }
  }
  expect(await redis.sendCommand(new Shouting('set', ['built', 'a']))).toEqual(Buffer.from('OK'))
  const get = () => new Command('get', ['built'], { replyEncoding: 'hex' })
  expect(await redis.sendCommand(get())).toBe('41')
  expect(await redis.multi().sendCommand(get()).get('built').exec()).toEqual([
    [null, '41'],
    [null, 'A'],
  ])
})

it.each(['get', 'pipeline', 'multi'])("calls a patch of ioredis' %s()", async (name) => {
  const redis = await connect()
  const patched = vi.fn()
  patch(IORedis.prototype, name, (original) => patched.mockImplementation(original))
  expect(await workload(redis)).toBe(await workload(await connectPlain()))
  expect(patched.mock.contexts).toContain(redis)
})

it.each(['initPromise', 'toWritable', 'transformReply'])("calls a patch of ioredis' Command#%s()", async (name) => {
  const redis = await connect()
  const patched = vi.fn()
  patch(Command.prototype, name, (original) => patched.mockImplementation(original))
  await Promise.all([redis.get('text'), redis.echoes('key', 1), redis.pipeline().ping().exec()])
  const names = patched.mock.contexts.map((command) => command.name)
  expect(names).toEqual(expect.arrayContaining(['get', 'eval', 'ping']))
})

it('no script hides a part of a pipeline that ioredis does not have', async () => {
  const [ours, theirs] = [await connect(), await connectPlain()].map((redis) => redis.multi())
  const names = []
  for (let link = ours; link !== null; link = Object.getPrototypeOf(link))
    names.push(...Object.getOwnPropertyNames(link))
  expect(names.filter((name) => !(name in theirs) && name !== 'nodeifiedPromise')).toEqual([])
})

it('a subclass can change a command in sendCommand(), also inside multi() and after NOSCRIPT', async () => {
  class Tenant extends Redis {
    sendCommand(command, stream) {
      if (command.name === 'evalsha') command.args[2] = `tenant:${command.args[2]}`
      if (command.name === 'get') command.replyEncoding = null
      return super.sendCommand(command, stream)
    }
  }
  const redis = await ready(new Tenant(optionsFor(cluster)))
  await redis.set('binary', Buffer.from([255]))
  expect(await redis.multi().get('binary').exec()).toEqual([[null, Buffer.from([255])]])
  await redis.echoes('key', 0)
  await redis.script('FLUSH')
  expect(await redis.echoes('key', 1)).toEqual(['tenant:key', '1'])
})

it('SUBSCRIBE inside multi() fails, and gives no other command a wrong reply', async () => {
  const redis = await connect({ resend: 'none' })
  redis.on('error', () => {})
  await redis.mset('k', 'K', 'j', 'J')
  const results = await Promise.allSettled([redis.multi().ping().subscribe('c').exec(), redis.get('k'), redis.get('j')])
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected'])
})

it('applies transformers, and rejects a command whose reply transformer throws', async () => {
  const redis = await connect()
  onTestFinished(() => {
    delete Command._transformer.argument.echo
    delete Command._transformer.reply.echo
  })
  Command.setArgumentTransformer('echo', (args) => [JSON.stringify(args)])
  Command.setReplyTransformer('echo', (reply) => JSON.parse(reply).map((number) => number.toFixed(1)))
  expect(await redis.echo(1, [2])).toEqual(['1.0', '2.0'])
  expect(await redis.multi().echo(3).exec()).toEqual([[null, ['3.0']]])
  await expect(redis.echo('text')).rejects.toThrow(TypeError)
  Command.setReplyTransformer('echo', async (reply) => JSON.parse(reply)[0].toFixed(1))
  expect(await redis.pipeline().echo(4).echo('text').exec()).toEqual([[null, '4.0'], [expect.any(TypeError)]])
})

it('sends a script again after NOSCRIPT, alone and in a pipeline', async () => {
  const redis = await connect({ keyPrefix: 'app:' })
  await redis.echoes('key', 0)
  await redis.script('FLUSH')
  expect(await redis.echoes('key', 1)).toEqual(['app:key', '1'])
  await redis.script('FLUSH')
  expect(await redis.pipeline().echoes('key', 2).ping().exec()).toEqual([
    [null, ['app:key', '2']],
    [null, 'PONG'],
  ])
})

it("sends that script in its caller's async context", async () => {
  const redis = await connect()
  const storage = new AsyncLocalStorage()
  const contexts = []
  await redis.echoes('key', 0)
  await redis.script('FLUSH')
  trace(() => contexts.push(storage.getStore()))
  await storage.run('request', () => redis.echoes('key', 1))
  expect(contexts).toEqual(['request', 'request'])
})

it("starts an error's stack at the caller with showFriendlyErrorStack", async () => {
  const redis = await connect({ showFriendlyErrorStack: true })
  const errors = await Promise.all(
    [redis.call('no-such-command'), redis.echoes()].map((reply) => reply.catch((e) => e)),
  )
  for (const { stack } of errors) expect(stack.split('\n')[1]).toContain('command-object.test.ts')
})

it('throws at once for an argument that has no text, and sends nothing', async () => {
  const redis = await connect()
  expect(() => redis.set('bad', Object.create(null))).toThrow(TypeError)
  expect(await redis.exists('bad')).toBe(0)
})

describe('commandTimeout', () => {
  it('starts no timer for each command', async () => {
    const redis = await connect({ commandTimeout: 10_000 })
    let timers = 0
    const hook = createHook({ init: (_, type) => (timers += Number(type === 'Timeout')) }).enable()
    const replies = Array.from({ length: 1000 }, () => redis.get('text'))
    hook.disable()
    await Promise.all(replies)
    expect(timers).toBeLessThan(5)
  })

  it("follows the fake timers of an application's test", async () => {
    const redis = await connect({ commandTimeout: 60_000 })
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => vi.useRealTimers())
    const reply = redis.blpop('empty', 0)
    vi.advanceTimersByTime(60_000)
    await expect(reply).rejects.toThrow('Command timed out')
  })
})

it('leaves next to nothing of a transaction in the old generation', async () => {
  const redis = await ready(new Redis(optionsFor(cluster)))
  const oldBytes = () =>
    getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space')?.space_used_size ?? 0
  const growths = []
  for (let round = 0; round < 21; round++) {
    const before = oldBytes()
    for (let n = 0; n < 50; n++) await redis.multi().incr('young').expire('young', 60).get('young').exec()
    growths.push((oldBytes() - before) / 50)
  }
  // The lower quartile leaves out the rounds in which V8 compiles or collects.
  expect(growths.sort((a, b) => a - b)[5]).toBeLessThan(40)
})
