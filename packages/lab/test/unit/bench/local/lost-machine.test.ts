import { expect, it } from 'vitest'
import { failedElections } from '../../../../src/bench/local/lost-machine/elections.js'
import { machineSummary } from '../../../../src/bench/local/lost-machine/summary.js'

const event = (sentinel: string, channel: string, master = 'm') =>
  ({ kind: 'sentinel', at: 0, sentinel, channel, payload: `master ${master} 127.0.0.1 6379` }) as const
const tie = (master?: string) => ['a', 'b'].map((sentinel) => event(sentinel, '-failover-abort-not-elected', master))

it('counts each tie once, for its own master', () => {
  expect(failedElections([...tie(), ...tie('m-1'), ...tie(), event('a', '+elected-leader')], 'm')).toBe(2)
})

it('does not count the loser of an election that had a winner', () => {
  expect(failedElections([event('a', '+elected-leader'), event('b', '-failover-abort-not-elected')], 'm')).toBe(0)
})

it.for([
  [4000, 'met'],
  [4001, 'missed'],
  [null, 'missed'],
] as const)(
  'sums the failed elections, and compares a downtime of %s with that of plain servers',
  ([value, verdict]) => {
    const lines = machineSummary([
      ...[0, 0, 2].map((failed) => ({ metric: 'ten-masters-scripts-elections', value: failed })),
      { metric: 'ten-masters-scripts-downtime', client: 'switchmaster', value },
      { metric: 'ten-masters-plain-downtime', client: 'switchmaster', value: 4000 },
    ])
    expect(lines).toEqual([expect.stringContaining('2 in 3 failovers'), expect.stringMatching(`: ${verdict}$`)])
  },
)
