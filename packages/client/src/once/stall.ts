import { KeySet } from '../commands/keys.js'
import { specOf } from '../commands/spec.js'
import type { Failover } from '../options/types.js'
import type { Backlog, Entry } from './backlog.js'

/** After this time, new entries are compared with a fresh count, because waiting commands may have been given up. */
const FRESH_MS = 50

/** A new count takes time in proportion to the backlog, so it waits a millisecond for each this many entries. */
const ENTRIES_PER_MS = 200

/** A pipeline waits whole or not at all. */
const unitsOf = (entries: readonly Entry[]): Entry[][] => {
  const units: Entry[][] = []
  for (const entry of entries) {
    if (!entry.command.pipelineIndex || units.length === 0) units.push([])
    units.at(-1)?.push(entry)
  }
  return units
}

const isWaiting = ({ isSent, hasReply, command }: Entry): boolean => !isSent && !hasReply && !command.isSettled

/** The end of a transaction changes the session, so it keeps its place even if it is rejected. */
const mayLeave = ({ kind, isSent }: Entry): boolean => !isSent && kind !== 'member' && kind !== 'direct'

/**
 * The commands that wait behind a write which the master refuses, or which too few replicas have. It looks at each entry once,
 * and is valid for as long as that write is the first of the backlog.
 */
export class Stall {
  commands = 0
  bytes = 0
  readonly #backlog: Backlog
  readonly #first: Entry | undefined
  readonly #epoch: number
  readonly #madeAt: number
  readonly #written = new KeySet()
  /** Whether a command waits that changes the connection, so that no read may pass it. */
  #isClosed = false
  #awaitsScripts = false
  #examined = 0
  /** The independent reads, which need not wait for the first entry, and how many have been sent and taken. */
  #passing: Entry[] = []
  #sent = 0
  #taken = 0

  constructor(backlog: Backlog, now: number) {
    this.#backlog = backlog
    this.#first = backlog.first
    this.#epoch = backlog.epoch
    this.#madeAt = now
  }

  isValid(now: number): boolean {
    const { first, last, epoch } = this.#backlog
    const isStale = last?.seenBy !== this && now - this.#madeAt >= FRESH_MS && this.isReplaceable(now)
    return this.#first === first && this.#epoch === epoch && !isStale
  }

  /** Whether enough time has passed for another stall to look at the whole backlog. */
  isReplaceable(now: number): boolean {
    return now - this.#madeAt >= Math.floor(this.#examined / ENTRIES_PER_MS)
  }

  /**
   * Looks at the new entries. It returns those that have been given up, and the `excess` for which there is no room. The limits
   * apply to the commands that were issued after `since`, when the obstacle was known.
   */
  examine({ maxHeldCommands, maxHeldBytes }: Failover, since: number): { excess: Entry[]; leaving: Entry[] } {
    const [excess, leaving]: [Entry[], Entry[]] = [[], []]
    const isNew = (entry: Entry): boolean => entry.since >= since && entry.position === 0 && !entry.command.isOwn
    for (const unit of unitsOf(this.#backlog.newest(({ seenBy }) => seenBy === this))) {
      const waiting = unit.filter((entry) => isWaiting(entry) && isNew(entry) && !this.#isIndependent(entry))
      const bytes = waiting.reduce((sum, { data }) => sum + data.length, this.bytes)
      const isOver = this.commands + waiting.length > maxHeldCommands || bytes > maxHeldBytes
      const isRejected = isOver && waiting.length > 0
      if (!isRejected) {
        this.commands += waiting.length
        this.bytes = bytes
      }
      for (const entry of unit) {
        entry.seenBy = this
        this.#examined++
        if (isRejected) excess.push(entry)
        if (isRejected || (entry.command.isSettled && !entry.hasReply && entry.kind !== 'read' && mayLeave(entry))) {
          if (mayLeave(entry)) leaving.push(entry)
        } else if (this.#isIndependent(entry)) this.#passing.push(entry)
        else this.#note(entry)
      }
    }
    return { excess, leaving }
  }

  /** The next independent read that has not been sent. */
  nextUnsent(): Entry | undefined {
    for (let entry = this.#passing[this.#sent]; entry; entry = this.#passing[++this.#sent])
      if (!entry.isSent && !entry.hasReply) return entry
    return undefined
  }

  /** Takes the independent reads that have their replies, in their order. */
  takeReplied(): Entry[] {
    const from = this.#taken
    while (this.#passing[this.#taken]?.hasReply && !this.#passing[this.#taken]?.isIncomplete) this.#taken++
    const replied = this.#passing.slice(from, this.#taken)
    if (this.#taken === this.#passing.length) [this.#passing, this.#sent, this.#taken] = [[], 0, 0]
    return replied
  }

  #isIndependent({ kind, command, doubt, keys }: Entry): boolean {
    const { isHarmless, runsScript, runsReadOnlyScript } = specOf(command)
    // The client's own INFO and PING are meant to come behind the writes.
    if (kind !== 'read' || doubt || this.#isClosed || (command.isOwn && isHarmless)) return false
    return !(this.#awaitsScripts && (runsScript || runsReadOnlyScript)) && !this.#written.overlaps(keys)
  }

  #note({ kind, command, keys }: Entry): void {
    const { name, control, altersConnection, subscription } = specOf(command)
    if (kind !== 'direct' && kind !== 'read') this.#written.add(keys)
    if (kind !== 'direct') return
    this.#awaitsScripts ||= name === 'script'
    this.#isClosed ||= altersConnection || control !== undefined || subscription !== undefined
  }
}
