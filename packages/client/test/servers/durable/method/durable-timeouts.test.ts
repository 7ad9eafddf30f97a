import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { LocalNode } from '../../../../../e2e/src/index.js'
import { rejection } from '../../support.js'
import { result, results, Stage } from '../stage.js'

const NOT_REACHED = 'DURABILITY_NOT_REACHED unknown'
const NOT_SENT = 'NOT_ENOUGH_REPLICAS not-executed'

/** No test lasts this long, so a call that ends has not waited for a call with this limit. */
const NEVER_MS = 60_000

let stage: Stage
let paused: readonly LocalNode[] = []
const pause = async (count: number): Promise<void> => {
  paused = stage.cluster.replicas.slice(0, count)
  for (const node of paused) await stage.cluster.pause(node)
}
const resume = async (): Promise<void> => {
  for (const node of paused) await stage.cluster.resume(node)
  paused = []
}

/** The master has executed the write of this key, and the replicas are overdue. */
const overdue = async (redis: Redis, key: string) => {
  await stage.until(`the write of ${key}`, () => stage.ask('EXISTS', key))
  await stage.overdue(redis)
}

beforeAll(async () => {
  stage = await Stage.start(2, { downAfterMs: NEVER_MS })
})
afterEach(async () => {
  await resume()
  await stage.reset()
})
afterAll(() => stage?.close())

describe.each(['sentinels', 'neither sentinels nor ROLE'])('durable() with %s', (mode) => {
  const connect = async (): Promise<Redis> => {
    const { host, port } = stage.cluster.master
    await stage.ask('ACL', 'SETUSER', 'no-role', 'on', '>secret', '~*', '&*', '+@all', '-role')
    const redis =
      mode === 'sentinels'
        ? await stage.client({ resend: undefined })
        : stage.adopt(new Redis({ host, port, username: 'no-role', password: 'secret' }))
    for (const replicas of [1, 2]) await redis.durable({ replicas, timeoutMs: NEVER_MS }).set('warm', 1)
    return redis
  }

  it('ends each call at its own timeout, whichever was issued first', async () => {
    const redis = await connect()
    const incr = (timeoutMs: number) => redis.durable({ replicas: 2, timeoutMs }).incr('n')
    await pause(1)
    const [before, patient] = [result(incr(50)), result(incr(NEVER_MS))]
    expect(await before).toBe(NOT_REACHED)
    await stage.blocked()
    expect(await result(incr(50))).toBe(NOT_REACHED)
    await resume()
    expect(await patient).toBe(2)
  })

  it('confirms a call for one replica while another waits for two', async () => {
    const redis = await connect()
    await pause(1)
    const two = result(redis.durable({ replicas: 2, timeoutMs: NEVER_MS }).incr('n'))
    await stage.blocked()
    expect(await result(redis.durable({ replicas: 1, timeoutMs: 5000 }).incr('n'))).toBe(2)
    await resume()
    expect(await two).toBe(1)
  })
})

it('durable() counts the time behind an earlier call', async () => {
  const redis = await stage.client({ resend: undefined })
  const durable = redis.durable({ replicas: 2, timeoutMs: 1000 })
  await pause(1)
  const first = result(durable.incr('n'))
  await stage.blocked()
  const second = result(durable.incr('n'))
  expect(await first).toBe(NOT_REACHED)
  // A second timeout would still be running after this.
  await sleep(800)
  await resume()
  expect(await second).toBe(NOT_REACHED)
})

it('durable() without sentinels counts the replicas for a call that has shared its rounds', async () => {
  const { host, port } = stage.cluster.master
  const redis = stage.adopt(new Redis({ host, port }))
  await pause(1)
  const patient = result(redis.durable({ replicas: 2, timeoutMs: NEVER_MS }).incr('n'))
  await stage.blocked()
  const error = await rejection(redis.durable({ replicas: 2, timeoutMs: 400 }).incr('n'))
  expect(error).toMatchObject({ asked: 2, reached: 1, reply: 2 })
  await resume()
  expect(await patient).toBe(1)
})

describe('with the option durable', () => {
  const connect = async (more: object = {}): Promise<Redis> => {
    const redis = await stage.client({ resend: undefined, durable: { timeoutMs: NEVER_MS }, ...more })
    await redis.set('warm', 1)
    return redis
  }

  it.each([1, 2])('durable() for %i replicas limits its own call, and withdraws an unsent write', async (replicas) => {
    const redis = await connect()
    redis.defineCommand('mark', { lua: "return redis.call('INCR', KEYS[1])", numberOfKeys: 1 })
    const durable = redis.durable({ replicas, timeoutMs: 100 })
    await pause(2)
    const [patient, sent] = [result(redis.incr('n')), result(durable.incr('n'))]
    expect(await sent).toBe(NOT_REACHED)
    const script = (durable as unknown as { mark(key: string): Promise<number> }).mark('unsent')
    expect(await results([durable.incr('unsent'), script])).toEqual([NOT_SENT, NOT_SENT])
    await resume()
    expect([await patient, await redis.incr('n'), await redis.exists('unsent')]).toEqual([1, 3, 0])
  })

  it('durable() withdraws a write from its second connection too', async () => {
    const redis = await connect()
    const blocked = result(redis.blpop('list', 0))
    await redis.durable({ replicas: 1, timeoutMs: NEVER_MS }).set('warm', 2)
    const durable = redis.durable({ replicas: 1, timeoutMs: 100 })
    await pause(2)
    expect(await result(durable.incr('n'))).toBe(NOT_REACHED)
    expect(await result(durable.incr('unsent'))).toBe(NOT_SENT)
    await resume()
    expect(await redis.durable({ replicas: 1, timeoutMs: NEVER_MS }).exists('unsent')).toBe(0)
    await stage.ask('RPUSH', 'list', 'a')
    await blocked
  })

  it('abortable() ends only its own call of a batch', async () => {
    const redis = await connect()
    const controller = new AbortController()
    const incr = (key: string) => [result(redis.abortable(redis.incr(key), controller.signal)), result(redis.incr(key))]
    await pause(2)
    const sent = incr('sent')
    await overdue(redis, 'sent')
    const unsent = incr('unsent')
    controller.abort()
    await resume()
    expect(await Promise.all([...sent, ...unsent])).toEqual(['ABORTED unknown', 2, 'ABORTED not-executed', 1])
  })

  it.each([
    [{ durable: { timeoutMs: 600 } }, NOT_REACHED, NOT_SENT],
    [{ commandTimeout: 600 }, 'COMMAND_TIMEOUT unknown', 'COMMAND_TIMEOUT not-executed'],
  ])('%j runs for each call from its own start', async (options, ifSent, ifUnsent) => {
    const redis = await connect(options)
    await pause(2)
    const sent = result(redis.incr('sent'))
    await overdue(redis, 'sent')
    const early = result(redis.incr('n'))
    await sleep(500)
    const late = result(redis.incr('n'))
    expect([await sent, await early]).toEqual([ifSent, ifUnsent])
    await resume()
    expect(await late).toBe(1)
  })
})
