import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, reached, rejection } from '../support.js'
import { PATIENT, ready } from './staged.js'

const INCR = "return redis.call('incrby', KEYS[1], ARGV[1])"

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 20_000 })
  await ready(cluster)
})
afterAll(() => cluster?.close())

const client = async (more: Options = {}): Promise<Redis> => {
  const scripts = { credit: { numberOfKeys: 1, lua: INCR } }
  const redis = new Redis(optionsFor(cluster, { failover: PATIENT, scripts, ...more }))
  errorsOf(redis)
  await reached(redis, 'ready')
  return redis
}

const configure = (name: string, value: string | number) =>
  cluster.command(cluster.master, 'CONFIG', 'SET', name, value)

const refused = (redis: Redis) =>
  until(() => redis.stats().refused || undefined, { timeoutMs: 5000, what: 'a refusal' })

it.each([
  'READONLY this account is frozen',
  "READONLY You can't write against a read only replica.",
  'NOREPLICAS Not enough good replicas to write.',
  'LOADING Redis is loading the dataset in memory',
])('a script that writes and then returns "%s" runs once', async (text) => {
  await using redis = await client()
  const lua = "redis.call('incr', KEYS[1]) return redis.error_reply(ARGV[1])"
  const [error, results] = await Promise.all([
    rejection(redis.eval(lua, 1, text, text)),
    redis.multi().eval(lua, 1, text, text).exec(),
  ])
  expect(error).toMatchObject({ message: text })
  expect(error).not.toHaveProperty('outcome')
  expect(results).toMatchObject([[{ message: text }]])
  expect(await redis.get(text)).toBe('2')
})

it('a script waits for the replicas without being started again', async () => {
  await using redis = await client()
  await configure('min-replicas-to-write', 2)
  const result = redis.eval(INCR, 1, 'waited', 1)
  await refused(redis)
  await using other = await client()
  await until(
    async () => /cmdstat_eval:.*rejected_calls=([3-9]|\d\d)/.test(await other.info('commandstats')) || undefined,
    {
      timeoutMs: 5000,
      what: 'three checks of the node',
    },
  )
  await configure('min-replicas-to-write', 0)
  expect(await result).toBe(1)
  expect(redis.stats().refused).toBe(1)
})

it('a SELECT that is written during the handshake survives the loss of that connection', async () => {
  await using redis = new Redis(optionsFor(cluster, { failover: PATIENT }))
  errorsOf(redis)
  const selected = await new Promise((resolve) =>
    redis.once('connect', () =>
      queueMicrotask(() => {
        resolve(redis.select(3))
        redis.stream.destroy()
      }),
    ),
  )
  expect(selected).toBe('OK')
  expect(await redis.client('INFO')).toContain(' db=3 ')
})

it('a refused transaction brings along a script that it was the first to use', async () => {
  await using redis = await client()
  await configure('min-replicas-to-write', 2)
  const result = redis
    .multi([
      ['decrby', 'debit', '5'],
      ['credit', 'credit', '5'],
    ])
    .exec()
  await refused(redis)
  await cluster.command(cluster.master, 'SCRIPT', 'FLUSH')
  await configure('min-replicas-to-write', 0)
  expect(await result).toEqual([
    [null, -5],
    [null, 5],
  ])
})

it('a read that makes the server hang up is rejected, and the next one gets its reply', async () => {
  await using redis = await client({ maxRetriesPerRequest: 2 })
  await redis.mset('big', 'x'.repeat(4_000_000), 'small', 1)
  await configure('client-output-buffer-limit', 'normal 1mb 1mb 10')
  const [error, small] = await Promise.all([rejection(redis.get('big')), redis.get('small')])
  await configure('client-output-buffer-limit', 'normal 0 0 0')
  expect(error).toMatchObject({ code: 'REPLY_LOST', message: expect.stringContaining('client-output-buffer-limit') })
  expect(small).toBe('1')
})

it('commands that disconnect() cuts off have true outcomes', async () => {
  const redis = await client()
  const sent = [redis.blpop('nothing', 0), redis.incr('behind')].map((reply) => rejection(reply))
  await until(
    async () => /cmd=blpop/.test(String(await cluster.command(cluster.master, 'CLIENT', 'LIST'))) || undefined,
    {
      timeoutMs: 5000,
      what: 'the client to block',
    },
  )
  redis.disconnect()
  const errors = await Promise.all([...sent, rejection(redis.incr('late'))])
  expect(errors).toMatchObject(
    ['unknown', 'unknown', 'not-executed'].map((outcome) => ({ message: 'Connection is closed.', outcome })),
  )
})

it('commands that a switchover has paused give the replies of a master that stays', async () => {
  await ready(cluster)
  const clients = await Promise.all(Array.from({ length: 7 }, () => client({ resend: 'none' })))
  const [torn, scripts, ordered, reader, publisher, subscriber, quitting] = clients as [
    Redis,
    Redis,
    Redis,
    Redis,
    Redis,
    Redis,
    Redis,
  ]
  const messages: string[] = []
  subscriber.on('message', (_, message) => messages.push(message))
  await subscriber.subscribe('news')
  await torn.pipeline([['credit', 'to', '0']]).exec()
  const entry = reader.xread('BLOCK', 0, 'STREAMS', 'log', '$')
  let replies: Promise<unknown[]> | undefined
  const issue = () =>
    Promise.all([
      torn
        .multi([
          ['decrby', 'from', '10'],
          ['credit', 'to', '10'],
        ])
        .exec(),
      scripts.multi().eval(INCR, 1, 'in-multi', 1).exec(),
      ordered.set('key', 'new'),
      ordered.get('key'),
      ordered.xadd('log', '1-1', 'field', 'value'),
      publisher.publish('news', 'once'),
      quitting.incr('last'),
      quitting.quit(),
    ])
  await torn.switchover({
    onProgress: ({ type }) => {
      if (type === 'paused') replies = issue()
    },
  })
  expect(await replies).toEqual([
    [
      [null, -10],
      [null, 10],
    ],
    [[null, 1]],
    'OK',
    'new',
    '1-1',
    1,
    1,
    'OK',
  ])
  expect(await entry).toEqual([['log', [['1-1', ['field', 'value']]]]])
  await subscriber.ping()
  expect(messages).toEqual(['once'])
  await Promise.all(clients.map((redis) => redis.close()))
})
