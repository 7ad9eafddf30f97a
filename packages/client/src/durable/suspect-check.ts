import { isSuspect, runnerOf } from '../delivery/suspects.js'
import type { Entry } from './entry.js'
import { RETRY_MS } from './obstacles.js'
import type { ReadCheckParts } from './read-check.js'
import { queryReplication } from './replication-query.js'
import type { Wire } from './wire.js'

/** All commands behind a suspect wait too, so a replica that never follows must not hold it for long. */
const MAX_WAIT_MS = 10_000

/**
 * Keeps a durable client from stalling a new master before all replicas follow it. Sentinel would promote the replica that
 * still has the old master's higher offset, and so discard the writes that another replica has confirmed since.
 */
export class SuspectCheck {
  readonly #parts: ReadCheckParts
  #isCleared: boolean
  #isWanted = false
  #firstQuestionAt: number | undefined
  #nextQuestionAt = Number.NEGATIVE_INFINITY

  constructor(parts: ReadCheckParts) {
    this.#parts = parts
    this.#isCleared = !parts.durable
  }

  allows({ command }: Entry): boolean {
    if (this.#isCleared || !isSuspect(runnerOf(command))) return true
    this.#isWanted = this.#parts.connector.permissions.allows('info')
    return !this.#isWanted
  }

  /** Asks the master about its replicas if a suspect waits for that. The connection must be free. */
  maintain(wire: Wire): void {
    if (!this.#isWanted) return
    const { connector, clock } = this.#parts
    const askedAt = clock.now()
    if (askedAt < this.#nextQuestionAt) return
    this.#firstQuestionAt ??= askedAt
    const isOverdue = askedAt - this.#firstQuestionAt >= MAX_WAIT_MS
    this.#isWanted = false
    this.#nextQuestionAt = Number.POSITIVE_INFINITY
    queryReplication(wire, connector.permissions, ({ following }) => {
      this.#isCleared = isOverdue || !connector.watch.replication.isPartlyFollowed(following)
      this.#nextQuestionAt = askedAt + RETRY_MS
    })
  }
}
