import fc from 'fast-check'
import { type Action, action, anyGap } from './action.js'
import { anyWrite, type CallDraw, everyRead, invoke, showCall, styled } from './calls.js'
import { issue } from './client-actions.js'
import type { Program } from './program.js'

/** Reads keys of every type, so that some cached reply depends on whichever key the drawn write changes. */
const readAll = (program: Program, draw: CallDraw): void => {
  for (const read of everyRead(draw)) issue(program, program.call(read))
}

const ownWrite = action({ draw: anyWrite, isCached: fc.boolean(), gap: anyGap }, (program, { draw, isCached, gap }) => {
  readAll(program, draw)
  if (isCached) program.barrier()
  program.advanceBy(gap)
  issue(program, program.call(draw))
  readAll(program, draw)
})

const otherWrite = action({ draw: anyWrite, gap: anyGap }, (program, { draw, gap }) => {
  program.open('writer')
  readAll(program, draw)
  program.barrier()
  program.advanceBy(gap)
  for (const call of [styled('method', 'select', program.db), program.call(draw)]) {
    program.add({ text: `writer${showCall(call)}`, run: (side) => invoke(side.connection('writer'), call) })
  }
  // The invalidation arrives before the reply to this round trip. It is a write, because a former master still answers PING.
  const key = `${program.namespace}redis:roundtrip`
  program.add({ text: `await all; await redis.incr('${key}')`, awaits: 'all', run: (side) => side.redis.incr(key) })
  readAll(program, draw)
})

/** What a program does to test its client's cache, with the weight of each. */
export const CACHE_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: ownWrite, weight: 20 },
  { arbitrary: otherWrite, weight: 20 },
]
