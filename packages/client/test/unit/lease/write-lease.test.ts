import { describe, expect, it } from 'vitest'
import { WriteLease } from '../../../src/lease/write-lease.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import type { Failover } from '../../../src/options/types.js'
import type { KnownReplica } from '../../../src/replication/known-replicas.js'
import { confirmedOffset } from '../../../src/replication/replicas.js'
import { ManualClock } from '../delivery/manual-clock.js'

const MASTER = { host: 'master', port: 6379 }

/** A lease whose witnesses answer after one round trip while they are up, and a client that writes if it may. */
const start = (policy: Partial<Failover> = {}, roundTripMs = 0) => {
  const clock = new ManualClock()
  const world = { replicas: true, sentinels: true, allSentinels: false, hasSuccessor: true, isMasterNew: false }
  const asked = { replicas: 0, sentinels: 0 }
  const events: string[] = []
  const acknowledged: number[] = []
  const ask = (witness: keyof typeof asked, vouch: (at: number) => void) => {
    const at = clock.now()
    asked[witness]++
    if (!world[witness]) return
    clock.after(roundTripMs + 1, () => {
      vouch(at)
      lease.answered()
    })
  }
  const sentinels = {
    namedAt: { byMajority: -Infinity, byAll: -Infinity },
    clear: () => {},
    isHeard: true,
    roundTripMs,
    ask: () =>
      ask('sentinels', (at) =>
        Object.assign(sentinels.namedAt, { byMajority: at }, world.allSentinels && { byAll: at }),
      ),
  }
  const replicas = {
    address: MASTER,
    isPermitted: true,
    confirmedAt: -Infinity,
    areReplicasConnected: true,
    roundTripMs: 0,
    prompt: () => ask('replicas', (at) => Object.assign(replicas, { confirmedAt: at })),
  }
  const lease: WriteLease = new WriteLease({
    clock,
    policy: FAILOVER.resolve(policy),
    eagerness: 0.5,
    sentinels,
    master: () => MASTER,
    hasSuccessor: () => world.hasSuccessor,
    isMasterNew: () => world.isMasterNew,
    changed: () => {},
    announce: (change) =>
      events.push(
        `${change.type}${'wasWaived' in change && change.wasWaived ? ' after a waiver' : ''} at ${clock.now()}`,
      ),
  })
  lease.addWitness(replicas)
  const writes = { unconfirmedSince: (after: number) => acknowledged.find((at) => at > after) }
  const write = () => {
    lease.check()
    if (lease.status !== 'valid') return lease.held()
    acknowledged.push(clock.now())
    lease.acknowledged(writes, clock.now())
  }
  const writeFor = (ms: number, everyMs = 10) => {
    for (let left = ms; left > 0; left -= everyMs) {
      write()
      clock.advance(everyMs)
    }
  }
  const cutOff = () => Object.assign(world, { replicas: false, sentinels: false })
  return { clock, world, asked, events, acknowledged, lease, sentinels, replicas, write, writeFor, cutOff }
}

describe.each([0, 10, 160])('with a round trip of %d ms', (roundTripMs) => {
  it.each([
    [true, true],
    [true, false],
    [false, true],
  ])('no write is held if one witness answers: replicas %s, sentinels %s', (replicas, sentinels) => {
    for (const everyMs of [1, 10, 100, 130, 251, 1000]) {
      const { world, events, writeFor } = start({}, roundTripMs)
      Object.assign(world, { replicas, sentinels })
      writeFor(5000, everyMs)
      expect([everyMs, events]).toEqual([everyMs, []])
    }
  })

  it('writes end one lease after the first one in a partition, however long the client was idle', () => {
    const { clock, acknowledged, writeFor, cutOff } = start({}, roundTripMs)
    writeFor(100)
    clock.advance(60_000)
    cutOff()
    const before = acknowledged.length
    writeFor(10_000)
    expect(Number(acknowledged.at(-1)) - Number(acknowledged[before])).toBe(240 + 3 * Math.max(0, roundTripMs - 10))
  })
})

describe('questions', () => {
  it('go only to the replicas while a process keeps writing, and end when it stops', () => {
    const { clock, asked, writeFor } = start()
    writeFor(10_000)
    expect(asked.sentinels).toBe(0)
    expect(asked.replicas).toBeLessThan(100)
    clock.advance(1000)
    expect(clock.timers).toBe(0)
  })

  it('go only to the sentinels after a single write', () => {
    const { asked, writeFor } = start()
    writeFor(10_000, 1000)
    expect(asked).toEqual({ replicas: 0, sentinels: 10 })
  })

  it('are at most seven a second while a replica is missing, and spare the master', () => {
    const { world, replicas, asked, writeFor } = start()
    world.replicas = replicas.areReplicasConnected = false
    writeFor(10_000, 1)
    expect(asked.sentinels).toBeLessThanOrEqual(70)
    expect(asked.replicas).toBe(0)
  })

  it('are one a second while no write waits for the answer', () => {
    const { clock, asked, events, write, cutOff } = start()
    cutOff()
    write()
    clock.advance(60_000)
    expect(asked.sentinels).toBeLessThanOrEqual(61)
    expect(events).toEqual([])
  })
})

describe('an expired lease', () => {
  it('is waived after leaseTimeoutMs from the first held write, and is renewed later', () => {
    const { clock, world, events, lease, write, writeFor, cutOff } = start({ leaseTimeoutMs: 5000 })
    cutOff()
    write()
    clock.advance(20_000)
    writeFor(3000)
    expect(lease.stats).toEqual({ state: 'expired', heldMs: 3000 })
    writeFor(3000)
    expect(lease.stats).toEqual({ state: 'waived', heldMs: 5000 })
    world.sentinels = true
    writeFor(2000)
    expect(lease.stats).toEqual({ state: 'valid', heldMs: 5000 })
    expect(events).toEqual([
      'lease-expired at 20000',
      'lease-waived at 25000',
      expect.stringContaining('lease-renewed after a waiver'),
    ])
  })

  it("is never waived with 'fence'", () => {
    const { lease, writeFor, cutOff } = start({ isolation: 'fence' })
    cutOff()
    writeFor(60_000)
    expect(lease.stats.state).toBe('expired')
  })

  it('is not renewed by the answer to a question from the start of the partition', () => {
    const { clock, lease, sentinels, write, cutOff } = start()
    cutOff()
    write()
    clock.advance(8000)
    sentinels.namedAt.byMajority = 175
    lease.answered()
    expect(lease.stats.state).toBe('expired')
    sentinels.namedAt.byMajority = 7900
    lease.answered()
    expect(lease.stats.state).toBe('valid')
  })

  it.each([
    ['all sentinels', 3000, { sentinels: true, allSentinels: true }, 0],
    ['the replicas', 3000, { replicas: true }, 500],
    ['a bare majority', 3000, { sentinels: true }, 1500],
    ['a bare majority', 800, { sentinels: true }, 0],
  ])('is renewed by %s after a partition of %d ms once no failover can be under way', (_, ms, healed, settleMs) => {
    const { clock, world, lease, writeFor, cutOff } = start()
    cutOff()
    writeFor(ms)
    Object.assign(world, healed)
    clock.advance(settleMs)
    expect(lease.status).toBe('expired')
    clock.advance(210)
    expect(lease.status).toBe('valid')
  })

  it('ends with the master', () => {
    const { clock, events, lease, writeFor, cutOff } = start()
    cutOff()
    writeFor(1000)
    lease.reset()
    expect(events).toEqual(['lease-expired at 250', 'lease-renewed at 1000'])
    expect(clock.timers).toBe(0)
  })
})

it('a process that has stalled finds the lease expired before its timer runs', () => {
  const { clock, lease, write } = start()
  write()
  clock.now = () => 600
  lease.check()
  expect(lease.stats.state).toBe('expired')
})

it('a stall that outlasts leaseTimeoutMs waives nothing before the witnesses could answer', () => {
  const { clock, events, lease, write } = start({}, 5)
  const now = clock.now.bind(clock)
  write()
  clock.now = () => now() + 600
  write()
  clock.now = () => now() + 60_000
  lease.answered()
  expect(lease.status).toBe('checking')
  clock.advance(20)
  expect(events.map((event) => event.split(' ')[0])).toEqual(['lease-expired', 'lease-renewed'])
})

it.each<[string, Partial<Failover>, (parts: ReturnType<typeof start>) => unknown, string]>([
  ["with 'serve'", { isolation: 'serve' }, () => {}, 'off'],
  ['without a replica', {}, ({ world }) => Object.assign(world, { hasSuccessor: false }), 'off'],
  ['without the permission', {}, ({ replicas }) => Object.assign(replicas, { isPermitted: false }), 'off'],
  ['right after a switch', {}, ({ world }) => Object.assign(world, { isMasterNew: true }), 'valid'],
])('nothing is asked or held %s', (_, policy, prepare, state) => {
  const parts = start(policy)
  prepare(parts)
  parts.cutOff()
  parts.writeFor(5000)
  expect([parts.events, parts.asked, parts.lease.stats.state]).toEqual([[], { replicas: 0, sentinels: 0 }, state])
})

it.each<[string, Partial<KnownReplica>, number | undefined, number]>([
  ['lags', {}, 5, 5],
  ['is not connected', {}, undefined, -1],
  ['has an unknown priority', { priority: undefined }, 5, 5],
  ['has priority 0', { priority: 0 }, 5, 9],
  ['is down', { isDown: true }, 5, 9],
  ['is down and not connected', { isDown: true }, undefined, 9],
])('the confirmed offset if the second replica %s', (_, second, offset, confirmed) => {
  const [a, b] = [1, 2].map((port) => ({ host: '10.0.0.1', port })) as [typeof MASTER, typeof MASTER]
  const usual = { runId: undefined, priority: 100, isDown: false, isListed: true, unlistedSince: undefined }
  const known = [
    { ...usual, announced: a },
    { ...usual, announced: b, ...second },
  ]
  const connected = [{ address: a, offset: 9 }, ...(offset === undefined ? [] : [{ address: b, offset }])]
  expect(confirmedOffset(known, connected)).toBe(confirmed)
})
