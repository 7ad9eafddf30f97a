import type { Address } from '../base/address.js'
import { timeOfDay } from '../base/clock.js'
import type { ClientSettings } from '../connection/settings.js'
import type { HistoryPoint, ReplicationInfo } from '../server/replication.js'
import { compact, cover, type Span } from './bounds.js'
import { reachedIn, type Sample } from './sample.js'
import { Sampler, type Subscriber } from './sampler.js'

/** How many spans beyond the replicas' offset keep their full precision: about 10 seconds of continuous writes. */
const DETAIL = 1024
const COMPACT_EVERY = 256

export interface Master {
  readonly address: Address
  readonly runId: string
  readonly replication: ReplicationInfo
}

/** A client's acknowledged writes, placed in the history of one master. */
export class WriteRecord implements Subscriber {
  readonly settings: ClientSettings
  readonly master: Master
  readonly address: Address
  readonly sampler: Sampler
  spans: Span[] = []
  /** Called after each sample. */
  onSample: (sample: Sample) => void = () => {}
  /** The last span, until a sample is requested from the server. */
  #open: Span | undefined
  #openedAfter: HistoryPoint | undefined
  readonly #floor: number
  #replicated = -1
  #opened = 0

  /** `floor` is an offset that the master had reached before it executed any write that is added. */
  constructor(master: Master, floor: number, settings: ClientSettings) {
    this.#floor = floor
    this.settings = settings
    this.master = master
    this.address = master.address
    this.sampler = Sampler.join(master.runId, master.replication, this)
  }

  /** Whether every write has a sample behind it. */
  get isCovered(): boolean {
    return this.spans.at(-1)?.upTo !== Infinity
  }

  /** `sentAfter` is the latest sample at the time when the command was issued. */
  add(serial: number, sentAfter: HistoryPoint, isChange: boolean): void {
    const span = (sentAfter === this.#openedAfter && this.#open) || this.#begin(serial, sentAfter)
    span.last = serial
    span.writes++
    if (isChange) span.changes++
  }

  /** Ends the open span. Reading the time here keeps the clock out of the path of each write. */
  seal(): void {
    if (this.#open) this.#open.until = timeOfDay()
    this.#open = undefined
  }

  sampling(): (sample: Sample) => void {
    this.seal()
    const last = this.spans.at(-1)?.last ?? 0
    return (sample) => {
      const { history, offset } = this.master.replication
      const reached = reachedIn(history, sample)
      if (reached !== undefined && reached >= offset) cover(this.spans, last, reached)
      this.#replicated = Math.max(this.#replicated, sample.replicated)
      this.onSample(sample)
    }
  }

  #begin(first: number, sentAfter: HistoryPoint): Span {
    this.seal()
    if (++this.#opened % COMPACT_EVERY === 0) this.spans = compact(this.spans, this.#replicated, DETAIL)
    const after = Math.max(this.#floor, sentAfter.history === this.master.replication.history ? sentAfter.offset : -1)
    const since = timeOfDay()
    const span = { after, upTo: Infinity, writes: 0, changes: 0, first, last: first, since, until: since }
    this.spans.push(span)
    this.#open = span
    this.#openedAfter = sentAfter
    this.sampler.request(this)
    return span
  }
}
