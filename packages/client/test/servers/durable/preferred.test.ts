import { type Options, Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { connectionsOf, next, optionsFor, rejection, within } from '../support.js'
import { DEFAULT_MODE, piped, result, Stage, UNKNOWN } from './stage.js'

const FULL = { level: 'durable', reason: null }

const levelsOf = (redis: Redis): string[] => {
  const levels: string[] = []
  redis.on('protection-changed', ({ level, reason }) => levels.push(`${level} ${reason}`))
  return levels
}

describe('with two replicas', () => {
  let stage: Stage
  beforeAll(async () => {
    stage = await Stage.start(2, { downAfterMs: 30_000, network: 'proxied' })
  })
  afterEach(async () => {
    await stage.cluster.heal()
    for (const sentinel of stage.cluster.sentinels)
      if (sentinel.state === 'paused') await stage.cluster.resume(sentinel)
    await stage.reset()
  })
  afterAll(() => stage?.close())

  const client = (more: Options = {}) => stage.client({ ...DEFAULT_MODE, natMap: undefined, ...more })
  const freeze = (nodes = stage.cluster.replicas) => Promise.all(nodes.map((node) => stage.cluster.pause(node)))
  const thaw = () => Promise.all(stage.cluster.replicas.map((node) => stage.cluster.resume(node)))

  it('asks neither the master nor the sentinels anything more while the replicas confirm', async () => {
    const redis = await client({ failover: { reportLoss: false } })
    const levels = levelsOf(redis)
    const before = await stage.calls('info')
    for (let i = 0; i < 300; i++) await redis.incr('n')
    // The sentinels and the client's sampler call INFO too.
    expect((await stage.calls('info')) - before).toBeLessThan(30)
    expect([levels, redis.stats().protection]).toEqual([[], FULL])
  })

  it('one replica is enough', async () => {
    const redis = await client()
    const levels = levelsOf(redis)
    await freeze(stage.cluster.replicas.slice(1))
    expect([await redis.incr('n'), levels]).toEqual([1, []])
  })

  it('reports silent replicas before it goes on, stalls once, and waits again when they are back', async () => {
    const redis = await client()
    const levels = levelsOf(redis)
    await freeze()
    expect(await redis.incr('n').then(() => [...levels])).toEqual(['once replicas-silent'])
    const waits = await stage.calls('wait')
    for (let i = 0; i < 200; i++) await redis.incr('n')
    // The write lease prompts the replicas on a connection of its own.
    expect((await stage.calls('wait')) - waits).toBeLessThan(50)
    const restored = next(redis, 'protection-changed', 10_000)
    await thaw()
    await restored
    expect([levels, redis.stats().protection]).toEqual([['once replicas-silent', 'durable null'], FULL])
    await redis.incr('n')
    const copies = await Promise.all(stage.cluster.replicas.map((node) => stage.cluster.command(node, 'GET', 'n')))
    expect(copies).toContain('202')
  })

  it('a user without INFO and ROLE does the same, also with distant replicas', async () => {
    await stage.cluster.delay(stage.cluster.master, stage.cluster.replicas, 120)
    const redis = await stage.clientWithout(['-@dangerous'], { ...DEFAULT_MODE, natMap: undefined })
    const levels = levelsOf(redis)
    await freeze()
    expect(await redis.incr('n')).toBe(1)
    await thaw()
    await stage.until('the full level', () => redis.incr('n').then(() => levels.length > 1))
    expect(levels).toEqual(['once replicas-silent', 'durable null'])
  })

  const isStillWaiting = async (write: Promise<unknown>): Promise<boolean> =>
    within(4000, 'the write', write).then(
      () => false,
      () => true,
    )

  it.each<[string, () => Promise<unknown>]>([
    ['if the master has min-replicas-to-write', () => stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 1)],
    ['while only one sentinel answers', () => freeze(stage.cluster.sentinels.slice(1))],
    [
      'while only one sentinel hears from the master',
      () => stage.cluster.isolate(stage.cluster.master, { from: stage.cluster.sentinels.slice(1) }),
    ],
  ])('keeps waiting for silent replicas %s', async (_, prepare) => {
    const redis = await client()
    const levels = levelsOf(redis)
    await prepare()
    await freeze()
    const write = redis.incr('n')
    expect(await isStillWaiting(write)).toBe(true)
    await thaw()
    expect([await write, levels]).toEqual([1, []])
  })

  it('does not acknowledge a write at disconnect() while a failover is possible', async () => {
    const redis = await client({ disconnectTimeout: 6000 })
    const levels = levelsOf(redis)
    await freeze([...stage.cluster.replicas, ...stage.cluster.sentinels.slice(1)])
    const write = result(redis.incr('n'))
    // By then, the last word of the sentinels is too old.
    await stage.until('a long wait', () => Number(redis.stats().waiting?.durationMs) > 2500)
    redis.disconnect()
    expect([await write, levels]).toEqual(['Connection unknown', []])
  })

  it('waits for replicas that are slow to receive a large value', async () => {
    const redis = await client()
    const levels = levelsOf(redis)
    await stage.cluster.throttle(stage.cluster.master, stage.cluster.replicas, 1_500_000)
    expect([await redis.set('k', Buffer.alloc(6_000_000)), levels]).toEqual(['OK', []])
  })

  it('does not reject a burst beyond the limit on held commands during its one stall', async () => {
    const redis = await client({ failover: { maxHeldCommands: 10 } })
    await freeze()
    const first = redis.incr('n')
    await stage.overdue(redis)
    expect(await piped(redis.pipeline(Array(100).fill(['incr', 'n'])))).toHaveLength(100)
    expect([await first, await redis.get('n')]).toEqual([1, '101'])
  })

  describe('the method durable()', () => {
    const connections = async () =>
      (await connectionsOf(stage.cluster, stage.cluster.master)).filter(({ name }) => name === 'mine').length

    it.each<Options>([DEFAULT_MODE, { durable: true }])(
      'opens no connection if the client waits anyway: %j',
      async (mode) => {
        const redis = await client({ ...mode, connectionName: 'mine' })
        expect(await redis.durable({ replicas: 1, timeoutMs: 5000 }).incr('n')).toBe(1)
        expect(await connections()).toBe(1)
        expect(await redis.durable({ replicas: 2, timeoutMs: 5000 }).incr('n')).toBe(2)
        expect(await connections()).toBe(2)
      },
    )

    it('never goes on without a replica', async () => {
      const redis = await client()
      await freeze()
      const incr = (timeoutMs: number) => rejection(redis.durable({ replicas: 1, timeoutMs }).incr('n'), 10_000)
      const missed = { code: 'DURABILITY_NOT_REACHED', reached: 0 }
      expect(await incr(300)).toMatchObject({ ...missed, reply: 1 })
      expect(await incr(2500)).toMatchObject({ ...missed, reply: 2 })
      expect(redis.stats().protection.reason).toBe('replicas-silent')
      expect(await incr(300)).toMatchObject({ ...missed, reply: 3 })
    })
  })

  describe('a rule of one call keeps its meaning', () => {
    it("'none' is not sent again", async () => {
      const redis = await stage.client(DEFAULT_MODE)
      const issue = () => result(redis.with({ resend: 'none' }).incr('n'))
      expect(await stage.delayRequests(issue)).toBe(UNKNOWN)
    })

    it("'all' is sent again if the marker cannot tell", async () => {
      const redis = await stage.client(DEFAULT_MODE)
      const issue = () => result(redis.with({ resend: 'all' }).incr('n'))
      expect(await stage.loseReplies(issue)).toBe(1)
      expect(await stage.loseReplies(issue, { meanwhile: () => stage.ask('FLUSHALL') })).toBe(1)
    })
  })
})

it('goes on at once without a replica, and waits as soon as there is one', async () => {
  const stage = await Stage.start(1, { downAfterMs: 1000 })
  try {
    const [replica] = stage.cluster.replicas
    const redis = await stage.newClient({ ...DEFAULT_MODE, natMap: undefined })
    const levels = levelsOf(redis)
    await stage.cluster.kill(replica)
    await stage.until('the replica to be down', () =>
      redis.topology.replicas.every(({ record }) => record['s-down-time']),
    )
    expect([await redis.get('n'), levels]).toEqual([null, []])
    expect([await redis.incr('n'), levels]).toEqual([1, ['once no-replica']])
    expect(await rejection(redis.durable({ replicas: 1, timeoutMs: 1000 }).incr('n'))).toMatchObject({
      code: 'NOT_ENOUGH_REPLICAS',
    })
    const restored = next(redis, 'protection-changed', 30_000)
    await stage.cluster.start(replica)
    expect(await restored).toMatchObject({ ...FULL, previous: { level: 'once', reason: 'no-replica' } })
    expect([await redis.incr('n'), await stage.cluster.command(replica, 'GET', 'n')]).toEqual([2, '2'])
  } finally {
    await stage.close()
  }
})

it('a replica that cannot be promoted does not count as protection, however well it confirms', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, config: { 'replica-priority': '0' } })
  await using redis = new Redis(optionsFor(cluster, DEFAULT_MODE))
  const levels = levelsOf(redis)
  await expect.poll(() => redis.topology.replicas[0]?.priority, { timeout: 20_000 }).toBe(0)
  for (const end = performance.now() + 4000; performance.now() < end;) await redis.incr('n')
  expect(levels).toEqual(['once no-replica'])
})
