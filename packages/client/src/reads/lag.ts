import type { HistoryPoint, ReplicationInfo } from '../server/replication.js'

/** How far a master is, and what it was before its promotion. */
type MasterPoint = HistoryPoint & Pick<ReplicationInfo, 'formerHistory' | 'formerEnd'>

/** Whoever has `offset` bytes of the master's history has everything that was acknowledged before `at`. */
interface Mark {
  readonly offset: number
  readonly at: number
}

/** Marks that are closer together tell nothing more. */
const SPACING_MS = 5

/** Replicas that are further behind are not told apart. */
const KEPT_MS = 60_000

/** Whether a node has less data than another. A promoted node counts on where it was, but its former history may go further. */
export const isBehind = (node: MasterPoint, other: MasterPoint): boolean =>
  other.formerHistory === node.history || (node.formerHistory !== other.history && node.offset < other.offset)

/**
 * What the master has had, and when. A replica that is cut off knows nothing of its lag, and no two clocks agree: so the
 * master's offset is noted with the moment at which it was asked, and a replica that reaches it is as new as that.
 */
export class MasterMarks {
  #history = ''
  /** The one that the master was in before it was promoted, and the first byte of that which it does not have. */
  #former = { history: '', end: 0 }
  #marks: Mark[] = []

  /** The last one; `undefined` until the master has been heard. */
  get latest(): Mark | undefined {
    return this.#marks.at(-1)
  }

  /** The master was asked at `at`, and answered this. */
  add({ history, offset, formerHistory, formerEnd }: MasterPoint, at: number): void {
    // A promoted replica goes on counting where it was, and its replicas are in the old history until they have found it.
    if (formerHistory !== this.#history && history !== this.#history) this.#marks = []
    this.#history = history
    this.#former = { history: formerHistory, end: formerEnd }
    const [beforeLast, last] = this.#marks.slice(-2)
    // The last one stays until the next is far enough from the one before: else a slow replica would never reach any.
    if (beforeLast && last && last.at - beforeLast.at < SPACING_MS) this.#marks.pop()
    this.#marks.push({ offset, at })
    while ((this.#marks[0]?.at ?? at) < at - KEPT_MS) this.#marks.shift()
  }

  /** Since when a replica may lack something; -Infinity where it has another history. */
  reachedBy(replica: HistoryPoint): number {
    const had = this.#had(replica)
    return this.#marks.findLast((mark) => mark.offset <= had)?.at ?? Number.NEGATIVE_INFINITY
  }

  /** How many bytes a replica lacked when it was asked. */
  missingTo(replica: HistoryPoint): number {
    const { latest } = this
    return latest ? Math.max(0, latest.offset - this.#had(replica)) : Number.POSITIVE_INFINITY
  }

  /** How much of the master's data a replica has. */
  #had({ history, offset }: HistoryPoint): number {
    if (history === this.#history) return offset
    return history === this.#former.history ? Math.min(offset, this.#former.end - 1) : Number.NEGATIVE_INFINITY
  }
}
