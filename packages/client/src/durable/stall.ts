import { isDeepStrictEqual } from 'node:util'
import { specOf } from '../commands/spec.js'
import type { HeldLimit } from '../delivery/held-limit.js'
import type { Sendable } from '../ioredis/command.js'
import { ReadBarrier, type SourceLookup } from '../session/ordering.js'
import { transactionOf } from '../session/transactions.js'
import type { Backlog } from './backlog.js'
import { type Entry, isWrite } from './entry.js'

/** After this time, new entries are compared with a fresh count, because waiting commands may have been given up. */
const FRESH_MS = 50

/** A new count takes time in proportion to the backlog, so it waits a millisecond for each this many entries. */
const ENTRIES_PER_MS = 200

/** What a stall does with the commands. A change of these needs a new stall. */
export interface Terms {
  /** When the obstacle was known. The limits apply to the commands that were issued after that. */
  readonly since: number
  readonly hasLimits: boolean
  /** Whether the master may have been replaced, so that no read of its data passes. */
  readonly holdsReads: boolean
}

/** A pipeline waits whole or not at all. */
const unitsOf = (entries: readonly Entry[]): Entry[][] => {
  const units: Entry[][] = []
  for (const entry of entries) {
    if (!entry.command.pipelineIndex || units.length === 0) units.push([])
    units.at(-1)?.push(entry)
  }
  return units
}

/** Whether these entries are a whole transaction without WATCH, which no connection has sent. */
const isUnsentTransaction = (unit: readonly Entry[]): boolean => {
  const { command, position } = unit.at(-1) as Entry
  const transaction = transactionOf(command)
  if (transaction?.end !== command || transaction.watch || position > 0) return false
  return transaction.commands.length === unit.length && !unit.some(({ kind }) => kind === 'direct')
}

/** A part of a transaction, or a direct command, changes the session, so it keeps its place even if it is rejected. */
const mayLeave = ({ kind, route }: Entry): boolean => !route && kind !== 'member' && kind !== 'direct'

/**
 * The commands that wait behind a write which the master refuses, which too few replicas have, or which is the first of too
 * many. It looks at each entry once, and is valid for as long as that write is the first of the backlog.
 */
export class Stall {
  commands = 0
  bytes = 0
  readonly #terms: Terms
  readonly #backlog: Backlog
  /** `undefined` if every read keeps its place. */
  readonly #mayPass: ((read: Entry) => boolean) | undefined
  /** The sequence numbers of the first entry, and of the last that has been examined. */
  readonly #first: number | undefined
  #last = 0
  readonly #epoch: number
  readonly #madeAt: number
  readonly #barrier: ReadBarrier
  #examined = 0
  /** Whether each examined command has occurred more than once. */
  readonly #repeats = new Map<Sendable, boolean>()
  /** The independent reads, which need not wait for the first entry, and how many have been sent and taken. */
  #passing: Entry[] = []
  #sent = 0
  #taken = 0

  constructor(
    backlog: Backlog,
    terms: Terms,
    now: number,
    mayPass: ((read: Entry) => boolean) | undefined,
    sourceOf: SourceLookup,
  ) {
    this.#terms = terms
    this.#backlog = backlog
    this.#mayPass = mayPass
    this.#barrier = new ReadBarrier(sourceOf)
    this.#first = backlog.first?.sequence
    this.#epoch = backlog.epoch
    this.#madeAt = now
  }

  isValid(terms: Terms, now: number): boolean {
    if (!isDeepStrictEqual(terms, this.#terms)) return false
    const { first, added, epoch } = this.#backlog
    const isStale = added > this.#last && now - this.#madeAt >= FRESH_MS && this.isReplaceable(now)
    return this.#first === first?.sequence && this.#epoch === epoch && !isStale
  }

  /** Whether enough time has passed for another stall to look at the whole backlog. */
  isReplaceable(now: number): boolean {
    return now - this.#madeAt >= Math.floor(this.#examined / ENTRIES_PER_MS)
  }

  /**
   * Looks at the new entries. It returns those that have been given up, and the `excess` for which there is no room. While
   * `isWatching`, no transaction leaves, because the session would take its EXEC for the end of that WATCH.
   */
  examine(limit: HeldLimit, isWatching: boolean): { excess: Entry[]; leaving: Entry[] } {
    const [excess, leaving]: [Entry[], Entry[]] = [[], []]
    const isHeld = ({ isWaiting, since, position, command }: Entry): boolean =>
      isWaiting && since >= this.#terms.since && position === 0 && !command.isOwn && !command.isSettled
    const entries = this.#backlog.after(this.#last)
    this.#last = this.#backlog.added
    for (const { command } of entries) this.#repeats.set(command, this.#repeats.has(command))
    for (const unit of unitsOf(entries)) {
      const waiting = unit.filter((entry) => isHeld(entry) && !this.#isIndependent(entry))
      const bytes = waiting.reduce((sum, { data }) => sum + data.length, 0)
      const isRejected = waiting.length > 0 && this.#terms.hasLimits && !limit.allows(waiting.length, bytes)
      if (!isRejected) {
        this.commands += waiting.length
        this.bytes += bytes
      }
      const isAbandoned = (isRejected || unit.at(-1)?.command.isSettled) && !isWatching && isUnsentTransaction(unit)
      for (const entry of unit) {
        this.#examined++
        if (isRejected) excess.push(entry)
        if (isAbandoned) leaving.push(entry)
        else if (
          isRejected ||
          (entry.command.isSettled && !entry.hasReply && entry.kind !== 'read' && mayLeave(entry))
        ) {
          if (mayLeave(entry)) leaving.push(entry)
        } else if (this.#isIndependent(entry)) this.#passing.push(entry)
        else if (this.#mayPass) this.#barrier.add(entry.command, isWrite(entry))
      }
    }
    return { excess, leaving }
  }

  /** A second `exec()` of a pipeline queues the same objects again. They cannot be told apart, so they keep their places. */
  isRepeated(command: Sendable): boolean {
    return this.#repeats.get(command) === true
  }

  /** The next independent read that has not been sent. */
  nextUnsent(): Entry | undefined {
    for (let entry = this.#passing[this.#sent]; entry; entry = this.#passing[++this.#sent])
      if (entry.isWaiting) return entry
    return undefined
  }

  /** Takes the independent reads that have their replies, in their order. */
  takeReplied(): Entry[] {
    const from = this.#taken
    while (this.#passing[this.#taken]?.state === 'replied') this.#taken++
    const replied = this.#passing.slice(from, this.#taken)
    if (this.#taken === this.#passing.length) [this.#passing, this.#sent, this.#taken] = [[], 0, 0]
    return replied
  }

  #isIndependent(entry: Entry): boolean {
    const { kind, command, state } = entry
    const { name, isHarmless } = specOf(command)
    // The client's own INFO and PING are meant to come behind the writes. The cache's PING only has to follow invalidations.
    const isProbe = command.isOwn && isHarmless && !command.isQuery
    if (kind !== 'read' || state === 'in-doubt' || isProbe) return false
    return name !== 'script' && this.#mayPass?.(entry) === true && this.#barrier.allows(command)
  }
}
