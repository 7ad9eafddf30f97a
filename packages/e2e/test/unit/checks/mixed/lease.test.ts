import { expect, test } from 'vitest'
import { judge } from '../../../../src/checks/mixed/judge.js'
import type { ScheduleVerdict } from '../../../../src/checks/mixed/verdict.js'
import type { EvidenceLine } from '../../../../src/recording/format.js'
import { describeLeaseTotals } from '../../../../src/reports/schedule-verdict.js'
import { acknowledged, call, NEW, OLD, schedule } from './schedule.js'

const cut = (on: string[], until: number, detail = ''): EvidenceLine => {
  return { kind: 'played', fault: '', type: 'cut', on, at: 100, until, detail }
}

const ADOPTED: EvidenceLine = {
  kind: 'sentinel',
  at: 1500,
  sentinel: 'sentinel-0',
  channel: '+switch-master',
  payload: `mymaster ${OLD} ${NEW}`.replaceAll(':', ' '),
}

const MASTER_CUT = cut(['redis-0'], 30_000, 'from servers')

const island = (until: number): readonly EvidenceLine[] => [MASTER_CUT, cut(['client', 'sentinel-0'], until)]

/** The old master acknowledges a first write at 200, and one more at these times. Both are lost. */
const verdictOf = (
  faults: readonly EvidenceLine[],
  issuedAt: number,
  at = issuedAt + 1,
  hasLease = true,
  reports = [],
): ScheduleVerdict => {
  const evidence = [...schedule({}).evidence, ADOPTED, ...faults].sort((one, other) => one.at - other.at)
  const calls = [call(1, 'set', 199, acknowledged(200, OLD)), call(2, 'set', issuedAt, acknowledged(at, OLD))]
  const played = schedule({ calls, evidence })
  return judge({ ...played, reports: [...played.reports, ...reports], run: { ...played.run, hasLease } })
}

const isAllowed = (...args: Parameters<typeof verdictOf>): boolean => !verdictOf(...args).broken.includes('losses')

test('an isolated client may lose the writes of 300 ms from its first acknowledgement', () => {
  expect(isAllowed(island(5000), 500)).toBe(true)
  expect(isAllowed(island(5000), 501)).toBe(false)
})

test.each([
  [300, 900],
  [0, 700],
  [501, 500],
])('with a stall of 400 ms from %d, the last write that may be lost is at %d', (from, last) => {
  const isAllowedAt = (at: number) =>
    isAllowed(island(5000), at, at + 1, true, [{ kind: 'stall', from, at: from + 400 }])
  expect([isAllowedAt(last), isAllowedAt(last + 1)]).toEqual([true, false])
})

test('a client without a lease, as in the folders of earlier versions, keeps the whole window', () => {
  expect(isAllowed(island(5000), 4000, 4001, false)).toBe(true)
})

test('a replaced master may acknowledge nothing when the partition heals, not even a write that was held', () => {
  expect(isAllowed(island(5000), 5100)).toBe(false)
  expect(isAllowed(island(5000), 490, 5100)).toBe(false)
})

test('the bound ends with the timeout, or when the client reaches both sides before the failover', () => {
  expect(isAllowed(island(20_000), 15_000)).toBe(false)
  expect(isAllowed(island(20_000), 15_200)).toBe(true)
  expect(isAllowed(island(800), 700)).toBe(false)
  expect(isAllowed(island(800), 900)).toBe(true)
})

test('a sentinel that is down counts as cut off', () => {
  expect(isAllowed([MASTER_CUT, { kind: 'fault', action: 'pause', node: 'sentinel-0', at: 50 }], 700)).toBe(false)
})

test('the summary counts only the schedules that meet both conditions', () => {
  const verdicts = [island(5000), [MASTER_CUT], [cut(['client', 'sentinel-0'], 5000)]].map((one) => verdictOf(one, 449))
  expect(describeLeaseTotals(verdicts)).toBe(
    "the lease's bound applied in 1 of 3 schedules, which lost at most 250 ms of writes under it",
  )
})

test('slow turns that account for a late loss are an unmet condition, and the loss still has to be reported', () => {
  const turns = [300, 400, 700].map((from) => ({ kind: 'slow-turn', from, at: from + 20 }))
  const verdictAt = (at: number) => verdictOf(island(5000), at, at + 1, true, turns)
  expect(verdictAt(500)).toMatchObject({ unmet: [], broken: ['unreported'] })
  expect(verdictAt(540)).toMatchObject({ unmet: [expect.stringContaining('slow turns')], broken: ['unreported'] })
  expect(verdictAt(541)).toMatchObject({ unmet: [], broken: ['losses', 'unreported'] })
})

test('after a partition, only a client without a lease may lose writes, and only until it has reconnected', () => {
  const faults = [cut(['redis-0'], 5000, 'from servers'), cut(['client', 'sentinel-0'], 5000)]
  const restored = { kind: 'topology', event: 'quorum-restored', at: 6000 }
  expect(isAllowed(faults, 7000, 7001, false)).toBe(true)
  expect(isAllowed(faults, 7000, 7001, true)).toBe(false)
  expect(isAllowed(faults, 7000, 7001, false, [restored])).toBe(false)
  expect(isAllowed(faults, 11_001, 11_002, false)).toBe(false)
})
