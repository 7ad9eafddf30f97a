import type { Listeners } from '../listen.js'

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

/**
 * Counts the leases by state. An event does not name its lease, but each `lease-renewed` ends one hold or one waiver, so
 * the counts always return to 0. The last client to close also emits that event.
 */
export class LeaseCounter {
  readonly #masters = new Map<string, LeaseCounts>()
  readonly #onTransition: (transition: LeaseTransition) => void

  constructor(onTransition: (transition: LeaseTransition) => void) {
    this.#onTransition = onTransition
  }

  readonly listeners: Listeners = {
    'lease-expired': ({ masterName }) => {
      const { expired, waived } = this.#countsOf(masterName)
      this.#enter(masterName, { expired: expired + 1, waived })
    },
    'lease-waived': ({ masterName, tookMs }) => {
      const { expired, waived } = this.#countsOf(masterName)
      this.#enter(masterName, { expired: Math.max(0, expired - 1), waived: waived + 1 }, { tookMs, reason: 'waived' })
    },
    'lease-renewed': ({ masterName, tookMs, wasWaived }) => {
      const { expired, waived } = this.#countsOf(masterName)
      if (wasWaived) this.#enter(masterName, { expired, waived: Math.max(0, waived - 1) })
      else this.#enter(masterName, { expired: Math.max(0, expired - 1), waived }, { tookMs, reason: 'renewed' })
    },
  }

  /** Returns every count to 0, because no event will do so after the recording has stopped. */
  reset(): void {
    for (const masterName of this.#masters.keys()) this.#enter(masterName, NONE)
  }

  #countsOf(masterName: string): LeaseCounts {
    return this.#masters.get(masterName) ?? NONE
  }

  #enter(masterName: string, after: LeaseCounts, hold?: LeaseTransition['hold']): void {
    const before = this.#countsOf(masterName)
    this.#masters.set(masterName, after)
    this.#onTransition({ masterName, before, after, hold })
  }
}
