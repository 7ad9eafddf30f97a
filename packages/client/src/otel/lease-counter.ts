import type { Listeners } from '../listen.js'
import type { TopologyEventBase } from '../topology/events.js'

/** How many write leases of one master name are in each state. Each cluster and set of `failover` options has its own. */
export interface LeaseCounts {
  readonly expired: number
  readonly waived: number
}

export interface LeaseTransition {
  readonly masterName: string
  readonly before: LeaseCounts
  readonly after: LeaseCounts
  /** The hold that the transition has ended, if any. */
  readonly hold?: { readonly tookMs: number; readonly reason: 'renewed' | 'waived' } | undefined
}

const NONE: LeaseCounts = { expired: 0, waived: 0 }

/** A hold that is reported as 0 ms long began at most this long before its end, by the times of the events. */
const MAX_INSTANT_HOLD_MS = 2

/**
 * Counts the leases by state. An event does not name its lease, but each `lease-renewed` ends one hold or one waiver, so
 * the counts always return to 0. The last client to close also emits that event.
 */
export class LeaseCounter {
  readonly #masters = new Map<string, LeaseCounts>()
  readonly #expiredAt = new Map<string, number>()
  readonly #onTransition: (transition: LeaseTransition) => void

  constructor(onTransition: (transition: LeaseTransition) => void) {
    this.#onTransition = onTransition
  }

  readonly listeners: Listeners = {
    'lease-expired': ({ masterName, at }) => {
      const { expired, waived } = this.#countsOf(masterName)
      this.#expiredAt.set(masterName, at)
      this.#enter(masterName, { expired: expired + 1, waived })
    },
    'lease-waived': ({ masterName, tookMs }) => {
      const { expired, waived } = this.#countsOf(masterName)
      // A client that has no room for the first write waives the lease without a hold.
      const hold = expired > 0 || tookMs > 0 ? ({ tookMs, reason: 'waived' } as const) : undefined
      this.#enter(masterName, { expired: Math.max(0, expired - 1), waived: waived + 1 }, hold)
    },
    'lease-renewed': (event) => {
      const { masterName, tookMs } = event
      const { expired, waived } = this.#countsOf(masterName)
      if (tookMs > 0 || (expired > 0 && (waived === 0 || this.#hasJustExpired(event))))
        this.#enter(masterName, { expired: Math.max(0, expired - 1), waived }, { tookMs, reason: 'renewed' })
      else this.#enter(masterName, { expired, waived: Math.max(0, waived - 1) })
    },
  }

  /** Returns every count to 0, because no event will do so after the recording has stopped. */
  reset(): void {
    for (const masterName of this.#masters.keys()) this.#enter(masterName, NONE)
  }

  #countsOf(masterName: string): LeaseCounts {
    return this.#masters.get(masterName) ?? NONE
  }

  #hasJustExpired({ masterName, at }: TopologyEventBase): boolean {
    return at - (this.#expiredAt.get(masterName) ?? -Infinity) <= MAX_INSTANT_HOLD_MS
  }

  #enter(masterName: string, after: LeaseCounts, hold?: LeaseTransition['hold']): void {
    const before = this.#countsOf(masterName)
    this.#masters.set(masterName, after)
    this.#onTransition({ masterName, before, after, hold })
  }
}
