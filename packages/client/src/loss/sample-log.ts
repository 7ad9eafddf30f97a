import type { Persistence } from '../server/persistence.js'
import type { Sample } from './sample.js'

/** With `appendfsync everysec`, a server has a write on its disk after this time at the latest. */
export const FLUSH_MS = 2000

/** About eight seconds of continuous writes. */
const MOST_SAMPLES = 256

export interface TimedSample extends Sample {
  /** The server took it between these two times on the client's clock. */
  readonly due: number
  readonly readAt: number
  /** The size of the server's append-only file; `undefined` without one. */
  readonly aofBytes: number | undefined
  /** The offset at which the server had all its current data. Messages and pings add to the offset but change nothing. */
  readonly dataOffset: number
}

/** A point in a master's history. */
export interface Milestone {
  readonly offset: number
  readonly aofBytes: number | undefined
}

/** The recent samples of one server. */
export class SampleLog {
  /** The last point that this many replicas have acknowledged, and have outlived by {@link FLUSH_MS}. */
  stored: (Milestone & { readonly replicas: number }) | undefined
  readonly #samples: TimedSample[] = []
  #version: string | undefined

  add(taken: Omit<TimedSample, 'aofBytes' | 'dataOffset'>, persistence: Persistence | undefined): TimedSample {
    const samples = this.#samples
    const previous = samples.at(-1)
    const { aofBytes, version } = persistence ?? {}
    const isUnchanged = previous?.history === taken.history && version !== undefined && version === this.#version
    const sample = { ...taken, aofBytes, dataOffset: isUnchanged ? previous.dataOffset : taken.offset }
    this.#version = version
    if (samples.push(sample) > MOST_SAMPLES) samples.shift()
    // A replica that acknowledges more than the master had at some time was still running after that time.
    const outlived = samples.findLast(({ offset }) => offset < sample.replicated)
    const old = outlived && samples.findLast(({ readAt }) => readAt + FLUSH_MS <= outlived.due)
    this.stored =
      old?.history === sample.history && sample.role === 'master'
        ? { offset: old.replicated, aofBytes: old.aofBytes, replicas: Math.min(old.replicas, sample.replicas) }
        : undefined
    return sample
  }

  /** The first sample that the server took after this time, if there is one yet. */
  firstAfter(at: number): TimedSample | undefined {
    const isTaken = (this.#samples.at(-1)?.due ?? -Infinity) >= at
    return isTaken ? this.#samples.find(({ due }) => due >= at) : undefined
  }
}
