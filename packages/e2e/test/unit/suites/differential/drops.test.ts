import { expect, it } from 'vitest'
import { unexplainedDrops } from '../../../../src/suites/differential/checks/drops.js'
import type { Drop } from '../../../../src/suites/differential/moments.js'

const [OLD, NEW] = [6379, 6380]
const drop = (when: Drop['when'], port = OLD, connection = 'redis'): Drop => ({ connection, port, when })

it.each([
  ['one drop per connection in a switchover', 0, 'switchover', [drop('during'), drop('after', OLD, 'second')]],
  ['a drop before a switchover', 1, 'switchover', [drop('before')]],
  ['a second drop in a switchover', 1, 'switchover', [drop('during'), drop('during')]],
  ['a drop from the new master', 1, 'failover', [drop('during', NEW)]],
  ['drops during cuts', 0, 'cut', [drop('during', NEW), drop('during', NEW)]],
  ['drops before and after cuts', 2, 'cut', [drop('before'), drop('after')]],
  ['a drop while writes are refused', 1, 'refusal', [drop('during')]],
] as const)('of %s, %i are unexplained', (_, count, kind, drops) => {
  expect(unexplainedDrops(drops, kind, NEW)).toHaveLength(count)
})
