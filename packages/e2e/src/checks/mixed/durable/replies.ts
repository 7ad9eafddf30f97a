import type { Call } from '../../../recording/format.js'
import { isAcknowledged, type Rule } from '../../../recording/read.js'
import { wasReducedAt } from './conditions.js'

/** Lists that only grow, so that RPUSH returns the position of its element. */
const PUSHES: readonly Call['traffic'][] = ['burst', 'pipeline', 'multi', 'watch', 'eval', 'durable']

/** A reply that was withheld, kept or derived is the one that the surviving execution gave. */
export const wrongReplies: Rule = ({ calls, final }) => {
  const positions = new Map<string, number>()
  for (const [key, elements] of Object.entries(final.contents)) {
    if (typeof elements === 'string') continue
    for (const [index, element] of elements.entries()) positions.set(`${key} ${element}`, index + 1)
  }
  return calls.filter(isAcknowledged).flatMap(({ traffic, id, key, value, settled: { answer } }) => {
    const expected = traffic === 'incr' ? 1 : PUSHES.includes(traffic) ? positions.get(`${key} ${value}`) : undefined
    if (expected === undefined || answer === expected) return []
    return [`${traffic} ${id} returned ${JSON.stringify(answer)}, but its execution returned ${expected}`]
  })
}

/** Where no write may be lost, a read finds the client's own write on whichever master serves it. */
export const staleReads: Rule = (recording) => {
  const written = new Map<string, number>()
  return recording.calls.filter(isAcknowledged).flatMap(({ traffic, id, key, settled: { answer, at } }) => {
    // Under reduced protection a write may be lost, which the final data does not show once its key has been overwritten.
    if (traffic === 'overwrite' && !wasReducedAt(recording, at)) written.set(key, id)
    const own = written.get(key) ?? 0
    return traffic === 'read' && Number(answer) < own ? [`read ${id} found ${answer}, after ${own} was confirmed`] : []
  })
}
