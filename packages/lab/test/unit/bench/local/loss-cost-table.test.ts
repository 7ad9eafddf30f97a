import { expect, it } from 'vitest'
import { verdictOn } from '../../../../src/bench/local/measuring/result-table.js'
import { lossCostTable, type Pair } from '../../../../src/bench/local/overhead/loss-cost-table.js'

const sample = (opsPerSecond: number, serverCpuPerOpUs: number) => ({
  operations: 1,
  opsPerSecond,
  cpuPerOpUs: 6,
  serverCpuPerOpUs,
  p50Ms: 1,
  p99Ms: 1,
})

/** The machine's speed differs widely between the pairs. */
const pairs = (ratio: number, serverCpuPerOpUs = 2): Pair[] =>
  [1_000, 3_000, 2_000].map((rate) => ({ own: sample(rate * ratio, serverCpuPerOpUs), off: sample(rate, 2) }))

it("compares within each pair, and charges the master's CPU time to its client", () => {
  const cases = [{ inFlight: 16, pairs: { on: pairs(0.975, 4), journal: pairs(0.9), second: pairs(1) } }]
  const { rows, targets } = lossCostTable('', cases)
  expect(rows).toEqual([['16', '2,000', '0.975× ± 0.000', '0.800× ± 0.000', '0.900× ± 0.000', '1.000× ± 0.000']])
  expect(targets.map(verdictOn)).toEqual([
    'Accounting on, 16: 0.975, goal 0.97: met',
    'Accounting on per CPU second, 16: 0.800, goal 0.97: missed',
    'Journal, 16: 0.900, goal 0.85: met',
  ])
})
