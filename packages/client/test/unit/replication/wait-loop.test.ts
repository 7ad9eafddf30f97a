import { expect, it } from 'vitest'
import { WaitLoop } from '../../../src/replication/wait-loop.js'
import { ManualClock } from '../delivery/manual-clock.js'

it("a process that gets the sentinels' word a round late confirms what it had counted by then", () => {
  const loop = new WaitLoop(new ManualClock())
  const confirmed = [1, 2, 3].map(() => {
    const ticket = loop.issue()
    const read = () => ({ required: 2, reached: 1, isVouchedFor: () => loop.issued > ticket })
    loop.next(() => ({ commands: [], read }), undefined).read([])
    return loop.confirmed
  })
  expect(confirmed).toEqual([0, 1, 2])
})
