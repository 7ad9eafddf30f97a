import { expect, it } from 'vitest'
import { hasStaleLink, isPromotableWithData, sentinelMayPromote } from '../../../src/replication/promotable.js'

it.each([
  ['lost its link recently', '12', 100, [true, true]],
  ['lost its link long ago', '13', 100, [false, false]],
  ['has priority 0', '1', 0, [false, false]],
  ['has never synchronized', '-1', 100, [true, false]],
])(
  'tells whether Sentinel promotes a replica that %s, and whether it has the data',
  (_, seconds, priority, expected) => {
    const master = { 'down-after-milliseconds': '1000', 's-down-time': '2000' }
    const info = { master_link_status: 'down', master_link_down_since_seconds: seconds, slave_priority: `${priority}` }
    const mayPromote = sentinelMayPromote({ isUp: true, priority, isStale: hasStaleLink(info, master) })
    expect([mayPromote, isPromotableWithData(info, master)]).toEqual(expected)
  },
)
