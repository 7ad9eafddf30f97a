import { type Address, formatAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import { within } from '../base/within.js'
import type { Role } from '../server/role.js'
import type { Prober } from './probe.js'

const ASK_EVERY_MS = 100
const ANSWER_TIMEOUT_MS = 1000

/** Reports the role of the candidates of a stalled failover, again and again. A node that does not answer is retried. */
export class RoleWatch {
  readonly #prober: () => Prober | undefined
  readonly #clock: Clock
  readonly #report: (node: Address, role: Role) => void
  readonly #watched = new Map<string, AbortController>()

  constructor(prober: () => Prober | undefined, clock: Clock, report: (node: Address, role: Role) => void) {
    this.#prober = prober
    this.#clock = clock
    this.#report = report
  }

  /** Watches these nodes from now on, and no others. */
  watch(nodes: readonly Address[]): void {
    const wanted = nodes.map(formatAddress)
    for (const [key, stop] of this.#watched) {
      if (wanted.includes(key)) continue
      this.#watched.delete(key)
      stop.abort()
    }
    for (const node of nodes.filter((one) => !this.#watched.has(formatAddress(one)))) {
      const stop = new AbortController()
      this.#watched.set(formatAddress(node), stop)
      void this.#follow(node, stop.signal)
    }
  }

  async #follow(node: Address, stopped: AbortSignal): Promise<void> {
    while (!stopped.aborted) {
      await this.#askOnOneConnection(node, stopped).catch(() => {})
      await sleep(this.#clock, ASK_EVERY_MS, stopped).catch(() => {})
    }
  }

  async #askOnOneConnection(node: Address, stopped: AbortSignal): Promise<void> {
    const prober = this.#prober()
    if (prober === undefined) return
    const limit = { clock: this.#clock, ms: ANSWER_TIMEOUT_MS, late: new Error('no reply'), signal: stopped }
    const interview = await within(limit, (signal) => prober.interview(node, signal))
    try {
      for (;;) {
        const answer = await within(limit, (signal) => interview.askRole(signal))
        if (answer.type === 'refused' || stopped.aborted) return
        this.#report(node, answer.role)
        await sleep(this.#clock, ASK_EVERY_MS, stopped)
      }
    } finally {
      interview.end()
    }
  }
}
