import { expect, it } from 'vitest'
import type { Replica } from '../../../src/sentinels/answer.js'
import { healthOf } from '../../../src/sentinels/replica-health.js'
import { ReplicaLists } from '../../../src/topology/replica-lists.js'

const replica = (flags: string, linkDownTime = '0'): Replica => ({
  host: 'redis-1',
  port: 6379,
  status: flags === 'slave' ? 'up' : 'down',
  offset: 0,
  priority: 100,
  record: { flags, 'master-link-down-time': linkDownTime },
})

it('a replica that has never synchronized is doubtful, unlike one that has lost its master', () => {
  expect(healthOf(replica('slave', '-1000'))).toBe('doubtful')
  expect(healthOf(replica('slave', '5000'))).toBe('up')
})

it.each([
  [['slave', 'slave', 's_down,slave'], 'up'],
  [['slave,disconnected', 'slave,disconnected', 'slave'], 'doubtful'],
  [['slave,disconnected', 'slave', 's_down,slave'], 'doubtful'],
  [['s_down,slave', 's_down,slave,disconnected', 'slave'], 'down'],
  [['s_down,slave', 's_down,slave', 'slave,disconnected'], 'down'],
])('three sentinels that say %j make a replica %s', (flags, health) => {
  const lists = new ReplicaLists()
  for (const [i, each] of flags.entries()) lists.heard(`s${i}`, 1, [replica(each)])
  expect(lists.agreed.map(healthOf)).toEqual([health])
})
