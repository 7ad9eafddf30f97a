import type { Ledger } from '../ledger.js'
import type { DeliveryOptions } from '../options.js'
import type { NodeCheck } from './node-check.js'

/** How often a master that has too few replicas is tried again. */
const INTERVAL_MS = 50

export interface ReplicaWaitParts extends Pick<DeliveryOptions, 'failover' | 'clock'> {
  readonly ledger: Ledger
  /** Sends the first held write, or transaction, if the gate waits for nothing but the replicas. Returns whether it did. */
  readonly releaseFirst: () => boolean
  /** Called when the gate has to look at its input again. */
  readonly changed: () => void
}

/**
 * Keeps writes held while the master replies NOREPLICAS. Only the first write is tried meanwhile, so that no later one can
 * overtake it when the replicas come back. A script is not started again; the node's state is checked instead.
 */
export class ReplicaWait {
  readonly #parts: ReplicaWaitParts
  #wait: { cancel: () => void } | undefined

  constructor(parts: ReplicaWaitParts) {
    this.#parts = parts
  }

  get isWaiting(): boolean {
    return this.#wait !== undefined
  }

  /** `since` is the time of the first refusal. `check` is given if the first write is a script. */
  start(since: number, check: NodeCheck | undefined): void {
    const { clock, failover, changed } = this.#parts
    const wait = { cancel: () => {} }
    const attempt = async (): Promise<void> => {
      // At the limit everything is sent once more, and the callers get the server's own errors.
      const isOver = clock.now() - since >= failover.fenceTimeoutMs
      const mustWait = !isOver && (await (check ? check('not-now') : this.#tryFirst()))
      if (this.#wait !== wait) return
      if (mustWait) wait.cancel = clock.after(INTERVAL_MS, () => void attempt())
      else {
        this.#wait = undefined
        changed()
      }
    }
    this.#wait = wait
    wait.cancel = clock.after(INTERVAL_MS, () => void attempt())
  }

  cancel(): void {
    this.#wait?.cancel()
    this.#wait = undefined
  }

  /** Resolves with whether to wait on. If the write is refused again, its new tail keeps the gate closed. */
  async #tryFirst(): Promise<boolean> {
    const { ledger, releaseFirst } = this.#parts
    if (!releaseFirst()) return true
    const last = ledger.lastInFlight
    if (last) await new Promise<void>((resolve) => ledger.whenGone(last, resolve))
    return false
  }
}
