import type { Benchmark, Metric } from '../benchmark.js'
import type { ScenarioSet } from '../common-options.js'

/** What can be measured on Kubernetes. */
export const KINDS = [
  'cold-start',
  'idle',
  'deleted',
  'killed',
  'container-killed',
  'scaled',
  'drained',
  'gone',
  'outage',
] as const
export type Kind = (typeof KINDS)[number]

const CRASHES: readonly Kind[] = ['killed', 'container-killed']

export type KindSetName = 'published' | 'crashes'

/** Each set has its own result file, so that it can be measured alone. */
export const KIND_SETS: Readonly<Record<KindSetName, ScenarioSet<Kind>>> = {
  published: { file: 'docs/benchmarks/kind.json', kinds: KINDS.filter((kind) => !CRASHES.includes(kind)) },
  crashes: { file: 'docs/benchmarks/kind-crashes.json', kinds: CRASHES },
}

const AGAIN = 'write downtime'
const LOST = 'acknowledged writes lost'

const METRICS: readonly Metric[] = [
  {
    name: 'cold-start',
    title: 'cold start of the base manifests: time until CKQUORUM succeeds',
    unit: 'ms',
    goal: { median: 15_000 },
  },
  { name: 'deleted-gap', title: `master pod deleted: ${AGAIN}`, unit: 'ms', goal: { median: 1_000, worst: 1_500 } },
  { name: 'deleted-errors', title: 'master pod deleted: failed writes', unit: 'count' },
  { name: 'deleted-lost', title: `master pod deleted: ${LOST}`, unit: 'count', goal: { worst: 0 } },
  { name: 'deleted-uncertain', title: 'master pod deleted: uncertain writes', unit: 'count' },
  {
    name: 'killed-gap',
    title: `master process killed and restarted by the kubelet: ${AGAIN}`,
    unit: 'ms',
    goal: { median: 800, worst: 2_000 },
  },
  { name: 'killed-errors', title: 'master process killed: failed writes', unit: 'count' },
  { name: 'killed-lost', title: `master process killed: ${LOST}`, unit: 'count' },
  { name: 'killed-uncertain', title: 'master process killed: uncertain writes', unit: 'count' },
  { name: 'container-killed-gap', title: `master container killed: ${AGAIN}`, unit: 'ms' },
  { name: 'container-killed-errors', title: 'master container killed: failed writes', unit: 'count' },
  { name: 'container-killed-lost', title: `master container killed: ${LOST}`, unit: 'count' },
  { name: 'container-killed-uncertain', title: 'master container killed: uncertain writes', unit: 'count' },
  {
    name: 'scaled-gap',
    title: `five pods scaled to three, with the master: ${AGAIN}`,
    unit: 'ms',
    goal: { worst: 2_000 },
  },
  { name: 'scaled-lost', title: `five pods scaled to three: ${LOST}`, unit: 'count', goal: { worst: 0 } },
  { name: 'scaled-errors', title: 'five pods scaled to three: failed writes', unit: 'count', goal: { worst: 0 } },
  { name: 'drained-gap', title: `master node drained: ${AGAIN}`, unit: 'ms', goal: { worst: 2_000 } },
  { name: 'drained-lost', title: `master node drained: ${LOST}`, unit: 'count', goal: { worst: 0 } },
  { name: 'drained-errors', title: 'master node drained: failed writes', unit: 'count', goal: { worst: 0 } },
  {
    name: 'gone-gap',
    title: `master node disconnected: ${AGAIN}`,
    unit: 'ms',
    goal: { median: 4_000 },
  },
  { name: 'gone-promoted', title: 'master node disconnected: time until a replica is promoted', unit: 'ms' },
  { name: 'gone-errors', title: 'master node disconnected: failed writes', unit: 'count' },
  { name: 'gone-lost', title: `master node disconnected: ${LOST}`, unit: 'count' },
  {
    name: 'outage',
    title: 'all pods force-deleted: time until the cluster is healthy',
    unit: 'ms',
    goal: { median: 8_000, worst: 12_000 },
  },
  { name: 'idle-cpu', title: 'idle: CPU usage of all six pods', unit: 'cores', goal: { median: 0.04 } },
  { name: 'idle-memory', title: 'idle: memory of all six pods (working set)', unit: 'bytes' },
]

/** One cluster, and ours at work on it. */
export const CLUSTER_ON_KIND: Benchmark = { metrics: METRICS, first: [], goalIsFor: () => true }
