import { type Batching, specOf } from '../commands/spec.js'
import type { Entry, Kind } from './entry.js'
import { type AppScript, hasOwnWrapper } from './scripts.js'

/** A batch keeps the server from its other clients, and may have to be sent again as a whole. */
export const MAX_COMMANDS = 128
export const MAX_BYTES = 65_536

const batchingOf = ({ call }: Entry, kind: Kind): Batching | undefined => {
  const { batching, name, runsScript, runsReadOnlyScript } = specOf(call)
  if (batching === undefined && kind === 'read') return runsScript || runsReadOnlyScript ? undefined : 'slow'
  return name === 'set' && call.args.length > 2 ? 'timed' : batching
}

/** Whether two commands are the same push onto the same list. */
const isSamePush = ({ call: one }: Entry, other: Entry | undefined): boolean =>
  /^[lr]push$/.test(specOf(one).name) && one.name === other?.call.name && one.args[0] === other.call.args[0]

/** Whether two commands call a script in the same way. Binary arguments are left out, because they would be encoded again. */
export const isSameCall = ({ call: one, data }: Entry, other: Entry): boolean =>
  one.args.length === other.call.args.length &&
  one.args[1] === other.call.args[1] &&
  typeof data === 'string' &&
  typeof other.data === 'string'

const keyOf = ({ call }: Entry): string => String(call.args[0])

/**
 * Decides which commands can follow others in one batch without any client being able to tell. A server serves blocked clients
 * only after the batch, so nothing follows a command that could see what they take. It also stops its clock, so nothing that
 * depends on the time follows a slow command.
 */
export class Sharing {
  readonly #first: Entry
  #isClosed = false
  #isAfterSlow = false
  /** The keys for which a client may be waiting. */
  #woken: Set<string> | undefined
  /** The keys that the preceding batches have added to, and so have served the clients that were waiting longest. */
  #served: Set<string> | undefined

  constructor(first: Entry) {
    this.#first = first
  }

  /** `kind` is the one that the entry has outside a transaction. */
  allows(entry: Entry, kind: Kind): boolean {
    const batching = batchingOf(entry, kind)
    if (this.#isClosed || batching === undefined) return false
    if (this.#isAfterSlow && batching !== 'fast' && batching !== 'slow') return false
    if (this.#woken === undefined) return true
    const key = keyOf(entry)
    return specOf(entry.call).usesOneKey && (!this.#woken.has(key) || (batching === 'wakes-key' && this.#isServed(key)))
  }

  add(entry: Entry, kind: Kind): void {
    const batching = batchingOf(entry, kind)
    if (batching === undefined || batching === 'wakes') this.#isClosed = true
    else if (batching === 'slow') this.#isAfterSlow = true
    else if (batching === 'wakes-key') {
      this.#woken ??= new Set()
      this.#woken.add(keyOf(entry))
    }
  }

  #isServed(key: string): boolean {
    if (this.#served === undefined) {
      this.#served = new Set()
      let entry = this.#first.previous
      for (let count = 0; entry && count < MAX_COMMANDS; count++, entry = entry.previous)
        if (specOf(entry.call).batching === 'wakes-key') this.#served.add(keyOf(entry))
    }
    return this.#served.has(key)
  }
}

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

/** The entries from `first` on that can share a batch. `joins` has the last word on each further entry. */
export const gather = (
  first: Entry,
  joins: (entry: Entry, index: number) => boolean,
  scriptOf: (entry: Entry) => AppScript | undefined,
): Entry[] => {
  const script = scriptOf(first)
  if (script?.isBatchable && hasOwnWrapper(script))
    return gatherWhile(first, (entry, at) => scriptOf(entry) === script && isSameCall(first, entry) && joins(entry, at))
  // The first push of a run has gone alone, and has served the client that was waiting longest.
  if (isSamePush(first, first.previous))
    return gatherWhile(first, (entry, at) => isSamePush(first, entry) && joins(entry, at))
  const sharing = new Sharing(first)
  sharing.add(first, first.kind)
  return gatherWhile(first, (entry, at) => {
    if (!sharing.allows(entry, entry.kind) || !joins(entry, at)) return false
    sharing.add(entry, entry.kind)
    return true
  })
}
