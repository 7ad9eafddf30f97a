import type { Random } from '../../../base/random.js'
import type { End, Fault, FaultOf } from '../../../faults/fault.js'
import type { ClusterSettings } from '../../../recording/format.js'
import type { Step } from './plan.js'

/** Faults that make the master acknowledge writes which its successor lacks, and when that successor is expected. */
type Loss = (random: Random, cluster: ClusterSettings) => { readonly steps: Step[]; readonly replacedAtMs: number }

/** The sentinels usually take this long to agree on a leader and to promote a replica. */
export const ELECTION_MS = 1000

/** The master stays cut off for this long after its client can hear the sentinels again. */
export const NEWS_MS = 3000

const cut = (random: Random, one: End, other: FaultOf<'cut'>['other'], forMs: number): Step => ({
  atMs: 0,
  fault: { kind: 'cut', one, other, how: random.pick(['drop', 'reset']), forMs },
})

const failover = (random: Random, { sentinels }: ClusterSettings): Fault => ({
  kind: 'failover',
  by: `sentinel-${random.between(0, sentinels - 1)}`,
})

const kill = (target: 'master' | 'former' | 'candidate', backAfterMs: number): Fault => ({
  kind: 'kill',
  target,
  signal: 'SIGKILL',
  backAfterMs,
})

const partition: Loss = (random, { downAfterMs }) => {
  const replacedAtMs = downAfterMs + ELECTION_MS
  return { steps: [cut(random, 'master', 'servers', replacedAtMs + random.between(2000, 4000))], replacedAtMs }
}

/** The client is on the master's side of the partition, and goes on writing after the promotion. */
const island: Loss = (random, { downAfterMs, replicas, sentinels }) => {
  const replacedAtMs = downAfterMs + ELECTION_MS
  const forMs = replacedAtMs + random.between(2000, 6000)
  const others = [
    ...Array.from({ length: replicas }, (_, index) => `replica-${index}` as const),
    ...Array.from({ length: sentinels }, (_, index) => `sentinel-${index}` as const),
  ]
  const ofClient = others.map((other) => cut(random, 'client', other, forMs))
  return { steps: [cut(random, 'master', 'servers', forMs + NEWS_MS), ...ofClient], replacedAtMs }
}

/** A master that returns from its append-only file does so during its failover, or after it. */
const crash: Loss = (random, { downAfterMs, persists }) => {
  const atMs = random.between(500, 2000)
  const replacedAtMs = atMs + downAfterMs + ELECTION_MS
  const backAfterMs = persists && random.chance(0.5) ? downAfterMs + random.between(100, ELECTION_MS) : 5000
  const steps = [cut(random, 'master', 'replicas', replacedAtMs), { atMs, fault: kill('master', backAfterMs) }]
  return { steps, replacedAtMs }
}

const staleReplica: Loss = (random, cluster) => {
  const atMs = random.between(500, 2000)
  const steps = [cut(random, 'master', 'replicas', atMs + 2000), { atMs, fault: failover(random, cluster) }]
  return { steps, replacedAtMs: atMs + 300 }
}

/** A second fault, soon after the promotion. Only nodes with an append-only file are restarted. */
const drawOverlap = (random: Random, cluster: ClusterSettings, replacedAtMs: number): Step => {
  const atMs = replacedAtMs + random.between(0, 2000)
  const backAfterMs = random.pick([100, 500, 4000])
  const target = cluster.persists
    ? random.pick(['master', 'master', 'former', 'candidate', undefined] as const)
    : undefined
  if (target === undefined) return { atMs, fault: failover(random, cluster) }
  // A fault that waits for the choice of a candidate has to start before that choice.
  return { atMs: target === 'candidate' ? 0 : atMs, fault: kill(target, backAfterMs) }
}

/** A fault that loses acknowledged writes, often with a second one that makes the histories hard to compare. */
export const drawLossySteps = (random: Random, cluster: ClusterSettings): readonly Step[] => {
  const { steps, replacedAtMs } = random.pick([partition, island, crash, staleReplica])(random, cluster)
  if (random.chance(0.6)) steps.push(drawOverlap(random, cluster, replacedAtMs))
  const startMs = random.between(300, 5000)
  return steps.map(({ atMs, fault }) => ({ atMs: startMs + atMs, fault })).sort((one, other) => one.atMs - other.atMs)
}
