import { channel } from 'node:diagnostics_channel'
import type { ClientEventBase } from '../base/client-name.js'
import { nextTick } from '../base/clock.js'
import { warnOnce } from '../base/warn.js'

/** Why a client with `durable: 'preferred'` does not wait for a replica. */
export type WaiverReason = 'no-replica' | 'replicas-silent' | 'wait-refused' | 'closing'

/** Why a client protects its writes less than its options ask for. */
export type ProtectionReason = WaiverReason | 'marker-refused'

/** What a client does for its writes now. */
export interface Protection {
  /**
   * - `durable`: a write waits for a replica, and runs exactly once.
   * - `replicated`: it waits for a replica, and is retried only if that is harmless.
   * - `once`: it runs exactly once, and a failover can lose it.
   * - `none`: a failover can lose it, and it is retried as the option `resend` says.
   */
  readonly level: 'durable' | 'replicated' | 'once' | 'none'
  /** `null` if this is the level that the options ask for. */
  readonly reason: ProtectionReason | null
}

/** The event `protection-changed`. */
export interface ProtectionChangedEvent extends Protection, ClientEventBase {
  readonly previous: Protection
  /** What this means for writes, and how to restore the protection. The text can change between versions. */
  readonly message: string
}

const UNCONFIRMED = 'writes go on without a replica, and a failover can lose them'

const WAIVERS: Readonly<Record<WaiverReason, string>> = {
  'no-replica': `${UNCONFIRMED}, because no replica can be promoted. Start one, or set durable: false if none is planned`,
  'replicas-silent': `${UNCONFIRMED}, because no replica confirms them. Check the replicas with switchmaster doctor`,
  'wait-refused': `${UNCONFIRMED}, because the server refuses WAIT. Grant +wait`,
  closing: `the client is closing, and ${UNCONFIRMED}. Await the writes before you close it`,
}

const changed = channel('switchmaster:protection-changed')

interface ProtectionParts {
  readonly client: ClientEventBase
  /** Whether the options ask for replicas. */
  readonly waits: boolean
  readonly emit: (event: ProtectionChangedEvent) => void
}

/** Holds the level in force for one client with a marker, and reports each change. */
export class ProtectionState {
  current: Protection
  readonly #parts: ProtectionParts
  #waiver: WaiverReason | undefined
  #hasEnded = false
  /** The reason and the remedy, while writes go without the marker. */
  #markerRefusal: string | undefined

  constructor(parts: ProtectionParts) {
    this.#parts = parts
    this.current = this.#protection
  }

  get hasMarker(): boolean {
    return this.#markerRefusal === undefined
  }

  setWaiver(reason: WaiverReason | undefined): void {
    if (reason === this.#waiver) return
    this.#waiver = reason
    this.#report(reason && WAIVERS[reason])
  }

  setMarkerRefusal(explanation: string | undefined): void {
    if (explanation === this.#markerRefusal) return
    this.#markerRefusal = explanation
    this.#report(explanation)
  }

  /** A client that has ended must not keep an alert firing. Its last level stays, because its last callers have yet to read it. */
  ended(): void {
    const { current: previous } = this
    const message = 'a client with reduced protection has ended'
    if (previous.reason && !this.#hasEnded)
      changed.publish({ ...this.#parts.client, level: 'durable', reason: null, previous, message })
    this.#hasEnded = true
  }

  /** A client that is connected again after its end starts afresh. */
  connected(): void {
    if (!this.#hasEnded) return
    this.#hasEnded = false
    this.#waiver = this.#markerRefusal = undefined
    this.current = this.#protection
  }

  get #protection(): Protection {
    const isReplicated = this.#parts.waits && this.#waiver === undefined
    if (this.hasMarker) return { level: isReplicated ? 'durable' : 'once', reason: this.#waiver ?? null }
    return { level: isReplicated ? 'replicated' : 'none', reason: this.#waiver ?? 'marker-refused' }
  }

  #report(reduction: string | undefined): void {
    const { client, emit } = this.#parts
    const { masterName } = client
    const remaining = this.#waiver ? WAIVERS[this.#waiver] : this.#markerRefusal
    const { current: previous } = this
    this.current = this.#protection
    const event = {
      ...client,
      ...this.current,
      previous,
      message: reduction ?? remaining ?? 'writes are durable again',
    }
    if (reduction) warnOnce('SWITCHMASTER_PROTECTION_REDUCED', `${masterName}: ${reduction}.`, masterName + reduction)
    changed.publish(event)
    // A listener must not run in the middle of a delivery, but does run before the callers of the writes.
    nextTick(() => emit(event))
  }
}
