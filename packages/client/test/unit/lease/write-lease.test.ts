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
  const world = {
    replicas: true,
    sentinels: true,
    allSentinels: false,
    hasSuccessor: true,
    isMasterNew: false,
    isDurable: false,
  }
  const warnings = new Set()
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
    namedAt: { enoughSentinels: -Infinity, allSentinels: -Infinity },
    clear: () => {},
    isHeard: true,
    roundTripMs,
    longestRoundTripMs: roundTripMs,
    ask: () =>
      ask('sentinels', (at) =>
        Object.assign(sentinels.namedAt, { enoughSentinels: at }, world.allSentinels && { allSentinels: at }),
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
    warn: (obstacle) => warnings.add(obstacle),
    announce: (change) =>
      events.push(
        `${change.type}${'wasWaived' in change && change.wasWaived ? ' after a waiver' : ''} at ${clock.now()}`,
      ),
  })
  lease.addWitness(replicas)
  const writes = { unconfirmedSince: (after: number) => acknowledged.find((at) => at > after) }
  const write = () => {
    if (lease.status === 'expired') return lease.held(!world.isDurable)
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
  return { warnings, clock, world, asked, events, acknowledged, lease, sentinels, replicas, write, writeFor, cutOff }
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

it.each([100, 160, 300, 800])(
  'no write is held if the only witness is %d ms further away than most sentinels',
  (ms) => {
    const { world, sentinels, events, writeFor } = start({}, ms)
    world.replicas = false
    sentinels.roundTripMs = 0
    writeFor(5000)
    expect(events).toEqual([])
  },
)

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
    // Durable writes may still be waiting, so a bare majority has to settle as it does after a hold.
    writeFor(2700)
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
    sentinels.namedAt.enoughSentinels = 175
    lease.answered()
    expect(lease.stats.state).toBe('expired')
    sentinels.namedAt.enoughSentinels = 7900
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

describe.each([100, 300, 1000, 60_000])('a process that stalls for %d ms', (stallMs) => {
  const busyTurns = ({ clock, write }: ReturnType<typeof start>, turns: number) => {
    for (let turn = 0; turn < turns; turn++) {
      clock.stall(stallMs)
      write()
      clock.advance(0)
    }
  }

  it.each(['replicas', 'sentinels'])('holds nothing without the %s, wherever the stall begins', (missing) => {
    for (let atMs = 1; atMs < 300; atMs += 7) {
      const parts = start({}, 5)
      parts.world[missing] = false
      parts.writeFor(atMs, 1)
      busyTurns(parts, 1)
      parts.writeFor(500)
      busyTurns(parts, 20)
      expect([atMs, parts.events]).toEqual([atMs, []])
    }
  })

  it('loses at most the stall and one lease in a partition', () => {
    const { clock, acknowledged, writeFor, cutOff } = start()
    cutOff()
    writeFor(170)
    clock.stall(stallMs)
    writeFor(1000)
    expect(acknowledged.at(-1)).toBeLessThanOrEqual(stallMs + 250)
  })

  it('in every turn still notices a partition, and its end', () => {
    const parts = start({ isolation: 'fence' }, 5)
    parts.cutOff()
    busyTurns(parts, 8)
    expect(parts.lease.status).toBe('expired')
    Object.assign(parts.world, { sentinels: true, allSentinels: true })
    busyTurns(parts, 3)
    expect(parts.lease.status).toBe('valid')
  })
})

it('a master that is silent too delays the expiry, unless it acknowledges writes', () => {
  const [paused, writing] = [start(), start()]
  for (const { replicas, write, cutOff } of [paused, writing]) {
    write()
    cutOff()
    replicas.silentSince = 0
  }
  writing.writeFor(300)
  paused.clock.advance(1000)
  expect([paused.lease.status, writing.lease.status]).toEqual(['valid', 'expired'])
  paused.clock.advance(150)
  expect(paused.lease.status).toBe('expired')
})

it('one incident holds writes for leaseTimeoutMs in all, and the next one has its own limit', () => {
  const { world, lease, writeFor, cutOff } = start()
  for (let round = 0; round < 20; round++) {
    cutOff()
    writeFor(4000)
    Object.assign(world, { sentinels: true, allSentinels: true })
    writeFor(2000)
  }
  expect(lease.stats).toEqual({ state: 'valid', heldMs: 15_000 })
  writeFor(15_000)
  cutOff()
  writeFor(20_000)
  expect(lease.stats).toEqual({ state: 'waived', heldMs: 30_000 })
})

it('durable writes do not waive the lease, and another write then does not wait again', () => {
  const { world, lease, writeFor, cutOff } = start()
  world.isDurable = true
  cutOff()
  writeFor(60_000)
  expect(lease.status).toBe('expired')
  world.isDurable = false
  writeFor(1, 1)
  expect(lease.status).toBe('waived')
})

it('a user without a permission does not turn off the lease of another', () => {
  const { lease, replicas, warnings, writeFor, cutOff } = start()
  lease.addWitness({ ...replicas })
  replicas.isPermitted = false
  cutOff()
  writeFor(1000)
  expect([lease.status, warnings.size]).toEqual(['expired', 0])
})

it('too few sentinels turn the lease off, with a warning once none is still connecting', () => {
  const { lease, sentinels, events, warnings, writeFor, cutOff } = start()
  const shortage = { reached: 1, listed: 3, needed: 2 }
  Object.assign(sentinels, { shortage, isConnecting: true })
  cutOff()
  writeFor(1000)
  expect([...warnings]).toEqual([])
  sentinels.isConnecting = false
  writeFor(1000)
  expect([lease.stats.state, events, [...warnings]]).toEqual(['off', [], [shortage]])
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
