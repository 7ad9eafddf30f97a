import type { Persistence } from '../server/persistence.js'
import { isMasterOf, type Sample } from './sample.js'

/** With `appendfsync everysec`, a server has a write on its disk after this time at the latest. */
export const FLUSH_MS = 2000

/** The shortest time between two samples that are requested, or kept, for one master. */
export const INTERVAL_MS = 30

/** At least four seconds of continuous writes. */
const MAX_SAMPLES = 256

/** ROLE does not show the history and the append-only file, so INFO is repeated between these two intervals. */
const MIN_INFO_MS = 1000
const MAX_INFO_MS = 30_000

export interface TimedSample extends Sample {
  /** The server took it between these two times on the client's clock. */
  readonly due: number
  readonly readAt: number
  /** The last known size of the server's append-only file; `undefined` without one. */
  readonly aofBytes: number | undefined
}

/** A point in a master's history. */
export interface Milestone {
  readonly offset: number
  readonly aofBytes: number | undefined
}

/** The lowest offset that a connected replica has acknowledged; -1 without replicas. */
const replicatedIn = ({ replicas }: Sample): number =>
  replicas.length > 0 ? Math.min(...replicas.map(({ offset }) => offset)) : -1

/** The recent samples of one server, in one history. */
export class SampleLog {
  /** The last point that this many replicas have acknowledged, and have outlived by {@link FLUSH_MS}. */
  stored: (Milestone & { readonly replicas: number }) | undefined
  /** The sample that has arrived last, whether or not it was kept. */
  latest: Sample | undefined
  readonly #samples: TimedSample[] = []
  #lastInfo: TimedSample | undefined
  #history: string

  constructor(history: string) {
    this.#history = history
  }

  /** Whether the history or the size of the append-only file may have changed much since the last INFO. */
  get needsInfo(): boolean {
    const [info, last] = [this.#lastInfo, this.#samples.at(-1)]
    if (!info || !last || !isMasterOf(this.#history, info)) return true
    // A master takes a new replication ID for its first replica.
    if (last.replicas.length > 0 && info.replicas.length === 0) return true
    // Without replicas, the offset need not grow with the data.
    const hasGrown =
      info.aofBytes !== undefined && (last.replicas.length === 0 || last.offset - info.offset > info.aofBytes / 2)
    return last.due - info.due >= (hasGrown ? MIN_INFO_MS : MAX_INFO_MS)
  }

  /** The offsets of the samples so far mean nothing in another history. */
  enter(history: string): void {
    if (history === this.#history) return
    this.#history = history
    this.#samples.length = 0
    this.stored = this.latest = this.#lastInfo = undefined
  }

  /** Whether an unrequested sample is far enough from the last one to be kept. */
  wants(due: number): boolean {
    return due >= (this.#samples.at(-1)?.due ?? -Infinity) + INTERVAL_MS
  }

  add(taken: Omit<TimedSample, 'aofBytes'>, persistence: Persistence | undefined): TimedSample {
    const samples = this.#samples
    if (taken.position) this.enter(taken.position.history)
    const sample = { ...taken, aofBytes: taken.position ? persistence?.aofBytes : this.#lastInfo?.aofBytes }
    if (sample.position) this.#lastInfo = sample
    if (samples.push(sample) > MAX_SAMPLES) samples.shift()
    this.latest = sample
    // A replica that acknowledges more than the master had at some time was still running after that time.
    const outlived = this.lastUpTo(replicatedIn(sample) - 1)
    const old = outlived && samples.findLast(({ readAt }) => readAt + FLUSH_MS <= outlived.due)
    const replicas = Math.min(old?.replicas.length ?? 0, sample.replicas.length)
    this.stored =
      old && isMasterOf(this.#history, sample)
        ? { offset: replicatedIn(old), aofBytes: old.aofBytes, replicas }
        : undefined
    return sample
  }

  /** The last sample that the server took before it went beyond this offset. */
  lastUpTo(offset: number): TimedSample | undefined {
    return this.#samples.findLast((sample) => sample.offset <= offset)
  }

  /** The first sample that the server took after this time, if there is one yet. */
  firstAfter(at: number): TimedSample | undefined {
    const isTaken = (this.#samples.at(-1)?.due ?? -Infinity) >= at
    return isTaken ? this.#samples.find(({ due }) => due >= at) : undefined
  }
}
