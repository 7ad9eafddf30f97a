import { createHash } from 'node:crypto'
import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { PATIENT } from '../delivery/staged.js'
import { deadPort, errorsOf, optionsFor, within } from '../support.js'

const PUBLISH = "redis.call('publish', 'news', ARGV[1])"
const WRITE = "redis.call('incr', KEYS[1])"

let cluster: LocalCluster
let subscriber: Redis
let isRedis7: boolean
const messages: string[] = []
const ask = (name: string, ...args: Array<string | number>) => cluster.command(cluster.master, name, ...args)

beforeAll(async () => {
  cluster = await startLocal({ replicas: 0, sentinels: 1, downAfterMs: 60_000 })
  isRedis7 = !/redis_version:6/.test(`${await ask('INFO', 'server')}`)
  subscriber = new Redis({ host: cluster.master.host, port: cluster.master.port })
  subscriber.on('message', (_channel, message) => messages.push(message))
  await subscriber.subscribe('news')
})
afterAll(async () => {
  subscriber?.disconnect()
  await cluster?.close()
})

const REFUSALS = {
  NOREPLICAS: {
    begin: () => ask('CONFIG', 'SET', 'min-replicas-to-write', 1),
    end: () => ask('CONFIG', 'SET', 'min-replicas-to-write', 0),
  },
  READONLY: {
    begin: async () => ask('REPLICAOF', '127.0.0.1', await deadPort()),
    end: () => ask('REPLICAOF', 'NO', 'ONE'),
  },
}

// Each server words a script's refusal in its own way, and checks a script's flags at another moment.
describe.each(['NOREPLICAS', 'READONLY'] as const)('a script that meets %s', (refusal) => {
  beforeEach(({ skip }) => skip(!isRedis7 && refusal === 'NOREPLICAS', 'Redis 6.2 lets scripts write without replicas'))

  const describeError = (error: Error & { code?: string; outcome?: string }) =>
    `${error.code ?? (error.message.includes(refusal) ? 'refused' : error.message)} ${error.outcome}`

  /** Runs `call` while the node refuses writes. Resolves with its result, the messages sent, and the counter. */
  const refused = async (call: (redis: Redis) => Promise<unknown>, mayEnd = () => true) => {
    await using redis = new Redis(optionsFor(cluster, { failover: PATIENT, retryStrategy: () => 10 }))
    errorsOf(redis)
    await redis.del('n')
    messages.length = 0
    await REFUSALS[refusal].begin()
    let isSettled = false
    const result = call(redis)
      .catch(describeError)
      .finally(() => {
        isSettled = true
      })
    const hasLeft = () => refusal === 'NOREPLICAS' || isSettled || redis.status !== 'ready'
    const isRefused = () => (redis.stats().refused > 0 && hasLeft() && mayEnd()) || undefined
    try {
      await until(isRefused, { timeoutMs: 5000, what: 'the refusal', everyMs: 2 })
      // PING is sent only once the client has decided on the refused commands.
      if (refusal === 'NOREPLICAS') await within(5000, 'a PING', redis.ping())
    } finally {
      await REFUSALS[refusal].end()
    }
    const outcome = await within(5000, 'the result', result)
    await subscriber.ping()
    return [outcome, messages.length, await ask('GET', 'n')]
  }
  const script = (source: string) => refused((redis) => redis.eval(source, 1, 'n', 'hello'))

  it('is not repeated if it has published', async () => {
    expect(await script(`${PUBLISH} return ${WRITE}`)).toEqual(['refused unknown', 1, null])
    expect(await script(`${PUBLISH}\nreturn redis.pcall('incr', KEYS[1])`)).toEqual(['refused unknown', 1, null])
  })

  it('is not repeated if its source is unknown', async () => {
    const source = `${PUBLISH} return ${WRITE} -- foreign ${refusal}`
    await ask('SCRIPT', 'LOAD', source)
    const sha = createHash('sha1').update(source).digest('hex')
    expect(await refused((redis) => redis.evalsha(sha, 1, 'n', 'hello'))).toEqual(['refused unknown', 1, null])
  })

  it('is retried if it cannot have published', async () => {
    expect(await script(`return ${WRITE}`)).toEqual([1, 0, '1'])
    expect(await script(`local n = ${WRITE} ${PUBLISH} return n`)).toEqual([1, 1, '1'])
  })

  it('is retried if the server has checked its flags first', async ({ skip }) => {
    skip(!isRedis7, 'scripts have flags since Redis 7.0')
    const body = `${PUBLISH} return ${WRITE}`
    expect(await script(`#!lua\n${body}`)).toEqual([1, 1, '1'])
    await ask(
      'FUNCTION',
      'LOAD',
      'REPLACE',
      `#!lua name=l\nredis.register_function('f', function(KEYS, ARGV) ${body} end)`,
    )
    expect(await refused((redis) => redis.fcall('f', 1, 'n', 'hello'))).toEqual([1, 1, '1'])
  })

  it('does not repeat the messages of its transaction', async () => {
    const failed = [expect.objectContaining({ message: expect.stringContaining(refusal) })]
    const inScript = await refused((redis) => redis.multi().eval(`${PUBLISH} return ${WRITE}`, 1, 'n', 'hello').exec())
    expect(inScript).toMatchObject([[expect.arrayContaining(failed)], 1, null])
    const beside = await refused((redis) => redis.multi().publish('news', 'hello').eval(WRITE, 1, 'n').exec())
    expect(beside).toMatchObject([[[null, 1], expect.arrayContaining(failed)], 1, null])
  })

  it('is not repeated if it has published behind a refused write', async () => {
    let reply: unknown
    const both = async (redis: Redis) => {
      const write = redis.incr('n')
      reply = await redis.eval(`return ${PUBLISH}`, 1, 'other', 'hello').catch(describeError)
      return write
    }
    expect(await refused(both, () => reply !== undefined)).toEqual([1, 1, '1'])
    expect(reply).toBe(refusal === 'READONLY' ? 'UNCERTAIN_WRITE unknown' : 1)
  })
})

it('a script behind a write that lacks replicas runs at most once, also where the server lets it write', async () => {
  await using redis = new Redis(optionsFor(cluster, { failover: { fenceTimeoutMs: 300 } }))
  await redis.del('ran')
  await REFUSALS.NOREPLICAS.begin()
  const [, script] = await Promise.allSettled([redis.incr('refused'), redis.eval(WRITE, 1, 'ran')])
  await REFUSALS.NOREPLICAS.end()
  expect(await redis.get('ran')).toBe(script.status === 'fulfilled' ? '1' : null)
})
