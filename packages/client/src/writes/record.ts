import { type Address, sameAddress } from '../base/address.js'
import { nextTick, timeOfDay } from '../base/clock.js'
import type { LeasedWrites, ReplicaWitness } from '../lease/write-lease.js'
import type { NodeClient } from '../replication/parts.js'
import { isMasterOf, reachedIn, type Sample } from '../replication/sample.js'
import type { Milestone, TimedSample } from '../replication/sample-log.js'
import type { Sampler, Subscriber } from '../replication/sampler.js'
import type { Sighting } from '../server/sightings.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { Floor } from './floor.js'
import type { Placement } from './marker-evidence.js'
import { Positions } from './positions.js'
import { compact, cover, type Span, spanAt } from './span.js'

/** How many spans beyond the replicas' offset keep their full precision, and how coarse the others may become. */
const DETAIL = 1024
const MERGE_RATIO = 32
const COMPACT_EVERY = 256

export interface RecordParts {
  readonly watch: MasterWatch
  readonly client: NodeClient
  /** Defined for a client with a marker. */
  readonly marker: object | undefined
  /** Without it, the record only serves the write lease. */
  readonly reports: boolean
  /** Whether a sample is on its way on the client's own connection. */
  readonly awaitsOwnSample: () => boolean
}

/**
 * A client's acknowledged writes, placed in the history of one master. It owns the fact how far the replicas have confirmed
 * them, on which both the reports of lost writes and the write lease rest.
 */
export class WriteRecord implements Subscriber, LeasedWrites, ReplicaWitness {
  readonly client: NodeClient
  readonly master: Sighting
  readonly address: Address
  sampler: Sampler
  readonly floor: Floor
  spans: Span[] = []
  seenAt: number
  aofBytes: number | undefined
  everywhere: Milestone | undefined
  /** Called after each sample. */
  onSample: (sample: TimedSample) => void = () => {}
  /** The time of the latest sample that shows this record's replication ID. */
  historySeenAt: number
  readonly #watch: MasterWatch
  readonly #parts: RecordParts
  readonly #removeWitness: () => void
  /** The last span, while it takes more writes. */
  #open: Span | undefined
  /** The sample that will cover the open span is taken after this time. */
  #due = Infinity
  #confirmed = -1
  /** The serial number of the first write that the lease has not finished with, and the time of the last one. */
  #leasedFrom = Infinity
  #lastBy = -Infinity
  #opened = 0

  constructor(master: Sighting, floor: Floor, parts: RecordParts) {
    const { client, watch } = parts
    this.floor = floor
    this.seenAt = this.historySeenAt = floor.time
    this.client = client
    this.master = master
    this.address = master.address
    this.aofBytes = master.persistence?.aofBytes
    this.#watch = watch
    this.#parts = parts
    this.sampler = watch.replication.subscribe(master, this)
    this.#removeWitness = watch.lease.addWitness(this)
  }

  /** Ends the sampling for this record. */
  leave(): void {
    this.sampler.leave(this)
    this.#removeWitness()
  }

  /** The client has sent AUTH, perhaps as another user. */
  authenticated(): void {
    const before = this.sampler
    this.sampler = this.#watch.replication.subscribe(this.master, this)
    if (this.sampler === before) before.authenticated(this)
    else {
      before.leave(this)
      this.#requestIfUncovered()
    }
  }

  /** Whether every write has a sample behind it. */
  get isCovered(): boolean {
    return this.spans.at(-1)?.upTo !== Infinity
  }

  /** Whether the promotable replicas have confirmed every write. */
  get isReplicated(): boolean {
    return (this.spans.at(-1)?.upTo ?? -1) <= this.#confirm()
  }

  get isPermitted(): boolean {
    return this.sampler.mayWait && this.sampler.maySample
  }

  get confirmedAt(): number {
    return this.sampler.log.lastUpTo(this.#confirmedNow)?.due ?? -Infinity
  }

  get areReplicasConnected(): boolean {
    return this.#confirmedNow >= 0
  }

  get silentSince(): number {
    return this.sampler.silentSince
  }

  get roundTripMs(): number {
    return this.sampler.roundTripMs
  }

  prompt(): void {
    if (!this.#watch.isFenced) this.sampler.prompt(this)
  }

  unconfirmedSince(after: number): number | undefined {
    const confirmed = this.#confirm()
    const isDone = ({ last, upTo, by }: Span): boolean => last < this.#leasedFrom || upTo <= confirmed || by <= after
    const first = this.spans[this.spans.findLastIndex(isDone) + 1]
    this.#leasedFrom = first?.first ?? Infinity
    // The next write must not count from the time of those before it.
    if (!first) this.seal()
    return first && Math.max(first.firstBy, after)
  }

  /** WAIT adds to the master's offset, and after a promotion the new master would seem to lack a write. */
  get mayDefer(): boolean {
    return !this.#parts.marker && !this.#watch.isFenced && sameAddress(this.#watch.master, this.address)
  }

  /** Returns the span of a write that the master had executed by the time `by`. A late write can precede the floor. */
  add(serial: number, by: number, isLate: boolean, placement: Placement | undefined): Span {
    const position = placement?.position
    const markedBefore = placement?.markedBefore
    const open = this.#open
    const after = isLate ? -1 : this.floor.offset
    const fits =
      open?.after === after &&
      by <= this.#due &&
      markedBefore === undefined &&
      (placement?.offset === undefined || placement.offset === open.upTo) &&
      (position === undefined ? open.positions === undefined : open.positions?.add(position))
    const span = fits ? open : this.#begin(serial, by, after, placement)
    if (position !== undefined && markedBefore !== undefined) span.unmarked = { markedBefore, upTo: position }
    span.last = serial
    span.writes++
    if (by > span.by) span.by = by
    if (by !== this.#lastBy || !fits) this.#acknowledged(serial, by)
    return span
  }

  /** Continues the record of an earlier connection to the same server, which has kept its data. */
  continueFrom(previous: WriteRecord): void {
    this.spans = previous.spans
    this.seenAt = Math.max(this.seenAt, previous.seenAt)
    this.everywhere = previous.everywhere
    previous.spans = []
    if (previous.#leasedFrom < Infinity) this.#acknowledged(previous.#leasedFrom, previous.#lastBy)
    if (this.spans.length > 0) this.sampler.request(this)
  }

  /** Ends the open span. Reading the time here keeps the clock out of the path of each write. */
  seal(): void {
    if (this.#open) this.#open.until = timeOfDay()
    this.#open = undefined
  }

  sampling(due: number): void {
    this.#due = Math.min(this.#due, due)
  }

  coverWith(sample: Sample, due: number): void {
    const reached = this.#reachedIn(sample)
    if (reached !== undefined) cover(this.spans, due, reached)
    if (this.isCovered || due >= this.#due) this.seal()
  }

  sampled(sample: TimedSample): void {
    const { position, due } = sample
    this.coverWith(sample, due)
    if (isMasterOf(this.master.replication.history, sample)) {
      const { stored } = this.sampler.log
      this.seenAt = Math.max(this.seenAt, due)
      if (position) this.historySeenAt = due
      this.aofBytes = position ? sample.aofBytes : (sample.aofBytes ?? this.aofBytes)
      if (stored && stored.replicas >= Math.max(1, this.#watch.replicas.length)) this.everywhere = stored
    } else if (position)
      this.#watch.facts.sightings.add({ address: this.address, runId: this.master.runId, replication: position })
    this.onSample(sample)
    this.#watch.lease.answered()
  }

  /** The offset that every promotable replica had in the latest sample. */
  get #confirmedNow(): number {
    const { latest } = this.sampler.log
    const isCurrent = latest && isMasterOf(this.master.replication.history, latest)
    return isCurrent ? this.#watch.replication.confirmedOffset(latest.replicas) : -1
  }

  /** The highest offset that they have confirmed. A replica does not lose it by disconnecting. */
  #confirm(): number {
    this.#confirmed = Math.max(this.#confirmed, this.#confirmedNow)
    return this.#confirmed
  }

  #acknowledged(serial: number, by: number): void {
    if (by !== this.#lastBy) this.sampler.writeRate.count(by)
    this.#lastBy = by
    this.#leasedFrom = Math.min(this.#leasedFrom, serial)
    if (this.#parts.reports) this.sampler.wrote(this, by)
    if (sameAddress(this.#watch.master, this.address)) this.#watch.lease.acknowledged(this, by)
  }

  #reachedIn(sample: Sample): number | undefined {
    const { history, offset } = this.master.replication
    const reached = reachedIn(history, sample)
    return reached === undefined || reached < offset ? undefined : reached
  }

  #begin(first: number, by: number, after: number, placement: Placement | undefined): Span {
    this.seal()
    if (++this.#opened % COMPACT_EVERY === 0) this.spans = compact(this.spans, this.#confirm(), DETAIL, MERGE_RATIO)
    const span = spanAt(first, after, after < 0 ? -Infinity : this.floor.time, timeOfDay())
    if (placement?.position !== undefined) span.positions = new Positions(placement.position)
    if (placement?.offset !== undefined) cover(this.spans, by, placement.offset)
    // Spans are covered in order. A reply that was withheld can have had its sample in the meantime.
    span.firstBy = span.by = this.isCovered ? by : Math.max(by, this.spans.at(-1)?.by ?? by)
    const sample = this.isCovered && placement?.offset === undefined ? this.sampler.log.firstAfter(by) : undefined
    span.upTo = placement?.offset ?? (sample && this.#reachedIn(sample)) ?? Infinity
    this.spans.push(span)
    this.#open = span
    this.#due = span.upTo === Infinity ? Infinity : (sample?.due ?? by)
    if (span.upTo !== Infinity) return span
    // The client's own sample is usually in the same packet as this reply.
    if (this.#parts.awaitsOwnSample()) nextTick(this.#requestIfUncovered)
    else this.sampler.request(this, span.by)
    return span
  }

  readonly #requestIfUncovered = (): void => {
    if (!this.isCovered) this.sampler.request(this, this.spans.at(-1)?.by)
  }
}
