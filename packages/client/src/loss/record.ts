import type { Address } from '../base/address.js'
import { timeOfDay } from '../base/clock.js'
import type { ClientSettings } from '../connection/settings.js'
import { compact, cover, type Span } from './bounds.js'
import { type Position, reachedIn, type Sample } from './sample.js'
import { Sampler, type Subscriber } from './sampler.js'

/** How many spans beyond the replicas' offset keep their full precision: about 15 seconds of continuous writes. */
const DETAIL = 1024
const COMPACT_EVERY = 256

export interface Master {
  readonly address: Address
  readonly runId: string
  readonly replication: Position
}

/** A client's acknowledged writes, placed in the history of one master. */
export class WriteRecord implements Subscriber {
  readonly settings: ClientSettings
  readonly master: Master
  readonly address: Address
  readonly sampler: Sampler
  readonly floor: Floor
  spans: Span[] = []
  /** Called after each sample. */
  onSample: (sample: Sample) => void = () => {}
  /** The last span, until a sample is requested from the server. */
  #open: Span | undefined
  /** The serial number of the last write that the requested sample covers. */
  #awaited: number | undefined
  #replicated = -1
  #opened = 0

  /** `floor` is an offset that the master had reached before it executed any write that is added. */
  constructor(master: Master, floor: number, settings: ClientSettings) {
    this.floor = new Floor(floor)
    this.settings = settings
    this.master = master
    this.address = master.address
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

  /** `after` is an offset that the master had reached before it executed the write. */
  add(serial: number, after: number, isChange: boolean): void {
    const open = this.#open
    const span = open !== undefined && open.after === after ? open : this.#begin(serial, after)
    span.last = serial
    span.writes++
    if (isChange) span.changes++
  }

  /** Ends the open span. Reading the time here keeps the clock out of the path of each write. */
  seal(): void {
    if (this.#open) this.#open.until = timeOfDay()
    this.#open = undefined
  }

  sampling(): void {
    this.seal()
    this.#awaited = this.spans.at(-1)?.last
  }

  sampled(sample: Sample): void {
    const { history, offset } = this.master.replication
    const reached = reachedIn(history, sample)
    if (this.#awaited !== undefined && reached !== undefined && reached >= offset)
      cover(this.spans, this.#awaited, reached)
    this.#awaited = undefined
    this.#replicated = Math.max(this.#replicated, sample.replicated)
    this.onSample(sample)
  }

  #begin(first: number, after: number): Span {
    this.seal()
    if (++this.#opened % COMPACT_EVERY === 0) this.spans = compact(this.spans, this.#replicated, DETAIL)
    const since = timeOfDay()
    const span = { after, upTo: Infinity, writes: 0, changes: 0, first, last: first, since, until: since }
    this.spans.push(span)
    this.#open = span
    this.sampler.request(this)
    return span
  }
}

interface Step {
  /** The offset holds for the replies that follow this many. */
  readonly replies: number
  readonly offset: number
}

/**
 * An offset that the master had reached before it executed the command whose reply is next. Replies arrive in the order
 * of the commands, so counting them shows which commands were written after a sample had arrived.
 */
export class Floor {
  offset: number
  #replies = 0
  readonly #steps: Step[] = []

  constructor(offset: number) {
    this.offset = offset
  }

  /** A sample has arrived while `inFlight` commands had no reply. */
  raise(offset: number, inFlight: number): void {
    const replies = this.#replies + inFlight
    while ((this.#steps.at(-1)?.replies ?? -1) >= replies) this.#steps.pop()
    if (inFlight === 0) {
      this.#steps.length = 0
      this.offset = offset
    } else this.#steps.push({ replies, offset })
  }

  /** Counts a reply. One that is not counted, such as an error, only delays the next step. */
  replied(): void {
    if (this.#steps.length === 0) return
    const step = this.#steps[0]
    if (step === undefined || ++this.#replies < step.replies) return
    this.offset = step.offset
    this.#steps.shift()
  }
}
