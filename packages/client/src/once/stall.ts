import { KeySet } from '../commands/keys.js'
import { specOf } from '../commands/spec.js'
import type { Failover } from '../options/types.js'
import type { Backlog, Entry } from './backlog.js'

/** What a {@link Stall} has found among the new entries. */
export interface Findings {
  /** The reads that depend on no write ahead of them. */
  readonly independent: Entry[]
  /** The entries for which there is no room. */
  readonly excess: Entry[]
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
  readonly #written = new KeySet()
  /** Whether a command waits that changes the connection, so that no read may overtake it. */
  #isClosed = false

  constructor(backlog: Backlog) {
    this.#backlog = backlog
    this.#first = backlog.first
    this.#epoch = backlog.epoch
  }

  get isValid(): boolean {
    return this.#first === this.#backlog.first && this.#epoch === this.#backlog.epoch
  }

  /** The limits apply to the commands that were issued after `since`, when the obstacle was known. */
  examine({ maxHeldCommands, maxHeldBytes }: Failover, since: number): Findings {
    const findings: Findings = { independent: [], excess: [] }
    for (const unit of unitsOf(this.#backlog.newest(({ seenBy }) => seenBy === this))) {
      const waiting = unit.filter((entry) => {
        const isIndependent = this.#isIndependent(entry)
        entry.seenBy = this
        if (isIndependent) findings.independent.push(entry)
        else if (entry.kind === 'direct') this.#isClosed = true
        else if (entry.kind !== 'read') this.#written.add(entry.keys)
        return !isIndependent && !entry.isSent && !entry.hasReply
      })
      const bytes = waiting.reduce((sum, { data }) => sum + data.length, this.bytes)
      const isOver = this.commands + waiting.length > maxHeldCommands || bytes > maxHeldBytes
      if (isOver && waiting.every((entry) => isNew(entry, since)))
        for (const entry of waiting) findings.excess.push(entry)
      else {
        this.commands += waiting.length
        this.bytes = bytes
      }
    }
    return findings
  }

  #isIndependent({ kind, command, doubt, keys }: Entry): boolean {
    // The client's own INFO and PING are meant to come behind the writes.
    if (kind !== 'read' || doubt || this.#isClosed || (command.isOwn && specOf(command).isHarmless)) return false
    return !this.#written.overlaps(keys)
  }
}

const isNew = (entry: Entry, since: number): boolean =>
  entry.since >= since && entry.position === 0 && !entry.command.isOwn
