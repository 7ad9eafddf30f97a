import { setTimeout as elapse } from 'node:timers/promises'
import { type Options, Redis } from '@switchmaster/client'
import { expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { clientHere } from '../../../../e2e/src/clients/client-here.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { codeOf, errorsOf, optionsFor, told } from '../support.js'

const open = (options: Options, Client = Redis) => {
  const redis = new Client(options)
  errorsOf(redis)
  return redis
}

const freeze = async (cluster: LocalCluster, nodes: readonly LocalNode[]) => {
  for (const node of nodes) await cluster.pause(node)
  return async () => {
    for (const node of nodes) await cluster.resume(node)
  }
}

/** Writes until the lease has expired, and leaves the write that is held. */
const writeUntilHeld = async (redis: Redis) => {
  let isHeld = false
  const expired = told(redis, 'lease-expired').then(() => {
    isHeld = true
  })
  for (;;) {
    const write = redis.incr('n').catch(codeOf)
    await Promise.race([write, expired])
    if (isHeld) return { write }
    await elapse(5)
  }
}

it.each([
  ['a replica and a sentinel', { sentinels: 3 }, 1],
  ...atNight(['a replica and two of five sentinels', { sentinels: 5 }, 2]),
] as const)('a client that is cut off with the master, %s loses one lease of writes', async (_, layout, minority) => {
  await using cluster = await startLocal({ ...layout, downAfterMs: 1000, failoverTimeoutMs: 2000, network: 'proxied' })
  const place = await cluster.place('A')
  // The election needs every sentinel of the majority, so a split vote can take several attempts.
  const options = optionsFor(cluster, { failover: { leaseTimeoutMs: 120_000 } })
  await using redis = place.run(() => open(options, clientHere().Redis))
  const acknowledged = new Map<string, number>()
  let isRunning = true
  const writing = place.run(async () => {
    for (let id = 0; isRunning; id++, await elapse(5)) {
      await redis.sadd('ids', id)
      acknowledged.set(String(id), performance.now())
    }
  })
  await until(() => (acknowledged.size > 20 && redis.stats().sentinelsHeard === layout.sentinels) || undefined, {
    timeoutMs: 10_000,
    what: 'writes',
  })
  const [old, far] = [cluster.master, cluster.sentinels.at(-1) as LocalNode]
  const majorityLost = told(redis, 'quorum-lost')
  await cluster.isolate([old, place, ...cluster.replicas.slice(0, 1), ...cluster.sentinels.slice(0, minority)])
  const cutAt = performance.now()
  // By then the client hears only sentinels that hold the other replica down.
  await majorityLost
  await until(
    async () => {
      const [, port] = (await cluster.command(
        far,
        'SENTINEL',
        'GET-MASTER-ADDR-BY-NAME',
        cluster.masterName,
      )) as string[]
      return Number(port) !== old.port || undefined
    },
    { timeoutMs: 45_000, what: 'a promotion' },
  )
  expect(redis.stats().lease.state).toBe('expired')
  await cluster.heal()
  isRunning = false
  await writing

  const present = new Set(await redis.smembers('ids'))
  const lost = [...acknowledged].filter(([id]) => !present.has(id))
  // A write takes at least 5 ms, so a count bounds the time without depending on the machine's speed.
  expect(lost.filter(([, at]) => at > cutAt).length).toBeLessThanOrEqual(300 / 5)
  expect(present).toContain(String(acknowledged.size - 1))
})

it('writes are held only without both witnesses, and the lease rejects none', async () => {
  await using cluster = await startLocal({ downAfterMs: 20_000 })
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await using redis = open(optionsFor(cluster))
  await using small = open(optionsFor(cluster, { failover: { maxHeldCommands: 5 } }))
  await using brief = open(optionsFor(cluster, { failover: { leaseTimeoutMs: 300, reportLoss: false } }))
  await using fenced = open(optionsFor(cluster, { failover: { isolation: 'fence', fenceTimeoutMs: 300 } }))
  await Promise.all([redis, small, brief, fenced].map((client) => client.incr('n')))

  // A lease that needed the frozen side would hold these writes until it is waived.
  for (const frozen of [cluster.sentinels, cluster.replicas]) {
    const resume = await freeze(cluster, frozen)
    for (const end = performance.now() + 700; performance.now() < end; await elapse(5)) await redis.incr('n')
    expect(warn).not.toHaveBeenCalled()
    await resume()
  }

  const resume = await freeze(cluster, [...cluster.sentinels.slice(1), ...cluster.replicas.slice(1)])
  const [held, , limited, refused] = await Promise.all([redis, small, brief, fenced].map(writeUntilHeld))
  expect([await redis.ping(), await redis.get('other')]).toEqual(['PONG', null])
  expect(await refused?.write).toBe('QUORUM_LOST')
  expect(await limited?.write).toBeTypeOf('number')
  expect(brief.stats().lease).toEqual({ state: 'waived', heldMs: expect.toSatisfy((ms) => ms >= 300) })
  expect(warn.mock.calls).toEqual([
    [expect.any(String), expect.objectContaining({ code: 'SWITCHMASTER_LEASE_WAIVED' })],
  ])
  const pipeline = small.pipeline(Array.from({ length: 9 }, (_, index) => ['rpush', 'list', index]))
  expect(await pipeline.exec()).toEqual(Array.from({ length: 9 }, (_, index) => [null, index + 1]))
  expect([small.stats().lease.state, redis.stats().lease.state]).toEqual(['waived', 'expired'])

  const renewed = Promise.all([redis, brief].map((client) => told(client, 'lease-renewed')))
  await resume()
  await renewed
  expect(await held?.write).toBeTypeOf('number')
})

it.each([
  ['without a replica', 0, []],
  ['without WAIT', 1, ['-wait']],
  ['without INFO', 1, ['-info']],
])('a client is served as before %s', async (_, replicas, rules) => {
  await using cluster = await startLocal({ masterName: `master${rules}`, replicas, sentinels: 1, downAfterMs: 20_000 })
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '+@all', ...rules)
  const user = { username: 'app', password: 'secret', enableReadyCheck: false }
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await using redis = open(optionsFor(cluster, { ...user, failover: { reportLoss: false } }))
  await redis.incr('n')
  const resume = await freeze(cluster, [...cluster.sentinels, ...cluster.replicas])
  for (const end = performance.now() + 700; performance.now() < end; await elapse(5)) await redis.incr('n')
  expect(redis.stats().lease.state).toBe('off')
  expect(warn.mock.calls).toEqual(
    rules.map(() => [
      expect.stringContaining('Grant +info and +wait'),
      expect.objectContaining({ code: 'SWITCHMASTER_LEASE_OFF' }),
    ]),
  )
  await resume()
})

it.each(['lease', 'fence'] as const)('a burst after a stall is not held: %s', async (isolation) => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 20_000 })
  await using redis = open(optionsFor(cluster, { failover: { isolation, maxHeldCommands: 5 } }))
  const waived = vi.fn()
  redis.topology.on('lease-waived', waived)
  await redis.incr('n')
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
  expect((await Promise.all(Array.from({ length: 50 }, () => redis.incr('n')))).at(-1)).toBe(51)
  expect(redis.stats().held).toBe(0)
  expect(waived).not.toHaveBeenCalled()
})

it('durable writes wait or time out, also after another client has waived the lease', async () => {
  await using cluster = await startLocal({ downAfterMs: 20_000 })
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const options = optionsFor(cluster, { failover: { leaseTimeoutMs: 500, maxHeldCommands: 8 } })
  await using plain = open(options)
  await using patient = open({ ...options, durable: true })
  await using brief = open({ ...options, durable: { timeoutMs: 700 } })
  await Promise.all([plain, patient, brief].map((client) => client.incr('n')))
  const method = plain.durable({ replicas: 1, timeoutMs: 100 })
  const resume = await freeze(cluster, [...cluster.sentinels.slice(1), ...cluster.replicas.slice(1)])
  const { write } = await writeUntilHeld(plain)

  const waiting = Array.from({ length: 8 }, () => patient.incr('patient'))
  expect(await patient.incr('patient').catch(codeOf)).toBe('HELD_TOO_MUCH')
  const unsent = { code: 'NOT_ENOUGH_REPLICAS', outcome: 'not-executed' }
  const results = Promise.allSettled([
    method.incr('unsent'),
    plain.durable({ replicas: 1, timeoutMs: 60_000 }).incr('unsent'),
    brief.incr('unsent'),
    brief.multi().incr('unsent').exec(),
    brief.get('unsent'),
  ])
  expect(await results).toMatchObject([
    { reason: unsent },
    { reason: unsent },
    { reason: unsent },
    { reason: unsent },
    { value: null },
  ])
  expect([await write, plain.stats().lease.state]).toEqual([expect.any(Number), 'waived'])
  await expect(method.incr('unsent')).rejects.toMatchObject(unsent)
  const selecting = brief.pipeline().select(3).incr('unsent').exec()
  await elapse(400)
  const behindSelect = brief.get('unsent').catch(codeOf)
  await selecting
  expect(await behindSelect).toBe(unsent.code)
  expect(await plain.mget('patient', 'unsent')).toEqual([null, null])

  await resume()
  expect(await Promise.all(waiting)).toEqual([1, 2, 3, 4, 5, 6, 7, 8])
  expect(await brief.incr('unsent')).toBe(1)
})

it('a user without WAIT leaves the lease of another user on, also after AUTH', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 20_000 })
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '+@all', '-wait')
  await using limited = open(optionsFor(cluster))
  await limited.incr('n')
  await limited.auth('app', 'secret')
  const isOff = () => limited.incr('n').then(() => limited.stats().lease.state === 'off' || undefined)
  await until(isOff, { timeoutMs: 5000, everyMs: 5, what: 'the denial' })
  await using full = open(optionsFor(cluster))
  await full.incr('n')
  const resume = await freeze(cluster, [...cluster.sentinels, ...cluster.replicas])
  const { write } = await writeUntilHeld(full)
  await resume()
  expect(await write).toBeTypeOf('number')
})

it('a short pause of the whole network holds no write', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 20_000, network: 'proxied' })
  const place = await cluster.place('A')
  await using redis = place.run(() => open(optionsFor(cluster), clientHere().Redis))
  for (let count = 0; count < 50; count++, await elapse(5)) await redis.incr('n')
  await redis.incr('n')
  await cluster.isolate(place)
  const writes = []
  for (const end = performance.now() + 450; performance.now() < end; await elapse(10)) writes.push(redis.incr('n'))
  await cluster.heal()
  expect([(await Promise.all(writes)).at(-1), redis.stats().held]).toEqual([51 + writes.length, 0])
})

it('calls of durable() alone never waive the lease', async () => {
  await using cluster = await startLocal({ sentinels: 1, downAfterMs: 20_000 })
  await using redis = open(optionsFor(cluster, { failover: { leaseTimeoutMs: 100 } }))
  await redis.incr('n')
  const resume = await freeze(cluster, [...cluster.sentinels, ...cluster.replicas.slice(1)])
  await redis.incr('n')
  await until(() => redis.stats().lease.state === 'expired' || undefined, { timeoutMs: 5000, what: 'the expiry' })
  const [brief, patient] = [400, 20_000].map((timeoutMs) =>
    redis.durable({ replicas: 1, timeoutMs }).incr('n').catch(codeOf),
  )
  expect([await brief, redis.stats().lease.state]).toEqual(['NOT_ENOUGH_REPLICAS', 'expired'])
  await resume()
  expect(await patient).toBe(3)
})

it('a single write reveals that the user may not call WAIT', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '+@all', '-wait')
  await using redis = open(optionsFor(cluster, { username: 'app', password: 'secret' }))
  await redis.incr('n')
  await expect.poll(() => redis.stats().lease.state, { timeout: 5000 }).toBe('off')
})

it.each(['pause', ...atNight('stop')] as const)(
  'with a distant site, the %s of a near sentinel holds no write',
  async (fault) => {
    await using cluster = await startLocal({ downAfterMs: 20_000, network: 'proxied' })
    const place = await cluster.place('A')
    await cluster.delay([...cluster.replicas.slice(1), ...cluster.sentinels.slice(2)], [place, cluster.master], 300)
    await using redis = place.run(() =>
      open(optionsFor(cluster, { failover: { leaseTimeoutMs: 500 } }), clientHere().Redis),
    )
    await expect.poll(() => redis.topology.quorum.reachable, { timeout: 10_000 }).toBe(3)
    await cluster[fault](cluster.sentinels[0] as LocalNode)
    for (let count = 0; count < 100; count++, await elapse(10)) await redis.incr('n')
    expect(redis.stats().lease).toEqual({ state: 'valid', heldMs: 0 })
  },
)
