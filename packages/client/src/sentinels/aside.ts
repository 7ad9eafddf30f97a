import { backoffMs } from '../base/reconnect-delay.js'

/**
 * Why a reachable sentinel is temporarily ignored: it sends too many messages, keeps reporting a master that the
 * majority contradicts, or announces failovers that do not happen.
 */
export type AsideReason = 'floods' | 'contradicts' | 'unfulfilled'

const MEANING: Readonly<Record<AsideReason, string>> = {
  floods: 'sent too many messages',
  contradicts: 'reports a master that the majority of the sentinels does not know',
  unfulfilled: 'announced failovers that did not happen',
}

/** A sentinel that is given up for a while, though its connection is in order. */
export class PutAside extends Error {
  readonly reason: AsideReason

  constructor(reason: AsideReason) {
    super(MEANING[reason])
    this.reason = reason
  }
}

const FIRST_MS = 60_000
const LONGEST_MS = 3_600_000

/** How long a sentinel is ignored. The previous period, `beforeMs`, doubles unless it has behaved for longer than that. */
export const asideMs = (goodMs: number, beforeMs: number): number =>
  beforeMs === 0 || goodMs > beforeMs ? FIRST_MS : backoffMs({ firstMs: beforeMs, maxMs: LONGEST_MS }, 1)

/** A failover of one master with ten replicas makes some sixty events, within seconds. */
const MOST_EVENTS = 500
const WITHIN_MS = 1000

/** Counts what one sentinel says about masters that somebody watches. */
export class EventLimit {
  #since = Number.NEGATIVE_INFINITY
  #events = 0

  /** Whether one more is still within reason. */
  allows(now: number): boolean {
    if (now - this.#since > WITHIN_MS) {
      this.#since = now
      this.#events = 0
    }
    return ++this.#events <= MOST_EVENTS
  }

  /** The time spent on an event does not count, or a slow process would never reach the limit. */
  handled(tookMs: number): void {
    this.#since += tookMs
  }
}
