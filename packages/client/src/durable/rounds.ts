import type { Clock } from '../base/clock.js'
import type { ProtectionState, WaiverReason } from '../delivery/protection.js'
import type { Round } from '../replication/replica-counter.js'
import { type Cover, WAIT_SLICE_MS, WaitLoop } from '../replication/wait-loop.js'
import { encodeCommand } from '../server/exchange.js'
import { Latency } from './latency.js'
import { isError, type Marker, obstacleOf } from './marker.js'
import type { Wire } from './wire.js'

/** A burst gets its first round after this many batches. */
const EARLY_BATCHES = 2

/** WAIT blocks the server's side for only a part of its round trip, so a second one may follow it. */
const MAX_WAITS = 2

/** A master that has stopped answering is sent no more rounds than this. */
const MAX_OUTSTANDING = 24

/** The time between two rounds during a waiver. A replica reports its offset once a second. */
const PROBE_MS = 1250

/** The same for a user without ROLE, whose round blocks the connection. */
const BLOCKING_PROBE_MS = 5000

/** By this time, a brief WAIT has timed out. */
const POKE_MS = 5

const always = (): boolean => true

/** A round without a reply. */
interface Outstanding {
  /** For how long its WAIT can block the commands behind it; 0 if it has none. */
  readonly blocksMs: number
  /** Whether it was sent in the middle of a burst. */
  isEarly: boolean
}

/** What the option `durable` requires of a connection. */
export interface Durability {
  round(timeoutMs: number, offset: number | undefined): Round
  /** A round without WAIT. */
  look(offset: number | undefined): Round
  /** A round that needs no write to cover those of other clients. It does not wait. */
  poll(offset: number | undefined): Round
  /** Whether a round finds the offset of its writes, so that a later one can confirm them. */
  readsOffsets(): boolean
  readonly timeoutMs: number
}

interface RoundsParts {
  readonly clock: Clock
  readonly marker: Pick<Marker, 'key' | 'ttlMs' | 'isInUse'>
  readonly protection: Pick<ProtectionState, 'setWaiver'>
  /** Without it, every ticket counts as confirmed. */
  readonly durable: Durability | undefined
}

interface RoundsEvents {
  /** The server is no longer the master. */
  readonly onMoved: (error: Error) => void
  /** Reads are confirmed more slowly until the marker has been reset. */
  readonly onMarkerMissing: () => void
}

/**
 * Runs the {@link WaitLoop} on the connection that writes. Its WAIT lasts only as long as a nearby replica needs, so that it
 * holds up no other command for long. It still makes the master ask the replicas, whose answers a later round finds with ROLE.
 */
export class Rounds extends WaitLoop {
  /** The replies of the rounds that are waiting for the replicas. */
  owed = 0
  /** Defined while writes go on without the replicas. Rounds then only look for one that has caught up. */
  waiver: WaiverReason | undefined
  readonly #wire: Wire
  readonly #parts: RoundsParts
  readonly #onMoved: (error: Error) => void
  /** Renewing the marker is a write that the server propagates, so the WAIT behind it covers all earlier ones. */
  readonly #cover: Cover
  #latency = new Latency()
  /** The last ticket that a WAIT has followed. */
  #asked = 0
  /** The last ticket of {@link issueBarrier}, which no write may pass. */
  #barrier = 0
  readonly #outstanding: Outstanding[] = []
  /** When the last round was sent, and the last one with a WAIT. */
  #sentAt = Number.NEGATIVE_INFINITY
  #askedAt = Number.NEGATIVE_INFINITY
  /** Whether the last WAIT was satisfied by replicas that do not suffice, so that the next asks for more at once. */
  #needsMore = false
  #remindedAt = Number.NEGATIVE_INFINITY
  /** Whether the last reminder for the oldest unconfirmed ticket has renewed the marker. */
  #hasRenewed = false
  #isFinishing = false
  /** During a waiver, a replica that confirms this ticket has caught up. It is that of the round before the last. */
  #recent = 0
  #probed = 0
  /** Whether the marker could not be renewed, as on a full master, so that the replicas' own reports have to be awaited. */
  #isPolling = false
  /** A round that has failed at once is not repeated at once. */
  #notBefore = Number.NEGATIVE_INFINITY

  constructor(wire: Wire, parts: RoundsParts, { onMoved, onMarkerMissing }: RoundsEvents) {
    super(parts.clock)
    this.#wire = wire
    this.#parts = parts
    this.#onMoved = onMoved
    this.#cover = {
      get command() {
        return ['pexpire', parts.marker.key, `${parts.marker.ttlMs}`]
      },
      read: (reply) => {
        if (isError(reply) && obstacleOf(reply) === 'moved') return reply
        if (Number(reply) === 0) onMarkerMissing()
        this.#isPolling = Number(reply) !== 1
        return !this.#isPolling
      },
    }
    if (!parts.durable) this.confirmed = Number.POSITIVE_INFINITY
  }

  /** The last ticket whose reply may be delivered. */
  get released(): number {
    return this.waiver ? Number.POSITIVE_INFINITY : this.confirmed
  }

  /** Writes are held once the replicas are silent, because those that stay in the client can be rejected as not executed. */
  get allowsWrites(): boolean {
    if (this.released >= Math.max(this.#asked, this.#barrier) || this.#isFinishing) return true
    if (this.shortage || this.#isPolling || this.confirmed < this.#barrier) return false
    const { clock, durable } = this.#parts
    const sharesWait = this.#latency.spacingMs > 0 && durable?.readsOffsets()
    return (sharesWait || this.#hasRoomForWait) && !this.#latency.isSilent(clock.now())
  }

  /** Whether the replicas take so long that an independent read should not wait for an earlier write. */
  get isSlow(): boolean {
    return this.released < this.issued && this.#latency.isSlow(this.#parts.clock.now())
  }

  /** When to call {@link maintain} again, even if nothing happens; `undefined` if every ticket is confirmed. */
  get intervalMs(): number | undefined {
    if (this.confirmed >= this.issued || this.waiver === 'wait-refused') return undefined
    if (!this.waiver) return this.#latency.intervalMs(this.#parts.clock.now())
    return this.#outstanding.length > 0 ? POKE_MS : PROBE_MS
  }

  /** The timeouts of the WAIT commands that may be blocking the connection, in their order. */
  get blockingMs(): number[] {
    return this.#outstanding.map(({ blocksMs }) => blocksMs).filter((ms) => ms > 0)
  }

  get #hasRoomForWait(): boolean {
    let waits = 0
    for (const { blocksMs, isEarly } of this.#outstanding) waits += isEarly ? MAX_WAITS : Number(blocksMs > 0)
    return waits < MAX_WAITS
  }

  /** Returns the ticket of a write that the replicas must have before another is sent. */
  issueBarrier(): number {
    this.#barrier = this.issue()
    return this.#barrier
  }

  /** Sends the round that is due, if any. A round is repeated only while `isWriteWaiting`. */
  maintain(isWriteWaiting: boolean): void {
    if (this.confirmed >= this.issued) return
    const { durable, clock } = this.#parts
    const now = clock.now()
    if (!durable || now < this.#notBefore) return
    if (this.waiver) {
      this.#probe(durable.readsOffsets(), now)
      return
    }
    const latency = this.#latency
    const isIdle = this.#outstanding.length === 0
    const isNew = this.issued > this.#asked
    const isBrief = durable.readsOffsets() && !this.#isPolling
    if (isNew && (isIdle || (!this.shortage && !this.#isPolling && this.#hasRoomForWait))) {
      if (!isBrief || now - this.#askedAt >= latency.spacingMs) this.#send(true, now)
    } else if (!isBrief || (this.#needsMore && isIdle)) {
      if (isIdle && isWriteWaiting) this.#send(true, now)
    } else if (now - this.#sentAt >= latency.intervalMs(now) && this.#outstanding.length < MAX_OUTSTANDING) {
      // An idle server notices the timeout of a WAIT only at its next event, which ROLE provides.
      const isLate = isWriteWaiting && latency.isLate(now)
      const holdsOthers = !isIdle && (this.#wire.owed > this.owed || (isLate && this.#outstanding.length > 1))
      if (isLate && now - this.#remindedAt >= latency.lateMs) this.#remind(now)
      else if (holdsOthers || (isIdle && isWriteWaiting && latency.isExpected(now))) this.#send(false, now)
    }
  }

  waive(reason: WaiverReason): void {
    this.waiver = reason
    this.shortage = undefined
    this.#isPolling = false
    this.#recent = this.#probed = this.issued
    this.#parts.protection.setWaiver(reason)
  }

  /** Whether a replica has confirmed recent writes during a waiver. */
  get isCaughtUp(): boolean {
    return this.waiver !== undefined && this.confirmed >= this.#recent
  }

  endWaiver(): void {
    if (this.isCaughtUp) this.#parts.protection.setWaiver(undefined)
    this.waiver = undefined
    this.#latency = new Latency()
  }

  #probe(readsOffsets: boolean, now: number): void {
    if (this.waiver === 'wait-refused') return
    const { length } = this.#outstanding
    // An idle server notices the timeout of an earlier WAIT only at its next event.
    const pokes = readsOffsets && length < MAX_OUTSTANDING && this.blockingMs.length > 0
    const intervalMs = pokes ? POKE_MS : readsOffsets ? PROBE_MS : BLOCKING_PROBE_MS
    if (now - this.#sentAt < intervalMs || (length > 0 && !pokes)) return
    this.#recent = this.#probed
    this.#probed = this.issued
    this.#send(!readsOffsets, now)
  }

  /**
   * After a partial resync, Nagle's algorithm holds a replica's answer back until the master sends it something. A write does that.
   * Another WAIT would too, but its own answer would be held in turn, so it is tried second.
   */
  #remind(now: number): void {
    const isSecond = this.#hasRenewed || this.shortage !== undefined || !this.#parts.marker.isInUse
    this.#remindedAt = now
    this.#hasRenewed = !isSecond
    if (!isSecond) {
      this.owed++
      this.#wire.request(encodeCommand(this.#cover.command), 1, () => this.owed--)
    }
    this.#send(isSecond && this.#hasRoomForWait, now)
  }

  /**
   * Sends a round in the middle of a burst. The burst then goes on as two groups, and the application handles the replies of
   * one while the servers work on the other.
   */
  sendEarly(): void {
    if (this.owed > 0 || this.waiver || this.issued - this.#asked < EARLY_BATCHES || this.#latency.spacingMs > 0) return
    if (this.allowsWrites) this.maintain(false)
    for (const round of this.#outstanding) round.isEarly = true
  }

  /** The connection is about to end, so no write is held for the replicas any more. */
  finish(): void {
    this.#isFinishing = true
  }

  /** No write waits any more, so the last count may be out of date by the next one. */
  forgetShortage(): void {
    this.shortage = undefined
  }

  /** Sends a round for everything that was sent so far. */
  #send(asks: boolean, now: number): void {
    const { clock } = this.#parts
    const durable = this.#parts.durable as Durability
    const [latency, isPolling, ticket] = [this.#latency, this.#isPolling, this.issued]
    // Without an offset, each brief WAIT would be for newer writes than the last, and never catch a distant replica.
    // The same holds for a round that is the only one for seconds, so that one outlasts the usual round trip.
    const sliceMs = this.waiver ? Math.max(WAIT_SLICE_MS, Math.ceil(latency.lateMs)) : WAIT_SLICE_MS
    const ms = Math.min(durable.readsOffsets() ? latency.waitMs(now) : sliceMs, durable.timeoutMs)
    const isOverdue = (): boolean => {
      latency.confirmed(this.confirmed, clock.now())
      return latency.isOverdue(clock.now())
    }
    const { commands, read } = isPolling
      ? this.next((offset) => durable.poll(offset), undefined)
      : asks
        ? this.next((offset) => durable.round(ms, offset), this.#cover, isOverdue)
        : this.next((offset) => durable.look(offset), undefined, isOverdue)
    const isLoneLook = !asks && this.#outstanding.length === 0
    this.owed += commands.length
    this.#outstanding.push({ blocksMs: asks ? ms : 0, isEarly: false })
    this.#sentAt = now
    if (asks) {
      latency.asked(ticket, now)
      this.#asked = ticket
      this.#askedAt = now
    }
    this.#wire.request(
      commands.map(encodeCommand).join(''),
      commands.length,
      (replies) => {
        const { shortage, confirmed } = this
        const { error, isPremature } = read(replies)
        this.owed -= commands.length
        this.#outstanding.shift()
        if (this.waiver) this.shortage = undefined
        if (this.confirmed > confirmed) this.#hasRenewed = false
        if (this.confirmed > confirmed && !this.waiver) this.#parts.protection.setWaiver(undefined)
        this.#needsMore = this.confirmed < ticket && !isPremature
        latency.confirmed(this.confirmed, clock.now())
        if (isLoneLook) latency.looked(clock.now() - now)
        if (error && obstacleOf(error) === 'moved') {
          this.shortage = shortage
          this.#onMoved(error)
        } else if (error || (isPolling && this.shortage)) this.#notBefore = now + WAIT_SLICE_MS
        // Only a poll counts up to an offset that covers the reads, so no other round may follow one that has fallen short.
        else if (isPolling) this.#isPolling = false
      },
      always,
    )
  }
}
