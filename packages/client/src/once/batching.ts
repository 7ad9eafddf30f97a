import { type Batching, specOf } from '../commands/spec.js'
import type { Entry } from './entry.js'
import type { AppScript } from './scripts.js'

/** A batch keeps the server from its other clients, and may have to be sent again as a whole. */
export const MAX_COMMANDS = 128
const MAX_BYTES = 65_536

const batchingOf = ({ call, kind }: Entry): Batching | undefined => {
  const { batching, name, runsScript, runsReadOnlyScript } = specOf(call)
  if (batching === undefined && kind === 'read') return runsScript || runsReadOnlyScript ? undefined : 'slow'
  return name === 'set' && call.args.length > 2 ? 'timed' : batching
}

/** Whether two commands are the same push onto the same list. */
const isSamePush = ({ call: one }: Entry, other: Entry | undefined): boolean =>
  /^[lr]push$/.test(specOf(one).name) && one.name === other?.call.name && one.args[0] === other.call.args[0]

/** Whether two commands call a script in the same way. Binary arguments are left out, because they would be encoded again. */
const isSameCall = ({ call: one, data }: Entry, other: Entry): boolean =>
  one.args.length === other.call.args.length &&
  one.args[1] === other.call.args[1] &&
  typeof data === 'string' &&
  typeof other.data === 'string'

const gatherWhile = (first: Entry, joins: (entry: Entry, index: number) => boolean): Entry[] => {
  const entries = [first]
  let bytes = first.data.length
  for (let entry = first.next; entry && entries.length < MAX_COMMANDS; entry = entry.next) {
    bytes += entry.data.length
    if (bytes > MAX_BYTES || !joins(entry, entries.length)) break
    entries.push(entry)
  }
  return entries
}

/**
 * The entries from `first` on that can run as one unit without any client being able to tell. A server serves blocked clients
 * only after the unit, so a command that can wake one comes last. It also stops its clock, so nothing that depends on the
 * time follows a slow command. `joins` has the last word on each further entry.
 */
export const gather = (
  first: Entry,
  joins: (entry: Entry, index: number) => boolean,
  scriptOf: (entry: Entry) => AppScript | undefined,
): Entry[] => {
  const script = scriptOf(first)
  if (script?.isBatchable && !script.isBroken)
    return gatherWhile(first, (entry, at) => scriptOf(entry) === script && isSameCall(first, entry) && joins(entry, at))
  // The first push of a run has gone alone, and has served the client that was waiting longest.
  if (isSamePush(first, first.previous))
    return gatherWhile(first, (entry, at) => isSamePush(first, entry) && joins(entry, at))
  let before = batchingOf(first)
  let isAfterSlow = false
  return gatherWhile(first, (entry, at) => {
    if (before === undefined || before === 'wakes') return false
    isAfterSlow ||= before === 'slow'
    before = batchingOf(entry)
    return (before === 'fast' || before === 'slow' || (before !== undefined && !isAfterSlow)) && joins(entry, at)
  })
}
