import { type Address, sameAddress } from '../base/address.js'
import { afterSteps } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { DeliveryOptions } from '../delivery/options.js'
import { hasSurvived } from '../replication/lineage.js'
import { type ServerDescription, serverOf } from '../server/description.js'
import type { ReplicationInfo } from '../server/replication.js'
import { askOnce, type Identity } from '../server/role.js'
import { ATTEMPTS } from './node-check.js'

const POLL_MS = 10

type SurvivalParts = Pick<DeliveryOptions, 'redis' | 'connector' | 'clock' | 'failover'>

/** Finds out whether the writes on the node that is connected now outlast its failover. */
export class SurvivalCheck {
  readonly #parts: SurvivalParts
  readonly #node: Address | undefined
  readonly #server: ServerDescription | undefined
  readonly #limit = new AbortController()
  #stopWatching: (() => void) | undefined
  #stopTimer: (() => void) | undefined
  #onCalledOff: (() => void) | undefined

  constructor(parts: SurvivalParts) {
    this.#parts = parts
    this.#node = parts.connector.target
    this.#server = serverOf(parts.redis.socket)
  }

  get isReplaced(): boolean {
    return !sameAddress(this.#parts.connector.watch.master, this.#node)
  }

  /**
   * Resolves with `true` if the next master has what the node has executed so far, or up to the offset `needed`, or if the
   * failover ends without a switch. It waits no longer than a held write does, and never rejects.
   */
  async run(needed: () => number): Promise<boolean> {
    const { connector, clock } = this.#parts
    const { watch } = connector
    this.#stopWatching ??= watch.onChange(this.#changed)
    this.#applyLimit()
    // The first offset of a master is kept: it is the lowest one that is certainly behind these writes.
    let old = await this.#askOld()
    while (!this.#isCalledOff) {
      if (this.#limit.signal.aborted || connector.isDisconnecting) return false
      const hasOwnOffset = old && (old.role === 'master' || old.history === this.#server?.replication?.history)
      const next = hasOwnOffset ? await this.#ask(this.isReplaced ? watch.master : watch.candidate) : undefined
      const verdict = old ? hasSurvived({ ...old, offset: Math.min(old.offset, needed()) }, next?.replication) : false
      // Until the switch, the failover can still be called off.
      if (verdict || (verdict === false && this.isReplaced)) return verdict
      await sleep(clock, POLL_MS)
      if (old?.role === 'slave') old = await this.#askOld()
    }
    return true
  }

  /** After {@link run} has given up, calls `listener` if the failover still ends without a switch. */
  whenCalledOff(listener: () => void): void {
    this.#onCalledOff = listener
    this.#changed()
  }

  abort(): void {
    this.#limit.abort()
  }

  end(): void {
    this.#stopWatching?.()
    this.#stopTimer?.()
  }

  get #isCalledOff(): boolean {
    return !this.isReplaced && !this.#parts.connector.watch.isFenced
  }

  readonly #changed = (): void => {
    this.#applyLimit()
    // A node that has been replaced may have lost its writes, even if it becomes the master again.
    if (this.isReplaced) this.#onCalledOff = undefined
    else if (this.#isCalledOff) this.#onCalledOff?.()
  }

  /** After the switch, held writes wait for nothing but this check, so it gets only half of their time. */
  #applyLimit(): void {
    const { connector, clock, failover } = this.#parts
    if (this.#isCalledOff || connector.watch.isOverdue) this.#limit.abort()
    else if (this.isReplaced)
      this.#stopTimer ??= afterSteps(clock, failover.fenceTimeoutMs / 2, () => this.#limit.abort())
  }

  async #askOld(attempts = ATTEMPTS): Promise<ReplicationInfo | undefined> {
    const answer = await this.#ask(this.#node)
    if (answer === undefined) return attempts > 1 ? this.#askOld(attempts - 1) : undefined
    // A server that has restarted knows nothing about the writes of its predecessor.
    return answer.runId === this.#server?.runId ? answer.replication : undefined
  }

  async #ask(node: Address | undefined): Promise<Identity | undefined> {
    return node && askOnce(this.#parts.connector, node, this.#limit.signal).catch(() => undefined)
  }
}
