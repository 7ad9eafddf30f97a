import type { Clock } from '../base/clock.js'
import { effectOf, isDestructive } from '../commands/effects.js'
import { KeySet, type Keys } from '../commands/keys.js'
import { type Effect, specOf } from '../commands/spec.js'
import { isDisposable } from '../delivery/history.js'
import type { Sendable } from '../ioredis/command.js'
import { keysChangedBy, keysUsedBy, type SourceLookup } from '../session/ordering.js'
import { membersOf } from '../session/transactions.js'
import type { MasterFacts } from '../topology/master-facts.js'
import type { Backlog } from './backlog.js'
import { type Entry, isExec, isWrite, kindOf } from './entry.js'
import type { AppScript } from './scripts.js'

/** What a write can do, and to which keys. */
interface Change {
  readonly keys: Keys
  readonly effect: Effect
}

/** What later writes can do to the data of a read. `overwritten` includes its removal. */
export type Hazard = 'extended' | 'overwritten'

/** A reply is overdue once it has taken this many times as long as the last one. */
const OVERDUE_FACTOR = 2

/** SCAN returns no values, and promises nothing about a key that is removed during the iteration. */
const toleratesWrites = ({ command }: Entry): boolean => specOf(command).name === 'scan'

/** For each key, the highest number that it was added with. Numbers must be added in ascending order. */
class KeyIndex {
  readonly #byKey = new Map<string, number>()
  #ofAny = 0
  #highest = 0

  add(keys: Keys, number: number): void {
    if (keys === 'any') this.#ofAny = number
    else for (const key of keys) this.#byKey.set(key, number)
    if (keys.length > 0) this.#highest = number
  }

  /** 0 if none of the keys was added. */
  highest(keys: Keys): number {
    if (keys === 'any') return this.#highest
    return keys.reduce((highest, key) => Math.max(highest, this.#ofAny, this.#byKey.get(key) ?? 0), 0)
  }
}

/** The sequence numbers of the writes behind `from`. It is rebuilt once the cursor has passed `validUntil`. */
interface Lookahead {
  readonly from: number
  readonly validUntil: number
  upTo: number
  readonly extended: KeyIndex
  readonly overwritten: KeyIndex
}

/** A read that has been sent, and whose reply is not stored. */
interface Exposed {
  readonly read: Entry
  readonly sentAt: number
}

/**
 * A read whose reply is lost has to be sent again, and would then see the client's later writes. This finds the writes that
 * can destroy what a read has seen:
 *
 * - If such a write is queued when the read is sent, the server stores the read's reply.
 * - If it is issued later, it waits only for a reply that is overdue. Waiting for each would add a round trip to many writes.
 * - If a reply is lost that was neither stored nor awaited, and the write has run, the read is rejected.
 */
export class Hazards {
  readonly #clock: Clock
  readonly #backlog: Backlog
  readonly #facts: MasterFacts
  readonly #scriptOf: (command: Sendable) => AppScript | undefined
  readonly #sourceOf: SourceLookup = (command) => this.#scriptOf(command)?.source
  #lookahead: Lookahead | undefined
  readonly #exposed: Exposed[] = []
  /** For the keys of those reads, 1 more than the time of the last send. Each dispatch collects them again. */
  #exposedKeys: KeyIndex | undefined
  /** How long the last of them has taken. */
  #usualMs = 0

  constructor(
    backlog: Backlog,
    facts: MasterFacts,
    clock: Clock,
    scriptOf: (command: Sendable) => AppScript | undefined,
  ) {
    this.#clock = clock
    this.#backlog = backlog
    this.#facts = facts
    this.#scriptOf = scriptOf
  }

  /** What the writes that are queued behind an entry can do to the data that it reads. */
  of(entry: Entry): Hazard | undefined {
    if (entry.next === undefined || isDisposable(entry.command)) return undefined
    const { overwritten, extended } = this.#lookBehind(entry)
    if (overwritten.highest('any') <= entry.sequence && extended.highest('any') <= entry.sequence) return undefined
    const keys = this.#keysReadBy(entry)
    if (overwritten.highest(keys) > entry.sequence) return 'overwritten'
    return extended.highest(keys) > entry.sequence ? 'extended' : undefined
  }

  /** The commands of a transaction that read what a later one of them can remove. */
  removedIn(members: readonly Entry[]): Set<Entry> {
    const [removed, keys] = [new Set<Entry>(), new KeySet()]
    for (const member of members.toReversed()) {
      if (keys.overlaps(this.#keysReadBy(member))) removed.add(member)
      const change = this.#changeOfMember(member.command)
      if (change?.effect === 'removes') keys.add(change.keys)
    }
    return removed
  }

  /** A read has been sent whose reply is not stored, so a write may have to wait for it. */
  expose(read: Entry): void {
    if (isDisposable(read.command)) return
    const sentAt = this.#clock.now()
    this.#exposedKeys?.add(this.#keysReadBy(read), sentAt + 1)
    this.#exposed.push({ read, sentAt })
  }

  /** Replies have arrived, or may have. */
  refresh(): void {
    this.#exposedKeys = undefined
    if (this.#backlog.cursor === undefined) this.#lookahead = undefined
    if (this.#exposed.length === 0) return
    // Replies arrive in order, so this usually frees every answered read.
    const unanswered = this.#exposed.findIndex(({ read }) => read.state === 'sent')
    const last = this.#exposed.splice(0, unanswered < 0 ? this.#exposed.length : unanswered).at(-1)
    if (last) this.#usualMs = this.#clock.now() - last.sentAt
  }

  /** Whether a write has to wait for the reply to an earlier read: one that is overdue, or that was sent in the write's tick or later. */
  holds(write: Entry): boolean {
    if (this.#exposed.length === 0) return false
    const [oldest, newest] = [this.#exposed[0], this.#exposed.at(-1)] as [Exposed, Exposed]
    const isOverdue = this.#clock.now() - oldest.sentAt > OVERDUE_FACTOR * this.#usualMs
    const from = isOverdue ? 0 : write.since
    const changes = newest.sentAt >= from ? this.#changesOf(write).filter(({ effect }) => isDestructive(effect)) : []
    if (changes.length === 0) return false
    if (this.#exposedKeys === undefined) {
      this.#exposedKeys = new KeyIndex()
      for (const { read, sentAt } of this.#exposed)
        if (read.state === 'sent') this.#exposedKeys.add(this.#keysReadBy(read), sentAt + 1)
    }
    const index = this.#exposedKeys
    return changes.some(({ keys }) => index.highest(keys) >= from + 1)
  }

  /** After a lost connection: for each entry, the position of the first sent write behind it that can destroy what it reads. */
  overwrittenAt(): Map<Entry, number> {
    const [found, index] = [new Map<Entry, number>(), new KeyIndex()]
    const positions: number[] = []
    for (let entry = this.#backlog.last; entry; entry = entry.previous) {
      const isAtRisk = positions.length > 0 && !toleratesWrites(entry)
      const position = isAtRisk ? positions[index.highest(this.#keysReadBy(entry)) - 1] : undefined
      if (position !== undefined) found.set(entry, position)
      if (entry.position === 0) continue
      for (const { keys } of this.#changesOf(entry).filter(({ effect }) => isDestructive(effect)))
        index.add(keys, positions.push(entry.position))
    }
    return found
  }

  #lookBehind({ sequence }: Entry): Lookahead {
    const { added } = this.#backlog
    let lookahead = this.#lookahead
    if (!lookahead || sequence < lookahead.from || sequence > lookahead.validUntil) {
      const [extended, overwritten] = [new KeyIndex(), new KeyIndex()]
      lookahead = { from: sequence, validUntil: added, upTo: sequence, extended, overwritten }
      this.#lookahead = lookahead
    }
    if (lookahead.upTo === added) return lookahead
    for (const entry of this.#backlog.after(lookahead.upTo)) {
      for (const change of this.#changesOf(entry)) {
        const index = isDestructive(change.effect) ? lookahead.overwritten : lookahead.extended
        if (change.effect !== 'none') index.add(change.keys, entry.sequence)
      }
    }
    lookahead.upTo = added
    return lookahead
  }

  #keysReadBy(entry: Entry): Keys {
    entry.usedKeys ??= keysUsedBy(entry.command, this.#sourceOf)
    return entry.usedKeys
  }

  #changesOf(entry: Entry): readonly Change[] {
    const { kind, command } = entry
    if (kind !== 'member') return isWrite(entry) ? [this.#changeOf(command)] : []
    return isExec(command) ? membersOf(command).flatMap((member) => this.#changeOfMember(member) ?? []) : []
  }

  #changeOfMember(command: Sendable): Change | undefined {
    const kind = kindOf(command, this.#facts)
    return kind === 'write' || kind === 'blocking' ? this.#changeOf(command) : undefined
  }

  #changeOf(command: Sendable): Change {
    const effect = specOf(command).runsScript ? (this.#scriptOf(command)?.effect ?? 'removes') : effectOf(command)
    return { keys: keysChangedBy(command, this.#sourceOf), effect }
  }
}
