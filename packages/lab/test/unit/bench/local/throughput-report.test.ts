import { describe, expect, it } from 'vitest'
import { verdictOn } from '../../../../src/bench/local/measuring/result-table.js'
import type { ThroughputCase, Turn } from '../../../../src/bench/local/speed/throughput.js'
import {
  compare,
  comparisonTable,
  ratesTable,
  throughputCases,
} from '../../../../src/bench/local/speed/throughput-report.js'

const turns = (rates: readonly number[], cpuPerOpUs: number, shares: Partial<Turn> = {}): Turn[] =>
  rates.map((thousands) => ({
    opsPerSecond: thousands * 1000,
    cpuPerOpUs,
    masterShare: 0.3,
    machineShare: 0.6,
    ...shares,
  }))

const measured = (ours: readonly Turn[] = turns([300, 20, 200], 2)): ThroughputCase => ({
  row: 'set-64',
  turns: {
    switchmaster: ours,
    'node-redis': turns([250, 16, 200], 4),
    ioredis: turns([100, 10, 210], 3),
    'raw-socket': turns([600, 100, 400], 1),
  },
})

describe('throughput', () => {
  it('is compared round by round with the fastest peer, which the raw socket is not', () => {
    expect(compare(measured())).toMatchObject({ peer: 'node-redis', throughput: { median: 1.2 }, cpu: { median: 2 } })
  })

  it.for([
    ['Machine', 9, { machineShare: 0.95, masterShare: 0.95 }],
    ['Master', 9, { masterShare: 0.95 }],
    ['Client', 9.5, {}],
    ['Round trip', 8, {}],
  ] as const)('names the limit %s', ([limit, cpuPerOpUs, shares]) => {
    expect(compare(measured(turns([100, 100, 100], cpuPerOpUs, shares))).limit).toBe(limit)
  })

  it('is also judged by CPU time only where the master or the machine is the limit', () => {
    const verdicts = (shares: Partial<Turn>) =>
      comparisonTable([measured(turns([300, 20, 200], 2, shares))]).targets.map(verdictOn)
    const missed = 'SET, 64, throughput relative to node-redis: 1.200, goal 1.50: missed'
    expect(verdicts({})).toEqual([missed])
    expect(verdicts({ masterShare: 1 })).toEqual([
      missed,
      '  the master is the limit; commands per CPU second: 2.000, goal 1.50: met',
    ])
  })

  it('keeps the rounds of several runs paired', () => {
    const run = (ours: number, peer: number) => ({
      throughput: [{ row: 'get-1', turns: { switchmaster: turns([ours], 1), ioredis: turns([peer], 1) } }],
    })
    expect(throughputCases([run(1, 2), {}, run(3, 4)])).toEqual([
      { row: 'get-1', turns: { switchmaster: turns([1, 3], 1), ioredis: turns([2, 4], 1) } },
    ])
  })

  it('is listed for the clients that took part', () => {
    expect(ratesTable([measured()])).toMatchObject({
      headings: ['Workload, in flight', 'Switchmaster', 'node-redis', 'ioredis', 'Raw socket'],
      rows: [['SET, 64', '200 (2.0)', '200 (4.0)', '100 (3.0)', '400 (1.0)']],
    })
  })
})
