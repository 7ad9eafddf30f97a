import { type Address, formatAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import type { Random } from '../base/random.js'
import { reconnectDelay } from '../base/reconnect-delay.js'
import { sleep } from '../base/sleep.js'
import { within } from '../base/within.js'
import type { Identity, Role } from '../server/role.js'
import type { Prober } from './probe.js'

/** Sentinel ends a replica's connections when it promotes it; where it may not, this is how late the promotion is seen. */
const ASK_EVERY_MS = 1000
/** A replica that takes longer to be reached, or to answer, is tried again. */
const ANSWER_TIMEOUT_MS = 1000

/** What a node said of itself last. */
type Introduction = Pick<Identity, 'runId'> & { readonly role: Role }

/**
 * Notices promotions that nobody has announced. Only the sentinel that leads a failover says whom it promotes, and the
 * others learn of it a second later: where one is not heard, that second's writes would go to the old master.
 *
 * Sentinel promotes a replica in one transaction with CLIENT KILL, so an idle connection to each replica tells within
 * milliseconds. That costs one small question a second and replica.
 */
export class PromotionWatch {
  readonly #prober: () => Prober | undefined
  readonly #clock: Clock
  readonly #random: Random
  readonly #promoted: (replica: Address) => void
  readonly #watched = new Map<string, AbortController>()

  constructor(
    prober: () => Prober | undefined,
    { clock, random }: { readonly clock: Clock; readonly random: Random },
    promoted: (replica: Address) => void,
  ) {
    this.#prober = prober
    this.#clock = clock
    this.#random = random
    this.#promoted = promoted
  }

  /** Watches these replicas from now on, and no others. */
  watch(replicas: readonly Address[]): void {
    const wanted = new Map(replicas.map((replica) => [formatAddress(replica), replica]))
    for (const [key, stop] of this.#watched) {
      if (wanted.has(key)) continue
      this.#watched.delete(key)
      stop.abort()
    }
    for (const [key, replica] of wanted) {
      if (this.#watched.has(key)) continue
      const stop = new AbortController()
      this.#watched.set(key, stop)
      void this.#follow(replica, stop.signal)
    }
  }

  /** Never rejects. */
  async #follow(replica: Address, stopped: AbortSignal): Promise<void> {
    let before: Introduction | undefined
    let failures = 0
    const answered = (now: Introduction) => {
      // One that calls itself master from the start may be a former one that nobody has demoted yet, and one with
      // another run id has been started anew.
      const isPromoted = before?.role === 'slave' && now.role === 'master' && before.runId === now.runId
      before = now
      failures = Math.min(failures, 1)
      if (isPromoted && !stopped.aborted) this.#promoted(replica)
    }
    while (!stopped.aborted) {
      const since = this.#clock.now()
      await this.#stay(replica, stopped, answered).catch(() => {})
      if (this.#clock.now() - since > ASK_EVERY_MS && failures === 1) failures = 0
      // A connection that has lasted may have ended because of a promotion: the next one is opened at once.
      if (failures++ > 0)
        await sleep(this.#clock, reconnectDelay('candidate', failures, this.#random()), stopped).catch(() => {})
    }
  }

  /** Stays connected, and asks now and then. Rejects when the connection ends, fails, or is of no use. */
  async #stay(replica: Address, stopped: AbortSignal, answered: (now: Introduction) => void): Promise<never> {
    const prober = this.#prober()
    if (prober === undefined) throw new Error('no client is left')
    const interview = await this.#within(stopped, (signal) => prober.interview(replica, signal))
    const ended = new AbortController()
    interview.whenEnded(() => ended.abort())
    const signal = AbortSignal.any([stopped, ended.signal])
    try {
      for (;;) {
        const answer = await this.#within(signal, (limited) => interview.askRoleAndIdentity(limited))
        if (answer.type === 'refused') throw answer.reason
        answered(answer)
        await sleep(this.#clock, ASK_EVERY_MS, signal)
      }
    } finally {
      interview.end()
    }
  }

  #within<T>(signal: AbortSignal, task: (signal: AbortSignal) => Promise<T>): Promise<T> {
    return within({ clock: this.#clock, ms: ANSWER_TIMEOUT_MS, late: new Error('no reply'), signal }, task)
  }
}
