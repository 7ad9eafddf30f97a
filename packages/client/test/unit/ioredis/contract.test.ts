import { Socket } from 'node:net'
import { AbstractConnector, Redis as IORedis } from 'ioredis'
import { describe, expect, it } from 'vitest'
import { at, connect, type Options } from './plain.js'
import { SilentServer } from './silent-server.js'

/** What the client relies on beyond fields and types. Where an upgrade breaks one of these, `delivery` has to be looked at. */
describe('the installed ioredis', () => {
  it('sorts its queues after `close`, and sends them in one turn after `ready`: what was in flight first', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server)
    const lengths = () => [inside.commandQueue, inside.prevCommandQueue, inside.offlineQueue].map((q) => q?.length ?? 0)
    const seen: Record<string, number[]> = {}
    server.isSilent = true
    const first = redis.set('a', '1')
    let second: Promise<unknown> | undefined
    at(inside, 'close', () => {
      seen.close ??= lengths()
      second ??= redis.set('b', '1')
    })
    at(inside, 'ready', () => {
      seen.ready = lengths()
      process.nextTick(() => {
        seen.after = lengths()
      })
    })
    while (server.received.length === 0) await new Promise(setImmediate)
    server.isSilent = false
    server.hangUp()
    await first
    await second
    expect(seen).toEqual({ close: [1, 0, 0], ready: [0, 1, 1], after: [2, 0, 0] })
    expect(server.received).toEqual(['set a 1', 'set a 1', 'set b 1'])
    redis.disconnect()
  })

  it('asks `retryStrategy` after `close`, and sets its timer after `reconnecting`', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server, { retryStrategy: () => expect.unreachable() })
    const timers: boolean[] = []
    at(inside, 'close', () => {
      redis.options.retryStrategy = () => 60_000
    })
    const planned = new Promise<void>((resolve) => {
      at(inside, 'reconnecting', () => {
        timers.push(inside.reconnectTimeout !== null)
        process.nextTick(() => {
          timers.push(inside.reconnectTimeout !== null)
          resolve()
        })
      })
    })
    server.hangUp()
    await planned
    expect(timers).toEqual([false, true])
    redis.disconnect()
  })

  it('subscribes again in the turn in which it is ready', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server)
    await redis.subscribe('news')
    const sent = new Promise((resolve) => {
      at(inside, 'ready', () => process.nextTick(() => resolve(inside.commandQueue.peekFront()?.command.name)))
    })
    server.hangUp()
    expect(await sent).toBe('subscribe')
    while (inside.commandQueue.length > 0) await new Promise(setImmediate)
    redis.disconnect()
  })

  it('writes once for each command and each pipeline, and takes answers off its queue by `shift`', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server)
    const calls = { write: 0, shift: 0 }
    const count = (target: object, name: keyof typeof calls) => {
      const original = Reflect.get(target, name) as (...args: unknown[]) => unknown
      const counting = (...args: unknown[]) => {
        calls[name]++
        return original.apply(target, args)
      }
      Object.assign(target, { [name]: counting })
    }
    count(redis.stream, 'write')
    count(inside.commandQueue, 'shift')
    await Promise.all([redis.set('a', '1'), redis.get('a'), redis.pipeline().set('a', '2').get('a').del('a').exec()])
    expect(calls).toEqual({ write: 3, shift: 5 })
    redis.disconnect()
  })

  it.each([
    ['a destroyed socket for an attempt that failed', () => Promise.resolve(new Socket().destroy()), 'reconnecting'],
    ['a rejection for the end', () => Promise.reject(new Error('no')), 'end'],
  ] as const)('takes %s', async (_, result, status) => {
    class Connector extends AbstractConnector {
      connect = result as () => Promise<Socket>
    }
    const options = { lazyConnect: true, retryStrategy: () => 60_000, Connector } as unknown as Options
    const redis = new IORedis(options)
    redis.on('error', () => {})
    const reached = new Promise((resolve) => redis.once(status, resolve))
    redis.connect().catch(() => {})
    await reached
    expect(redis.status).toBe(status)
    redis.disconnect()
  })
})
