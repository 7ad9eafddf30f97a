import type { Call } from '../record.js'
import { Histories } from './histories.js'
import type { Rule } from './played.js'

/** A read is never older than what its client was acknowledged before, by the same master. */
export const ownWrites: Rule = (played) => {
  const histories = new Histories(played)
  const latest = new Map<string, Call>()
  return played.calls.flatMap((call) => {
    const { traffic, key, settled } = call
    if (settled.how !== 'acknowledged') return []
    if (traffic === 'overwrite') latest.set(key, call)
    const own = latest.get(key)
    // Each of these keys has one writer, who reads when its write is settled.
    if (traffic !== 'read' || own?.settled.how !== 'acknowledged' || own.settled.server !== settled.server) return []
    return Number(settled.answer) < own.id && !histories.isMasterAgain(settled.server, own.settled.at, settled.at)
      ? [`read ${call.id} found ${settled.answer}, after ${own.id} was acknowledged`]
      : []
  })
}
