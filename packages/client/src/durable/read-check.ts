import type { Clock } from '../base/clock.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import { WAIT_SLICE_MS } from '../replication/wait-loop.js'
import { type Entry, isWrite } from './entry.js'
import { queryReplication } from './replication-query.js'
import type { Durability } from './rounds.js'
import type { Wire } from './wire.js'

/** The evidence for one read also covers those that are issued within this time. */
const FRESH_MS = 100

export interface ReadCheckParts {
  readonly connector: TopologyConnector
  readonly clock: Clock
  /** Without it, every read is sent. */
  readonly durable: Durability | undefined
}

/** A health check shows no data. The cache's own PING vouches for what it has stored. */
const showsMastersData = ({ kind, command }: Entry): boolean =>
  kind === 'member' || (kind === 'read' && (command.isQuery || !(command.isOwn || specOf(command).isHarmless)))

/**
 * Keeps a durable client from reading a master that may have been replaced. The rule is that of its writes: either the sentinels
 * rule out a failover, or every replica that they could promote still follows this master.
 */
export class ReadCheck {
  /** Since when reads have waited although the master has been asked about its replicas. */
  failingSince: number | undefined
  readonly #parts: ReadCheckParts
  /** The reads that were issued by this time may be sent. */
  #clearedUntil: number
  #isWanted = false
  #nextQuestionAt = Number.NEGATIVE_INFINITY

  constructor(parts: ReadCheckParts) {
    this.#parts = parts
    this.#clearedUntil = parts.durable ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY
  }

  /** A user without WAIT has neither the replicas' word nor the write lease, so its writes follow the same rule. */
  appliesTo(entry: Entry): boolean {
    return showsMastersData(entry) || (isWrite(entry) && !this.#parts.connector.permissions.allows('wait'))
  }

  allows(entry: Entry): boolean {
    const { since } = entry
    if (since <= this.#clearedUntil || !this.appliesTo(entry)) return true
    const { watch, permissions } = this.#parts.connector
    watch.renewContact()
    // A process that has stalled hears from the sentinels, and of their candidate, before it knows their new master.
    const mayBeReplaced = watch.isFenced || watch.mayHaveFailedOver(Math.max(since, watch.switchedAt))
    const isInDoubt = mayBeReplaced && watch.replication.hasSuccessor
    // The write lease is off for a user without INFO too.
    this.#isWanted = isInDoubt && permissions.allows('info')
    if (!this.#isWanted) this.#clear(since)
    return !this.#isWanted
  }

  /** Asks the master about its replicas if a read waits for that. The connection must be free. */
  maintain(wire: Wire): void {
    if (!this.#isWanted) return
    const { connector, clock } = this.#parts
    const askedAt = clock.now()
    if (askedAt < this.#nextQuestionAt) return
    this.#isWanted = false
    this.#nextQuestionAt = Number.POSITIVE_INFINITY
    queryReplication(wire, connector.permissions, ({ following }) => {
      const isFollowed = connector.watch.replication.confirmedOffset(following) >= 0
      this.#nextQuestionAt = isFollowed ? askedAt : askedAt + WAIT_SLICE_MS
      if (isFollowed) this.#clear(askedAt)
      else this.failingSince ??= askedAt
    })
  }

  #clear(at: number): void {
    this.#clearedUntil = Math.max(this.#clearedUntil, at + FRESH_MS)
    this.failingSince = undefined
  }
}
