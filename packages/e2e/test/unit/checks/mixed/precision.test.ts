import { expect, it } from 'vitest'
import {
  clusterFaultsIn,
  describePrecision,
  type Judged,
  writesPerSecondIn,
} from '../../../../src/checks/mixed/precision.js'
import type { FaultRecord } from '../../../../src/faults/context.js'
import { acknowledged, call, OLD, schedule } from './schedule.js'

const judged = (seed: number, lost: number, atLeast: number, atMost: number, faults = ['kill']): Judged => ({
  seed,
  class: 'crash',
  figures: { lost, reported: { atLeast, atMost }, reportReasons: ['restart'], faults, writesPerSecond: 1000 },
})

it('the summary has the share of precise reports, with the schedules that miss', () => {
  const schedules = [
    judged(1, 0, 0, 0),
    judged(2, 0, 0, 9),
    judged(3, 10, 5, 305),
    judged(4, 10, 5, 306),
    judged(5, 10, 0, 900, ['kill', 'failover']),
  ]
  expect(describePrecision(schedules)).toEqual([
    '1 of 2 schedules with one fault and a loss had bounds within 300 ms of writes (50%)',
    '    seed 4, crash (kill): 10 lost, 5 to 306 reported (301 ms apart), restart',
  ])
  expect(describePrecision([])).toEqual([])
})

it('a partition is one fault, and stalls, replication lag and faults without effect are none', () => {
  const fault = (type: NonNullable<FaultRecord['type']>, at: number, on: string[], detail = ''): FaultRecord => {
    return { kind: 'played', fault: '', type, on, at, until: at + 1, detail }
  }
  const faultsOf = (...evidence: FaultRecord[]) => clusterFaultsIn(schedule({ evidence }))
  const cuts = [fault('cut', 0, ['redis-0', 'redis-1']), fault('cut', 2, ['client', 'sentinel-0'])]
  const lag = fault('cut', 0, ['redis-0'], 'from replicas')
  expect(faultsOf(...cuts, fault('freeze', 5, ['client']), fault('failover', 9, []))).toEqual(['cut'])
  expect(faultsOf(...cuts, fault('cut', 2000, ['redis-0', 'redis-1']))).toEqual(['cut', 'cut'])
  expect(faultsOf(lag, fault('kill', 900, ['redis-0']))).toEqual(['kill'])
})

it('the rate of writes ignores reads, outages and a batch', () => {
  const times = [0, 500, 1000, 1500, 9000, 9500, ...Array<number>(50).fill(10_000)]
  const calls = times.flatMap((at) =>
    (['set', 'read'] as const).map((kind) => call(at, kind, at, acknowledged(at, OLD))),
  )
  expect(writesPerSecondIn(schedule({ calls }))).toBe(2)
})
