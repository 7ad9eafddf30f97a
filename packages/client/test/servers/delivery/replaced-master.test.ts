import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as elapse } from 'node:timers/promises'
import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isPromotion, type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, reached } from '../support.js'
import { ready } from './staged.js'

const SLOW = `local function now() local t = redis.call('TIME') return t[1] * 1000 + t[2] / 1000 end
local from = now() while now() - from < tonumber(ARGV[1]) do end`

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 20_000 })
})
afterAll(() => cluster?.close())

const client = async (more: Options = {}): Promise<Redis> => {
  const redis = new Redis(optionsFor(cluster, more))
  errorsOf(redis)
  await reached(redis, 'ready')
  return redis
}

const outcome = (reply: Promise<unknown>) => reply.then(String, (error) => error.code)
const hundred = <T>(make: (i: number) => T) => Array.from({ length: 100 }, (_, i) => make(i))

it('writes that the old master executes after the promotion are retried or rejected, never acknowledged', async () => {
  await using early = await client()
  await using confirmed = await client({ failover: { promote: 'confirmed' } })
  await using unfenced = await client({ failover: { fence: 'off' } })
  await using retrying = await client({ resend: 'all' })
  await ready(cluster)

  const since = performance.now()
  const slow = outcome(early.eval(SLOW, 0, 450))
  const singles = hundred((i) => outcome(early.rpush('singles', i)))
  const sets = hundred((i) => outcome(early.set(`key:${i}`, i)))
  const read = outcome(early.llen('singles'))
  const transaction = outcome(early.multi().incr('one').incr('two').exec())
  const failover = cluster.failover()
  // The other clients write while the server is certainly inside the script.
  await elapse(20)
  const pipeline = confirmed.pipeline(hundred((i) => ['rpush', 'pipeline', i])).exec()
  const withoutFence = hundred((i) => outcome(unfenced.rpush('unfenced', i)))
  const retried = retrying.multi().incr('retried').exec()

  await Promise.all([slow, failover])
  expect(new Set(await Promise.all(singles))).toEqual(new Set(['UNCERTAIN_WRITE']))
  expect(new Set(await Promise.all(sets))).toEqual(new Set(['OK']))
  expect(await read).toBe('0')
  expect(await transaction).toBe('UNCERTAIN_WRITE')
  expect(await retried).toEqual([[null, 1]])
  const acknowledged = [
    (await pipeline)?.filter(([error]) => !error).length,
    (await Promise.all(withoutFence)).filter((reply) => reply !== 'UNCERTAIN_WRITE').length,
  ]
  await cluster.events.waitFor(isPromotion, { since })
  expect(await early.mget(hundred((i) => `key:${i}`))).toEqual(hundred(String))
  expect(await early.get('retried')).toBe('1')
  expect([await early.llen('pipeline'), await early.llen('unfenced')]).toEqual(acknowledged)
})

it('a process that stalls during a slow script reads the failover before the late replies', async () => {
  await using redis = await client()
  await ready(cluster)
  const { host, port } = cluster.sentinels[0] as LocalNode
  const sentinel = connect({ host, port })
  await once(sentinel, 'connect')
  // The socket that was read last is read first after the stall.
  for (let i = 0; i < 3; i++) await redis.ping()
  const since = performance.now()
  const replies = [redis.eval(SLOW, 0, 450), ...hundred((i) => redis.rpush('stalled', i))].map(outcome)
  await new Promise((resolve) => process.nextTick(resolve))
  sentinel.write('SENTINEL FAILOVER mymaster\r\n')
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 700)
  const acknowledged = (await Promise.all(replies)).slice(1).filter((reply) => reply !== 'UNCERTAIN_WRITE')
  await cluster.events.waitFor(isPromotion, { since })
  sentinel.destroy()
  await ready(cluster)
  expect(await redis.llen('stalled')).toBeGreaterThanOrEqual(acknowledged.length)
})

it('late replies of a switchover are delivered, because the new master has their writes', async () => {
  await using redis = await client()
  await using operator = await client()
  await ready(cluster)
  const moving = operator.switchover()
  const replies: Promise<string>[] = []
  let isOver = false
  void moving.finally(() => {
    isOver = true
  })
  while (!isOver) {
    replies.push(outcome(redis.eval(SLOW, 0, 50).then(() => 0)), outcome(redis.incr('count').then(() => 0)))
    await replies.at(-1)
  }
  await moving
  expect(new Set(await Promise.all(replies))).toEqual(new Set(['0']))
  expect(Number(await redis.get('count'))).toBe(replies.length / 2)
})

it('a paused write is retried although the process stalls while the old master closes the connection', async () => {
  await using redis = await client()
  await ready(cluster)
  const old = cluster.master as LocalNode
  const pid = old.pid as number
  await cluster.command(old, 'CLIENT', 'PAUSE', 20_000, 'WRITE')
  const reply = outcome(redis.incr('paused'))
  // The server is stopped until the stall, so that its end of the connection cannot be read earlier.
  const end = redis.stream.end.bind(redis.stream)
  const stall = () => {
    process.kill(pid, 'SIGCONT')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600)
  }
  redis.stream.end = () => {
    process.kill(pid, 'SIGSTOP')
    return end(() => setImmediate(stall))
  }
  await cluster.failover()
  await reply
  await cluster.command(old, 'CLIENT', 'UNPAUSE')
  expect(await reply).toBe('1')
})

it('a busy process reads the replies that wait for a silent sentinel before it drops the connection', async () => {
  await using own = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 20_000 })
  await using redis = new Redis(optionsFor(own))
  await reached(redis, 'ready')
  const [old, promoted, sentinel] = [own.master, own.replicas[0] as LocalNode, own.sentinels[0] as LocalNode]
  const operator = connect({ host: old.host, port: old.port })
  await once(operator, 'connect')
  await own.command(old, 'CLIENT', 'PAUSE', 20_000, 'WRITE')
  // Replies wait for the sentinels only while a script is in flight.
  const replies = [redis.incr('count'), redis.eval("return redis.call('INCR', KEYS[1])", 1, 'count')].map(outcome)
  const { stream } = redis
  const end = stream.end.bind(stream)
  const stayBusy = () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50)
    if (!stream.destroyed) setImmediate(stayBusy)
  }
  stream.end = () => {
    process.kill(sentinel.pid as number, 'SIGSTOP')
    stream.once('close', () => process.kill(sentinel.pid as number, 'SIGCONT'))
    operator.resume().end(`REPLICAOF ${promoted.host} ${promoted.port}\r\nCLIENT UNPAUSE\r\n`)
    stayBusy()
    return end()
  }
  await own.failover()
  expect(await Promise.all(replies)).toEqual(['1', '2'])
})

it('an exactly-once client does not judge a late reply by the offset of the old master', async () => {
  await using redis = await client({ resend: 'once' })
  await using unfenced = await client({ failover: { fence: 'off' } })
  await ready(cluster)
  const transaction = redis
    .multi()
    .eval(`${SLOW} return 1`, 0, 450)
    .exec()
    .catch(({ code }) => code)
  const failover = cluster.failover()
  // This write follows the script, and takes the old master's offset past that of the new one.
  await elapse(20)
  await Promise.all([outcome(unfenced.incr('ahead')), failover])
  expect(await transaction).toEqual([[null, 1]])
})
