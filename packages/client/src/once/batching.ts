import { KeySet } from '../commands/keys.js'
import { type Batching, type Call, specOf } from '../commands/spec.js'
import type { Entry } from './backlog.js'
import type { AppScript } from './scripts.js'

/** A batch keeps the server from its other clients, and may have to be sent again as a whole. */
export const MOST_COMMANDS = 128
const MOST_BYTES = 65_536

const batchingOf = (call: Call): Batching | undefined => {
  const { batching, name } = specOf(call)
  return name === 'set' && call.args.length > 2 ? 'timed' : batching
}

/** Whether two commands are the same push onto the same list. */
const isSamePush = ({ command: one }: Entry, other: Entry | undefined): boolean =>
  /^[lr]push$/.test(specOf(one).name) && one.name === other?.command.name && one.args[0] === other.command.args[0]

/** Whether two commands call a script in the same way. Binary arguments are left out, because they would be encoded again. */
const isSameCall = ({ command: one, data }: Entry, other: Entry): boolean =>
  one.args.length === other.command.args.length &&
  one.args[1] === other.command.args[1] &&
  typeof data === 'string' &&
  typeof other.data === 'string'

const gatherWhile = (first: Entry, joins: (entry: Entry, index: number) => boolean): Entry[] => {
  const entries = [first]
  let bytes = first.data.length
  for (let entry = first.next; entry && entries.length < MOST_COMMANDS; entry = entry.next) {
    bytes += entry.data.length
    if (bytes > MOST_BYTES || !joins(entry, entries.length)) break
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
  let before = batchingOf(first.command)
  let isAfterSlow = false
  const entries = gatherWhile(first, (entry, at) => {
    if (before === undefined || before === 'wakes') return false
    isAfterSlow ||= before === 'slow'
    before = batchingOf(entry.command)
    return (before === 'fast' || before === 'slow' || (before !== undefined && !isAfterSlow)) && joins(entry, at)
  })
  // The reads at the end need no batch.
  while (entries.length > 1 && entries.at(-1)?.kind === 'read') entries.pop()
  return entries
}

/** The reads of a batch that could be executed again with the same result, because no later write of it has their keys. */
export const repeatableReads = (entries: readonly Entry[]): Entry[] => {
  const first = entries.findIndex(({ kind }) => kind === 'read')
  if (first < 0 || entries.length === 1) return []
  const written = new KeySet()
  return entries
    .slice(first)
    .reverse()
    .filter(({ kind, keys }) => {
      if (kind !== 'read') written.add(keys)
      return kind === 'read' && !written.overlaps(keys)
    })
}

/** How many reads are searched for a write behind them. */
const LOOKAHEAD = 8

/** Whether the next write has a key of this read. Unless they share a batch, it has to wait for the read's reply. */
export const precedesItsWrite = (read: Entry): boolean => {
  let next = read.next
  for (let count = 0; next?.kind === 'read' && count < LOOKAHEAD; count++) next = next.next
  if (next?.kind !== 'write' || batchingOf(read.command) === undefined) return false
  const written = new KeySet()
  written.add(next.keys)
  return written.overlaps(read.keys)
}
