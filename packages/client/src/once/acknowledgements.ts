import type { Clock } from '../base/clock.js'
import { encode } from './marker.js'
import { isError, obstacleOf } from './outcome.js'
import type { Wire } from './wire.js'

/** WAIT blocks the connection, so one call lasts no longer than this. */
const SLICE_MS = 100

export interface AcknowledgementsParts {
  readonly wire: Wire
  readonly clock: Clock
  /** `undefined` without the option `durable`. */
  readonly durable: { required(): number; readonly timeoutMs: number } | undefined
  /** Called if the server is no longer the master. */
  readonly onMoved: (error: Error) => void
}

/** Numbers the writes of one connection, and knows up to which of them the replicas have acknowledged. */
export class Acknowledgements {
  /** The last ticket that enough replicas have. */
  confirmed: number
  isWaiting = false
  /** Defined while too few replicas acknowledge. */
  shortage: { readonly since: number; readonly required: number; readonly reached: number } | undefined
  readonly #parts: AcknowledgementsParts
  #issued = 0
  /** No write is sent before this ticket is confirmed. */
  #barrier = 0
  /** A WAIT that has failed at once is not repeated at once. */
  #notBefore = Number.NEGATIVE_INFINITY

  constructor(parts: AcknowledgementsParts) {
    this.#parts = parts
    this.confirmed = parts.durable ? 0 : Number.POSITIVE_INFINITY
  }

  /** Writes that stay in the client while the replicas are behind can be rejected as not executed. */
  get allowsWrites(): boolean {
    return this.confirmed >= this.#barrier
  }

  issue(): number {
    return ++this.#issued
  }

  /** Holds further writes until the replicas have everything that was sent so far. */
  raiseBarrier(): void {
    this.#barrier = this.#issued
  }

  /** A new write gets its WAIT at once. It is repeated only while a write waits, because it would hold up reads. */
  isDue(isWriteWaiting: boolean): boolean {
    return !this.isWaiting && this.confirmed < this.#issued && (isWriteWaiting || this.#issued > this.#barrier)
  }

  /** Sends a WAIT for everything that was sent so far. */
  request(): void {
    const { wire, clock, durable, onMoved } = this.#parts
    const since = clock.now()
    if (!durable || since < this.#notBefore) return
    const [ticket, required] = [this.#issued, durable.required()]
    this.isWaiting = true
    this.raiseBarrier()
    wire.add(encode('wait', required, Math.min(SLICE_MS, durable.timeoutMs)))
    wire.expect(1, ([reply]) => {
      this.isWaiting = false
      if (isError(reply) && obstacleOf(reply) === 'moved') return onMoved(reply)
      if (isError(reply)) this.#notBefore = since + SLICE_MS
      const reached = isError(reply) ? 0 : Number(reply)
      if (reached >= required) this.confirmed = ticket
      this.shortage = reached >= required ? undefined : { since: this.shortage?.since ?? since, required, reached }
    })
  }
}
