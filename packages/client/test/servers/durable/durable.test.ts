import { createRequire } from 'node:module'
import type { PopUncertainEvent, Redis } from '@switchmaster/client'
import { Pipeline } from 'ioredis'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import type { LocalNode } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { holdFailover, ready, valueOn } from '../delivery/staged.js'
import { failOver, next } from '../support.js'
import { reading } from './reading.js'
import { result, results, Stage } from './stage.js'

const { Latency } = createRequire(import.meta.url)('../../../dist/durable/latency.js')

let stage: Stage
beforeEach(async () => {
  stage = await Stage.start(2)
  await ready(stage.cluster)
})
afterEach(() => stage?.close())

const executed = (key: string, value: string) =>
  stage.until('the master to execute the write', async () => (await stage.ask('GET', key)) === value)

it('counts replicas, and tells an executed write from one that it has kept back', async () => {
  const { cluster } = stage
  const all = await stage.client({ durable: { replicas: 'all', timeoutMs: 400 } })
  const majority = await stage.client({ durable: { replicas: 'majority' } })
  expect(await all.incr('n')).toBe(1)
  for (const node of cluster.replicas) expect(await valueOn(cluster, node, 'n')).toBe('1')

  const frozen = cluster.replicas[0] as LocalNode
  await cluster.pause(frozen)
  const first = result(all.incr('n'))
  await executed('n', '2')
  await stage.overdue(all)
  expect(await results([first, all.incr('n'), all.get('n')])).toEqual([
    'DURABILITY_NOT_REACHED unknown',
    'NOT_ENOUGH_REPLICAS not-executed',
    '2',
  ])
  expect(await majority.incr('n')).toBe(3)
  const perCall = (replicas: 'majority' | 'all') => result(majority.durable({ replicas, timeoutMs: 200 }).set('k', 1))
  expect(await perCall('majority')).toBe('OK')
  expect(await perCall('all')).toMatch(/^(DURABILITY_NOT_REACHED unknown|NOT_ENOUGH_REPLICAS not-executed)$/)
  await cluster.resume(frozen)
  await ready(cluster)
  expect(await all.incr('n')).toBe(4)
})

it.each(['unpatched', 'patched'])('answers every command behind a second exec() during lag (%s)', async (exec) => {
  const { cluster } = stage
  // With a patch, ioredis' own class sends the pipeline.
  const patch = exec === 'patched' ? vi.spyOn(Pipeline.prototype, 'exec') : undefined
  onTestFinished(() => patch?.mockRestore())
  const redis = await stage.client({ durable: true })
  await redis.incr('n')
  for (const replica of cluster.replicas) await cluster.pause(replica)
  const first = redis.incr('n')
  await redis.get('other')
  const pipeline = redis.pipeline().get('other')
  const later = [pipeline.exec(), redis.incr('n'), pipeline.exec(), redis.incr('n')]
  await redis.get('other')
  for (const replica of cluster.replicas) await cluster.resume(replica)
  expect(await Promise.all([first, ...later])).toEqual([2, [[null, null]], 3, [[null, null]], 4])
  expect(redis.stats().reconnects).toBe(0)
})

it('holds writes without an offline queue when a demotion ends its WAIT', async () => {
  const { cluster } = stage
  // The usual WAIT is so brief that the demotion could fall between two.
  using _longWait = vi.spyOn(Latency.prototype, 'waitMs').mockReturnValue(5000)
  const redis = await stage.client({ durable: true, enableOfflineQueue: false })
  await redis.incr('n')
  for (const replica of cluster.replicas) await cluster.pause(replica)
  const first = result(redis.incr('n'))
  await stage.blocked()
  // The relay would drop the server's last reply if it passed a request on after the server had closed the connection.
  const requests = stage.relay.delay()
  let replies = ''
  redis.stream.on('data', (data) => {
    replies += data
  })
  const closed = next(redis, 'close')
  await stage.ask('REPLICAOF', '127.0.0.1', 0)
  await stage.until('the WAIT to be interrupted', () => replies.includes('-UNBLOCKED'))
  requests.abandon()
  await closed
  const second = result(redis.incr('n'))
  await stage.ask('REPLICAOF', 'NO', 'ONE')
  for (const replica of cluster.replicas) await cluster.resume(replica)
  expect([await first, await second]).toEqual([2, 3])
})

it('confirms a burst in two groups, and sends both at disconnect()', async () => {
  // A process that has stalled for 25 ms sends nothing in the middle of a burst.
  using _neverStalls = vi.spyOn(reading, 'isRecent', 'get').mockReturnValue(true)
  // Nor does a client of distant replicas, which a busy machine can make these seem.
  using _near = vi.spyOn(Latency.prototype, 'spacingMs', 'get').mockReturnValue(0)
  // The loss sampler's WAIT would count as a round.
  const redis = await stage.client({ durable: true, failover: { reportLoss: false } })
  const burst = () => Array.from({ length: 600 }, () => redis.incr('n'))
  await redis.incr('n')
  // A round of that write can still be outstanding, and no group is confirmed early behind one.
  await redis.ping()
  const before = await stage.calls('wait')
  expect(await Promise.all(burst())).toEqual(Array.from({ length: 600 }, (_, index) => index + 2))
  expect(await stage.calls('wait')).toBeGreaterThanOrEqual(before + 2)
  // The first group's WAIT then blocks, with the second group behind it.
  for (const node of stage.cluster.replicas) await stage.cluster.pause(node)
  expect(await redis.get('n')).toBe('601')
  const unawaited = results(burst())
  redis.disconnect()
  await executed('n', '1201')
  await unawaited
})

it('delivers the real reply of a write that the next master has inherited', async () => {
  const { cluster } = stage
  const redis = await stage.client({ durable: { replicas: 2 } })
  await redis.set('n', 41)
  const [old, frozen, healthy] = [cluster.master, ...cluster.replicas] as [LocalNode, LocalNode, LocalNode]
  await cluster.pause(frozen)
  const answers = results([redis.get('n'), redis.incr('n'), redis.get('n'), redis.incr('n')])
  await stage.until('a replica to have it', async () => (await valueOn(cluster, healthy, 'n')) === '43')
  await cluster.kill(old)
  await cluster.resume(frozen)
  await stage.until('a new master', () => redis.topology.master?.port !== stage.relays.of(old).place.port)
  await cluster.start(old)
  await cluster.waitHealthy({ hurry: true })
  expect([await answers, await redis.get('n')]).toEqual([['41', 42, '42', 43], '43'])
})

it('rejects the cursor of a first SCAN page that the next master has inherited', async () => {
  const { cluster } = stage
  const redis = await stage.client()
  await redis.mset(Array.from({ length: 200 }, (_, i) => [`k${i}`, '']).flat())
  const meanwhile = async () => {
    for (const node of cluster.replicas)
      await stage.until('the replica', async () => (await valueOn(cluster, node, 'k0')) === 'new')
    await Promise.all([next(redis.topology, 'switched'), cluster.failover()])
  }
  const issue = () => Promise.all([redis.scan(0, 'COUNT', 5), redis.set('k0', 'new')])
  const [[cursor]] = await stage.loseReplies(issue, { meanwhile })
  await expect(redis.scan(cursor)).rejects.toMatchObject({ code: 'CURSOR_INVALID' })
})

it('executes a write again that no replica had, and acknowledges it only then', async () => {
  const { cluster } = stage
  const redis = await stage.client({ durable: { replicas: 1 } })
  await redis.set('n', 41)
  await ready(cluster)
  await stage.ask('ACL', 'SETUSER', 'default', '-psync', '-sync')
  await stage.ask('CLIENT', 'KILL', 'TYPE', 'replica')
  const answer = result(redis.incr('n'))
  await executed('n', '42')
  await cluster.kill(cluster.master)
  expect([await answer, await redis.get('n'), redis.stats().lost.atMost]).toEqual([42, '42', 0])
})

it.each([{}, ...atNight({ durable: { replicas: 1 } })])(
  'a failover and a switchover are invisible with %j',
  async (options) => {
    const { cluster } = stage
    const redis = await stage.client({ ...options, natMap: undefined })
    let isRunning = true
    const writers = Array.from({ length: 8 }, async (_, writer) => {
      for (let expected = 1; isRunning; expected++) {
        const replies = await Promise.all([redis.get(`n${writer}`), redis.incr(`n${writer}`)])
        expect([Number(replies[0]), replies[1]]).toEqual([expected - 1, expected])
      }
    })
    const changes = (async () => {
      await failOver(cluster, redis)
      await cluster.waitHealthy({ hurry: true })
      await redis.switchover()
      await redis.incr('after')
    })().finally(() => {
      isRunning = false
    })
    await Promise.all([...writers, changes])
  },
)

it("'all' asks for no more replicas than there are after a switchover", async () => {
  const redis = await stage.client({ durable: { replicas: 'all', timeoutMs: 5000 }, natMap: undefined })
  await redis.switchover()
  await stage.cluster.waitHealthy({ hurry: true })
  expect(await result(redis.incr('n'))).toBe(1)
})

it('delivers the element of a pop that was served just before the writes were paused', async () => {
  const redis = await stage.client({ durable: { replicas: 1 }, natMap: undefined })
  const operator = await stage.client({ resend: 'safe', natMap: undefined })
  const popped = result(redis.blpop('list', 0))
  await stage.until('the pop to block', async () =>
    /blocked_clients:1/.test(String(await stage.ask('INFO', 'clients'))),
  )
  await operator.pipeline().rpush('list', 'a').call('client', 'pause', 10_000, 'write').exec()
  await ready(stage.cluster)
  await stage.cluster.failover()
  expect(await popped).toEqual(['list', 'a'])
})

it('keeps a write that is in doubt through a failover that outlasts fenceTimeoutMs', async () => {
  const { cluster } = stage
  const redis = await stage.client({ failover: { fenceTimeoutMs: 100 }, db: 1 })
  await redis.set('n', 1)
  const delay = stage.relay.delay()
  const answer = result(redis.incr('n'))
  await stage.until('the write to be sent', () => delay.held().includes('eval'))
  const nodeAt = (port: number) => cluster.nodes.find((node) => stage.relays.of(node).place.port === port)
  const meanwhile = async () => {
    const reconnected = next(redis, 'ready')
    delay.abandon()
    await reconnected
    expect(await result(redis.incr('later'))).toBe('FENCE_TIMEOUT not-executed')
  }
  await holdFailover(cluster, redis, meanwhile, nodeAt)
  expect(await answer).toBe(2)
})

it('reaches its time limit although its connection is cut more often than that', async () => {
  const redis = await stage.client({ durable: { timeoutMs: 1000 } })
  await redis.incr('n')
  for (const replica of stage.cluster.replicas) await stage.cluster.pause(replica)
  using _cuts = setInterval(() => stage.relay.cut(), 500)
  expect(await result(redis.incr('n'))).toMatch(/ unknown$/)
})

it.each([
  ['blpop', 'jobs', 0],
  ['blpop', 'other', 'jobs', 0],
  ['lpop', 'jobs'],
  ['blmove', 'jobs', 'to', 'left', 'left', 0],
])('gives a worker that disconnects the job that its %s has taken', async (name, ...args) => {
  await stage.ask('RPUSH', 'jobs', 'first', 'second')
  // A relay would close both directions at once.
  const redis = await stage.client({ durable: true, natMap: undefined })
  await redis.call(name, ...args)
  const last = result(redis.call(name, ...args))
  redis.disconnect()
  expect([await last].flat().at(-1)).toBe('second')
})

it('gives a worker that closes during a pause the job that has just arrived', async () => {
  const [worker, admin] = [await stage.client({ durable: true }), await stage.client({ resend: 'none' })]
  const pop = result(worker.blpop('jobs', 0))
  await stage.blocked()
  await admin.pipeline().rpush('jobs', 'job').call('client', 'pause', 5000, 'write').exec()
  await worker.close({ drainMs: 300 })
  await stage.ask('CLIENT', 'UNPAUSE')
  expect(await pop).toEqual(['jobs', 'job'])
})

/** A pop has been answered, and its reply waits for replicas that are frozen. */
const takeUnconfirmed = async (worker: Redis) => {
  await worker.rpush('jobs', 'job')
  for (const replica of stage.cluster.replicas) await stage.cluster.pause(replica)
  const answer = result(worker.blpop('jobs', 0))
  await stage.until('the pop', async () => (await stage.ask('LLEN', 'jobs')) === 0)
  // At most two rounds are outstanding, so the client has read the reply before it sends a third.
  const waits = await stage.calls('wait')
  await stage.until('further rounds', async () => (await stage.calls('wait')) > waits + 2)
  return { answer }
}

it('gives a worker that disconnects between two connections the job that it has taken', async () => {
  const worker = await stage.client({ durable: true, retryStrategy: () => 60_000 })
  const { answer } = await takeUnconfirmed(worker)
  worker.once('reconnecting', () => worker.disconnect())
  stage.relay.cut()
  expect(await answer).toEqual(['jobs', 'job'])
})

it('reports the job of a pop that has timed out, if its connection ends before a replica confirms it', async () => {
  const worker = await stage.client({ durable: true, commandTimeout: 2000 })
  const { answer } = await takeUnconfirmed(worker)
  expect(await answer).toBe('COMMAND_TIMEOUT unknown')
  const event = next<PopUncertainEvent>(worker, 'pop-uncertain')
  stage.relay.cut()
  expect((await event)?.reply).toEqual(['jobs', 'job'])
})
