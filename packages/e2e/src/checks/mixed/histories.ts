import type { NodeSample } from '../../clusters/sample.js'
import type { Recording } from '../../recording/read.js'

/** How a replication history (`master_replid`) began. */
interface Origin {
  /** The history that it goes on, and the first offset of that one which it has not; none where it began with nothing. */
  readonly parent: string | undefined
  readonly upTo: number
  /** The first look at which its master was master with it: the promotion was before that. */
  readonly first: NodeSample
}

/** `replicationCron()` acknowledges once a second, which begins the stream after a full copy; and what a busy machine adds. */
const UNFED_MS = 1000 + 100

const hasParent = ({ replid2 }: NodeSample): boolean => !/^0*$/.test(replid2)

/** A binary search, because each write of a long run looks at the samples of its node, which are in the order of time. */
const countWhile = (samples: readonly NodeSample[], isEarly: (sample: NodeSample) => boolean): number => {
  let [low, high] = [0, samples.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (isEarly(samples[middle] as NodeSample)) low = middle + 1
    else high = middle
  }
  return low
}

/**
 * The histories that a cluster's masters have written, and how they go on each other. A promoted replica begins a new
 * one and remembers where it left the old one (`master_replid2`, `second_repl_offset`); a master that is started again,
 * and one that gets its first replica, begins one with all that it had.
 */
export class Histories {
  readonly #samples = new Map<string, NodeSample[]>()
  readonly #origins = new Map<string, Origin>()
  /** The histories that the healed cluster has, and up to which offset. */
  readonly #kept = new Map<string, number>()
  readonly #nodes: ReadonlyMap<string, string>

  constructor({ run, evidence, final }: Recording) {
    this.#nodes = new Map(run.nodes.map(({ name, address }) => [address, name]))
    for (const line of evidence) if (line.kind === 'sample') this.#add(line)
    let history = this.#samples.get(final.master)?.at(-1)?.replid
    let upTo = Number.POSITIVE_INFINITY
    while (history !== undefined && !this.#kept.has(history)) {
      this.#kept.set(history, upTo)
      const origin = this.#origins.get(history)
      history = origin?.parent
      upTo = origin?.upTo ?? 0
    }
  }

  /** What a node said of itself last before `at`; `node` is its name or its address. */
  before(node: string, at: number): NodeSample | undefined {
    const samples = this.#samplesOf(node)
    return samples[countWhile(samples, (sample) => sample.at <= at) - 1]
  }

  /** The first thing that it said after `at`. */
  after(node: string, at: number): NodeSample | undefined {
    const samples = this.#samplesOf(node)
    return samples[countWhile(samples, (sample) => sample.askedAt < at)]
  }

  /** The first time after `at` that a node said that it is master. */
  promotion(node: string, at: number): NodeSample | undefined {
    return this.#samplesOf(node).find((sample) => sample.askedAt >= at && sample.role === 'master')
  }

  /**
   * Whether a replica has copied everything anew, and not got anything since: its master feeds it from the moment in which it
   * asks for that, and it asks once a second.
   */
  isUnfed(replica: NodeSample): boolean {
    if (replica.linked !== true || hasParent(replica)) return false
    const samples = this.#samplesOf(replica.node).filter(({ at }) => at <= replica.at)
    const last = samples.findLastIndex(({ replid, linked }) => replid !== replica.replid || linked !== true)
    const [copied = replica, ...since] = samples.slice(last + 1)
    return since.length > 0 && replica.at - copied.at <= UNFED_MS && copied.offset === replica.offset
  }

  /** The history that a server wrote when it acknowledged a call. It may have been demoted by the time that its answer is read. */
  writtenBy(server: string, issuedAt: number, at: number): string | undefined {
    const after = this.after(server, at)
    const around = [this.before(server, at), after, this.before(server, issuedAt)]
    return (around.find((sample) => sample?.role === 'master') ?? after)?.replid
  }

  /** Whether a server is master at `at` for another time since `from`: as a replica it had to give up what it had. */
  isMasterAgain(server: string, from: number, at: number): boolean {
    const since = this.#samplesOf(server).filter((sample) => sample.askedAt >= from && sample.at <= at)
    const isMaster = [since.at(-1), this.after(server, at)].some((sample) => sample?.role === 'master')
    return isMaster && since.some(({ role }) => role === 'slave')
  }

  /** Up to which offset the healed cluster has a history: all of it is `Infinity`, nothing is 0. */
  keptUpTo(history: string): number {
    return this.#kept.get(history) ?? 0
  }

  /** The first look at a master that went on a history, of those that the healed cluster has. */
  successor(history: string): NodeSample | undefined {
    for (const kept of this.#kept.keys()) {
      const origin = this.#origins.get(kept)
      if (origin?.parent === history) return origin.first
    }
    return undefined
  }

  /** Whether one history has something of another, or is the same. */
  goesOn(later: string | undefined, earlier: string): boolean {
    const seen = new Set<string>()
    for (let history = later; history !== undefined && !seen.has(history);) {
      if (history === earlier) return true
      seen.add(history)
      history = this.#origins.get(history)?.parent
    }
    return false
  }

  /** Whether a node has this address. */
  isAt(node: string, address: string): boolean {
    return this.#nodes.get(address) === node
  }

  #samplesOf(node: string): readonly NodeSample[] {
    return this.#samples.get(this.#nodes.get(node) ?? node) ?? []
  }

  #add(sample: NodeSample): void {
    const own = this.#samples.get(sample.node) ?? []
    const previous = own.at(-1)
    this.#samples.set(sample.node, own)
    own.push(sample)
    if (sample.role !== 'master' || this.#origins.has(sample.replid)) return
    if (hasParent(sample)) {
      this.#origins.set(sample.replid, { parent: sample.replid2, upTo: sample.secondOffset, first: sample })
    } else {
      const parent = previous?.role === 'master' ? previous.replid : undefined
      this.#origins.set(sample.replid, { parent, upTo: Number.POSITIVE_INFINITY, first: sample })
    }
  }
}
