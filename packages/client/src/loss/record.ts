import { type Address, sameAddress } from '../base/address.js'
import { timeOfDay } from '../base/clock.js'
import type { Access } from '../connection/access.js'
import type { ClientSettings } from '../connection/settings.js'
import type { Sighting } from '../server/sightings.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { Comparison, Past } from './evidence.js'
import type { Floor } from './floor.js'
import type { Placement } from './marker-evidence.js'
import { Positions } from './positions.js'
import { reachedIn, type Sample } from './sample.js'
import type { Milestone, TimedSample } from './sample-log.js'
import { Sampler, type Subscriber } from './sampler.js'
import { compact, cover, type Span, spanAt } from './span.js'

/** How many spans beyond the replicas' offset keep their full precision: about 15 seconds of continuous writes. */
const DETAIL = 1024
const COMPACT_EVERY = 256

interface RecordParts extends Pick<Access, 'settings' | 'watch'> {
  /** Defined for a client with a marker. */
  readonly marker: object | undefined
}

/** A client's acknowledged writes, placed in the history of one master. */
export class WriteRecord implements Subscriber, Past {
  readonly settings: ClientSettings
  readonly master: Sighting
  readonly address: Address
  readonly sampler: Sampler
  readonly floor: Floor
  spans: Span[] = []
  seenAt: number
  aofBytes: number | undefined
  everywhere: Milestone | undefined
  /** Called after each sample. */
  onSample: (sample: TimedSample) => void = () => {}
  readonly #watch: MasterWatch
  readonly #hasMarker: boolean
  /** The last span, while it takes more writes. */
  #open: Span | undefined
  /** The sample that will cover the open span is taken after this time. */
  #due = Infinity
  #replicated = -1
  #opened = 0

  constructor(master: Sighting, floor: Floor, { settings, watch, marker }: RecordParts) {
    this.floor = floor
    this.seenAt = floor.time
    this.settings = settings
    this.master = master
    this.address = master.address
    this.aofBytes = master.persistence?.aofBytes
    this.#watch = watch
    this.#hasMarker = marker !== undefined
    this.sampler = Sampler.join(master.runId, this)
  }

  /** Whether every write has a sample behind it. */
  get isCovered(): boolean {
    return this.spans.at(-1)?.upTo !== Infinity
  }

  /** Whether the connected replicas have acknowledged every write. */
  get isReplicated(): boolean {
    return (this.spans.at(-1)?.upTo ?? -1) <= this.#replicated
  }

  /** WAIT adds to the master's offset, and after a promotion the new master would seem to lack a write. */
  get mayDefer(): boolean {
    return !this.#hasMarker && !this.#watch.isFenced && sameAddress(this.#watch.master, this.address)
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
      (position === undefined ? open.positions === undefined : open.positions?.add(position))
    const span = fits ? open : this.#begin(serial, by, after, position)
    if (position !== undefined && markedBefore !== undefined) span.unmarked = { markedBefore, upTo: position }
    span.last = serial
    span.writes++
    if (by > span.by) span.by = by
    return span
  }

  /** The surviving writes of an earlier master, placed in this master's history. */
  inherited(spans: readonly Span[], from: Past, { evidence, reason }: Comparison): Span[] {
    const by = reason === 'restart' ? -Infinity : this.settings.clock.now()
    const { offset } = this.master.replication
    return spans.map((span) => {
      // Up to the shared offset the histories are equal, so the offsets of these writes stay valid.
      const isShared = span.upTo <= evidence.shared.least
      return {
        ...span,
        after: isShared ? span.after : -1,
        upTo: isShared ? Math.min(span.upTo, offset) : offset,
        notBefore: -Infinity,
        by,
        isEverywhere: span.isEverywhere || span.upTo <= (from.everywhere?.offset ?? -1),
      }
    })
  }

  /** Continues the record of an earlier connection to the same server, which has kept its data. */
  continueFrom(previous: WriteRecord): void {
    this.spans = previous.spans
    this.seenAt = Math.max(this.seenAt, previous.seenAt)
    this.everywhere = previous.everywhere
    previous.spans = []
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
    this.coverWith(sample, sample.due)
    if (sample.role === 'master' && sample.history === this.master.replication.history) {
      const { stored } = this.sampler.log
      this.seenAt = sample.due
      this.aofBytes = sample.aofBytes
      if (stored && stored.replicas >= Math.max(1, this.#watch.replicas.length)) this.everywhere = stored
    } else this.#watch.facts.sightings.add({ address: this.address, runId: this.master.runId, replication: sample })
    this.#replicated = Math.max(this.#replicated, sample.replicated)
    this.onSample(sample)
  }

  #reachedIn(sample: Sample | TimedSample): number | undefined {
    const { history, offset } = this.master.replication
    const reached = reachedIn(history, sample)
    if (reached === undefined || reached < offset) return undefined
    return 'dataOffset' in sample ? Math.min(reached, sample.dataOffset) : reached
  }

  #begin(first: number, by: number, after: number, position: number | undefined): Span {
    this.seal()
    if (++this.#opened % COMPACT_EVERY === 0) this.spans = compact(this.spans, this.#replicated, DETAIL)
    const span = spanAt(first, after, after < 0 ? -Infinity : this.floor.time, timeOfDay())
    if (position !== undefined) span.positions = new Positions(position)
    // Spans are covered in order. A reply that was withheld can have had its sample in the meantime.
    span.by = this.isCovered ? by : Math.max(by, this.spans.at(-1)?.by ?? by)
    const sample = this.isCovered ? this.sampler.log.firstAfter(by) : undefined
    span.upTo = (sample && this.#reachedIn(sample)) ?? Infinity
    this.spans.push(span)
    this.#open = span
    this.#due = sample && span.upTo !== Infinity ? sample.due : Infinity
    if (span.upTo === Infinity) this.sampler.request(this, span.by)
    return span
  }
}
