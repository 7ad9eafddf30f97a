import { describe, expect, it } from 'vitest'
import { checkRound } from '../../../../src/suites/field/checks/checks.js'
import { lateNotice } from '../../../../src/suites/field/checks/late-notice.js'
import { growth } from '../../../../src/suites/field/checks/resources.js'
import { resyncsIn, shortResyncs } from '../../../../src/suites/field/checks/resyncs.js'
import {
  type FieldEvidence,
  type Incident,
  type Observation,
  type Resources,
  type Round,
  STEADY_TRAFFIC,
} from '../../../../src/suites/field/record.js'

const MIB = 2 ** 20
const ROUND_MS = 30_000

const roundAt = (index: number, fault: Round['fault']): Round => {
  const from = index * ROUND_MS
  return { name: 'test', fault, from, quietFrom: from + 20_000, until: from + ROUND_MS - 1 }
}

/** The round under test lasts from 30 s to 60 s, and is quiet from 50 s. */
const CRASH = roundAt(1, 'unplanned')

/** A process that succeeds in everything each second, at a constant level. */
const healthy = (rounds = 2): Observation[] =>
  Array.from({ length: (rounds * ROUND_MS) / 1000 }, (_, second) => second * 1000).flatMap((at): Observation[] => [
    ...STEADY_TRAFFIC.map((traffic) => ({ kind: 'operation', at, traffic }) as const),
    { kind: 'resources', at, heapBytes: 20 * MIB, unsettledBytes: 0, sockets: 11, timers: 30, lookups: 0 },
    { kind: 'lookup', at, tookMs: 2 },
  ])

const evidenceOf = (ours: readonly Observation[], theirs = healthy(), round = CRASH): FieldEvidence => ({
  rounds: [roundAt(0, 'none'), round],
  observations: { default: ours, caching: healthy(), ioredis: theirs },
  hasDefaultOptions: true,
  isDurable: false,
})

const check = (ours: readonly Observation[], theirs = healthy(), round = CRASH): readonly string[] =>
  checkRound(evidenceOf(ours, theirs, round), round)

const plus = (...more: Observation[]): Observation[] => [...healthy(), ...more]

const holding = (from: number, until: number, change: Partial<Resources>): Observation[] =>
  healthy().map((one) => (one.kind === 'resources' && one.at >= from && one.at < until ? { ...one, ...change } : one))

const without = (traffic: string, from: number, until: number): Observation[] =>
  healthy().filter((one) => !(one.kind === 'operation' && one.traffic === traffic && one.at > from && one.at < until))

const rejection = (error: string): Observation => ({ kind: 'operation', at: 35_000, traffic: 'incr', error })

it('a healthy process passes, and one that recorded nothing does not', () => {
  expect(check(healthy())).toEqual([])
  const failed = check([]).map((line) => line.split(':')[0])
  expect(failed).toEqual(expect.arrayContaining(['resources', 'responsive', 'baseline', 'served']))
})

describe.each(['close', 'error', 'warning', 'lease-expired'] as const)('an incident of the kind %s', (what) => {
  const at = (time: number): Observation[] => plus({ kind: 'incident', at: time, what, detail: 'x' })
  const violation = [`quiet: default: without a fault, 1 × ${what} (x)`]

  it('passes during a fault', () => expect(check(at(35_000))).toEqual([]))
  it('fails after the recovery', () => expect(check(at(55_000))).toEqual(violation))
  it('fails anywhere in a round without a fault', () => {
    expect(check(at(35_000), healthy(), roundAt(1, 'none'))).toEqual(violation)
  })
})

describe('a warning of blocked writes behind a large value', () => {
  const round = { ...roundAt(1, 'none'), name: 'large-value' }
  const slow = without('set', 31_000, 45_000)
  const warning = (at: number): Observation => ({
    kind: 'incident',
    at,
    what: 'warning',
    detail: 'm: writes are waiting for replicas',
  })
  const unfounded = [expect.stringMatching(/^blocked: default: a warning although writes were not blocked/)]

  it('is required', () => {
    expect(check([...slow, warning(36_500)], slow, round)).toEqual([])
    expect(check(slow, slow, round)).toEqual(['blocked: default: no warning although writes waited for 14.0 s'])
  })

  it('fails unless the writes have waited for five seconds', () => {
    expect(check(plus(warning(36_500)), healthy(), round)).toEqual(unfounded)
    expect(check([...slow, warning(35_000), warning(36_500)], slow, round)).toEqual(unfounded)
  })

  it('fails in any other round without a fault', () => {
    expect(check([...slow, warning(36_500)], slow, roundAt(1, 'none'))).toEqual([expect.stringMatching(/^quiet: /)])
  })
})

describe('resources', () => {
  it.each([
    [{ heapBytes: 30 * MIB, unsettledBytes: 10 * MIB }, '30.0 MiB of heap instead of 20.0 MiB of heap'],
    [{ sockets: 12 }, '12 sockets instead of 11 sockets'],
    [{ timers: 40 }, '40 timers instead of 30 timers'],
    [{ lookups: 1 }, '1 lookups instead of 0 lookups'],
  ])('%o may occur during a fault, but must not stay', (change, excess) => {
    expect(check(holding(30_000, 50_000, change))).toEqual([])
    expect(check(holding(30_000, 60_000, change))).toEqual([`resources: default: ${excess} afterwards`])
  })

  it('memory that no unsettled command explains fails, although it is freed later', () => {
    expect(check(holding(35_000, 45_000, { heapBytes: 32 * MIB }))).toEqual([
      'resources: default: 12.0 MiB of heap kept for commands that have settled',
    ])
  })

  it('a leak that is too slow for one round fails a long run', () => {
    const rounds = Array.from({ length: 24 }, (_, index) => roundAt(index, 'unplanned'))
    const steady = healthy(24)
    const leaking = steady.map((one) =>
      one.kind === 'resources' ? { ...one, heapBytes: one.heapBytes + 8 * one.at } : one,
    )
    const observations = { default: leaking, caching: steady, ioredis: steady }
    expect(growth({ rounds, observations, hasDefaultOptions: true, isDurable: false })).toEqual([
      expect.stringMatching(/^default: grew to/),
    ])
  })
})

describe('responsiveness', () => {
  it('a look-up that waits for a thread fails', () => {
    expect(check(plus({ kind: 'lookup', at: 40_000, tookMs: 4000 }))).toEqual([
      "responsive: default: the application's own look-up waited 4.00 s",
    ])
  })

  it('a stall fails only if the process computed in it', () => {
    const stall = { kind: 'stall', from: 39_000, at: 40_000 } as const
    expect(check(plus({ ...stall, cpuMs: 5 }))).toEqual([])
    expect(check(plus({ ...stall, cpuMs: 900 }))).toEqual([
      expect.stringMatching(/^responsive: .* computed for 900 ms/),
    ])
  })
})

describe('the comparison with ioredis', () => {
  it('one more rejection fails, unless it is UNCERTAIN_WRITE', () => {
    expect(check(plus(rejection('NOREPLICAS')))).toEqual(['baseline: default: rejected 1 × NOREPLICAS, and ioredis 0'])
    expect(check(plus(rejection('NOREPLICAS')), plus(rejection('READONLY')))).toEqual([])
    expect(check(plus(rejection('UNCERTAIN_WRITE')))).toEqual([])
  })

  it('resuming later fails', () => {
    const theirs = without('set', 31_000, 35_000)
    expect(check(without('set', 31_000, 36_000), theirs)).toEqual([])
    expect(check(without('set', 31_000, 45_000), theirs)).toEqual([
      'baseline: default: commands resumed 10.0 s later than with ioredis',
    ])
  })

  it('an outage that ioredis does not have fails, less the pause that ioredis had meanwhile', () => {
    expect(check(without('set', 31_000, 35_000))).toEqual([
      'baseline: default: commands resumed 3.00 s later than with ioredis',
    ])
  })

  it('does not apply to other options', () => {
    expect(checkRound({ ...evidenceOf(plus(rejection('X'))), hasDefaultOptions: false }, CRASH)).toEqual([])
  })
})

describe('service', () => {
  it('a deaf subscriber fails, although that of ioredis is deaf too', () => {
    const deaf = without('message', 30_000, 49_000)
    expect(check(deaf, deaf, { ...CRASH, resumed: { from: 36_000, until: 48_000 } })).toEqual([
      'served: default: still stuck while new connections worked: message',
    ])
  })

  it('a planned failover may not reject even UNCERTAIN_WRITE', () => {
    expect(check(plus(rejection('UNCERTAIN_WRITE')), healthy(), roundAt(1, 'planned'))).toEqual([
      'served: default: rejected without a failure: 1 × UNCERTAIN_WRITE',
    ])
  })

  it('a wrong reply fails', () => {
    expect(check(plus({ kind: 'wrong-reply', at: 40_000, detail: 'x' }))).toEqual(['served: default: x'])
  })
})

describe('an uncertain write in a planned failover', () => {
  const notice = { sentAt: 34_000, roundTripMs: 160 }
  const judge = (change: { write?: object; round?: object; run?: object }) => {
    const round = { ...roundAt(1, 'planned'), notice, ...change.round }
    const write = { ...rejection('UNCERTAIN_WRITE'), issuedAt: 34_050, ...change.write }
    const evidence = { ...evidenceOf(plus(write), healthy(), round), ...change.run }
    return { violations: checkRound(evidence, round), unmet: lateNotice(evidence, round) }
  }

  it('is a condition not met if it was issued before the notice of a distant sentinel', () => {
    expect(judge({})).toEqual({ violations: [], unmet: [expect.stringMatching(/1 × incr .* round trip was 160 ms/)] })
  })

  it.each([
    ['at a round trip of 40 ms', { round: { notice: { sentAt: 34_050, roundTripMs: 40 } } }],
    ['in a switchover', { round: { notice: undefined } }],
    ['if it was issued after the notice', { write: { issuedAt: 34_161 } }],
    ['if the time of its issue is unknown', { write: { issuedAt: undefined } }],
    ['if it was rejected before the failover', { write: { issuedAt: 33_000, at: 33_500 } }],
    ['if it was rejected after the recovery', { write: { at: 55_000 } }],
    ['with another error', { write: { error: 'COMMAND_TIMEOUT' } }],
    ['with the hook', { run: { hasHooks: true } }],
    ['with a durable client', { run: { isDurable: true } }],
  ])('fails %s', (_, change) => {
    const violations = expect.arrayContaining([expect.stringContaining('served: default: rejected')])
    expect(judge(change)).toEqual({ violations, unmet: [] })
  })
})

describe('durable clients', () => {
  const LARGE_VALUE = roundAt(1, 'none')
  const checkCaching = (round: Round, more: Observation, rounds = [roundAt(0, 'none'), round]): readonly string[] => {
    const observations = { default: healthy(), caching: plus(more), ioredis: healthy() }
    return checkRound({ rounds, observations, hasDefaultOptions: false, isDurable: true }, round)
  }
  const closed = (openedAt: number, at: number): Incident => ({
    kind: 'incident',
    at,
    what: 'close',
    detail: 'x',
    openedAt,
  })

  it.each(['DURABILITY_NOT_REACHED', 'UNCERTAIN_WRITE', 'REPLY_LOST'])('may not reject with %s in a fault', (error) => {
    expect(checkCaching(CRASH, rejection(error))).toEqual([`durable: caching: rejected 1 × incr (${error})`])
  })

  it('may lose the reply of a blocking pop only during an unplanned fault', () => {
    const lost = { kind: 'operation', at: 35_000, traffic: 'xreadgroup', error: 'REPLY_LOST' } as const
    expect(checkCaching(CRASH, lost)).toEqual([])
    expect(checkCaching(CRASH, { ...lost, at: 55_000 })).toHaveLength(1)
    expect(checkCaching(roundAt(1, 'planned'), lost)).toHaveLength(1)
  })

  it('may be disconnected by the application only while a large value replicates', () => {
    const disconnected = (at: number): Observation => ({ ...closed(1000, at), isRequested: true })
    expect(checkCaching(LARGE_VALUE, disconnected(40_000))).toEqual([])
    expect(checkCaching(LARGE_VALUE, disconnected(55_000))).toHaveLength(1)
  })

  it('may close a temporary connection while a large value replicates, and no other', () => {
    expect(checkCaching(LARGE_VALUE, closed(35_000, 40_000))).toEqual([])
    expect(checkCaching(LARGE_VALUE, closed(1000, 40_000))).toHaveLength(1)
    expect(checkCaching(LARGE_VALUE, closed(35_000, 55_000))).toHaveLength(1)
    expect(checkCaching(LARGE_VALUE, closed(35_000, 40_000), [LARGE_VALUE])).toHaveLength(1)
    expect(check(plus(closed(35_000, 40_000)), healthy(), LARGE_VALUE)).toHaveLength(1)
  })
})

it.each(['MASTER', 'PRIMARY'])('a full resync from a %s is timed from its last attempt, and must be long', (master) => {
  const log = [
    `1:S 28 Dec 2026 18:00:00.000 * ${master} <-> REPLICA sync started`,
    `1:S 28 Dec 2026 18:00:01.000 * ${master} <-> REPLICA sync started`,
    `1:S 28 Dec 2026 18:00:13.500 * ${master} <-> REPLICA sync: Finished with success`,
  ]
  expect(resyncsIn(log.join('\n'))).toEqual([12_500])
  expect(shortResyncs([12_500])).toEqual([])
  expect(shortResyncs([6000])).toEqual(['the longest full resync took only 6.00 s'])
})

it.each([
  [true, 'planned', 1, 1],
  [true, 'planned', 0, 0],
  [true, 'unplanned', 1, 0],
  [false, 'planned', 1, 0],
] as const)(
  'with hooks: %s, a %s fault with %i full resyncs has %i violations',
  (hasHooks, fault, fullResyncs, count) => {
    const round = { ...roundAt(1, fault), fullResyncs }
    expect(checkRound({ ...evidenceOf(healthy(), healthy(), round), hasHooks }, round)).toHaveLength(count)
  },
)
