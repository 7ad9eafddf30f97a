import { expect, it } from 'vitest'
import { FAULTS, QUICK_ROWS } from './faults.js'
import { describeObservation, untruths } from './judge.js'
import { FAILED, type Observation, observe } from './observe.js'

/** Each check of the judge, with a false report that it must notice. */
const falsified = ({ timeline, during, status, unheard }: Observation): Record<string, Partial<Observation>> => {
  const stats = { ...during, waiting: { reason: 'lease', message: '', durationMs: 0 } } as const
  const wrongCause = 'writes are waiting for the write lease'
  const causes = timeline.filter((line) => line.includes('writes are waiting'))
  return {
    error: { error: new Error('Command timed out') },
    stats: { during: stats },
    'stats after the repair': { after: stats },
    ...(during.waiting && { 'one line with the cause': { timeline: [...causes, ...timeline] } }),
    ...(during.waiting && { warning: { warnings: [] }, summary: { timeline: causes } }),
    'no other cause': { timeline: [wrongCause, ...timeline] },
    'no early recovery': { timeline: ['writes resumed', FAILED, ...timeline] },
    recovery: { timeline: [...timeline, wrongCause] },
    failover: { timeline: ['master changed', ...timeline] },
    unheard: { unheard: 3 - unheard },
    'no early return of sentinels': { timeline: ['all sentinels again', ...timeline] },
    'return of sentinels': { timeline: [...timeline, 'all sentinels again'] },
    'status --check': { status: { ...status, exitCode: 0 } },
    'servers in status': { status: { ...status, down: [] } },
  }
}

it.each(QUICK_ROWS)('every report is true when %s (%s), and a false one is noticed', async (name, mode) => {
  const seen = await observe(FAULTS[name], mode)
  expect(untruths(FAULTS[name], seen), describeObservation(seen)).toEqual([])
  for (const [check, change] of Object.entries(falsified(seen)))
    expect(untruths(FAULTS[name], { ...seen, ...change })).toContain(check)
})
