import type { Op } from '@switchmaster/e2e'
import { accountFor } from '@switchmaster/e2e/internal'
import { expect, it } from 'vitest'
import { impactOf, timelineOf } from '../../../../src/bench/local/faults/impact.js'

/** One write every 100 ms, and a fault at 1 s. Each letter is a write: kept, lost, rejected, twice executed, or none. */
const observe = (writes: string) => {
  const ops = [...writes].flatMap((letter, step): Op[] => {
    const [tDone, outcome] = [step * 100, letter === 'r' ? 'unknown' : 'ok'] as const
    return letter === '.' ? [] : [{ worker: 0, id: `${letter}${step}`, tInvoke: tDone, tDone, outcome }]
  })
  const history = { startedAt: 0, stoppedAt: writes.length * 100, ops }
  const survivors = ops.flatMap(({ id }) => ({ k: [id], t: [id, id] })[id.charAt(0)] ?? [])
  return { history, account: accountFor(history, { master: 'redis-1', survivors, byNode: {} }), faultAt: 1_000 }
}

const BEFORE = 'k'.repeat(10)

it('counts the time in which writes are acknowledged and lost as downtime, but not as a pause', () => {
  const impact = impactOf('planned', observe(`${BEFORE}kllllr.tkk`))
  expect(impact).toEqual({ lost: 4, span: 300, repeated: 1, errors: 1, downtime: 700, gap: 300, rate: 10 })
})

it.for([
  ['kkk', 0],
  ['klk', 0],
  ['ll....lk', 600],
] as const)('spans the acknowledgements of the lost writes in %s', ([writes, span]) => {
  expect(impactOf('partition', observe(`${BEFORE}${writes}`))).toMatchObject({ span })
})

it('gives no downtime for a client that has not recovered', () => {
  expect(impactOf('planned', observe(`${BEFORE}kllllllll`))).toMatchObject({ downtime: null, gap: 100 })
})

it('does not take a reply of the thawed master for the first one of the new master', () => {
  const impact = impactOf('pause', { ...observe(`${BEFORE}k.......llkk`), promotedAt: 1_700 })
  expect(impact).toMatchObject({ 'first-ack': 300, stale: 2 })
})

it('counts the kept and the lost writes of each step', () => {
  const timeline = timelineOf(observe(`${BEFORE}klll.k`))
  expect(timeline).toEqual({ kept: [2, 2, 2, 2, 2, 1, 0, 1], lost: [0, 0, 0, 0, 0, 1, 2, 0] })
})
