import type { Expectations } from '../../../checks/writers/judge.js'
import { WRITERS } from '../../../workloads/writers/writers.js'
import type { KindFault } from '../kind/fault.js'
import { AFTER_DEATH_MS, DOWN_AFTER_MS, FIRST_ACK_MS, NOISE_MS, PING_PERIOD_MS, TILT_MS } from './budgets.js'

/** One fault, or several, one after the other, on a cluster of pods. Data alone. */
export interface KindScenario {
  readonly name: string
  /** What happens, as a sentence without its full stop. */
  readonly title: string
  readonly steps: readonly KindFault[]
  /** What is asked of a client, by how long the sentinels of the cluster wait before they take a server for down. */
  readonly expected: (downAfterMs: number) => Expectations
}

/** What packets, pods and name servers of a laptop take beyond what processes on loopback do. */
const KUBERNETES_MS = 3_000

/** From the loss of a master to the first acknowledgement by another one. */
const backWithin = (downAfterMs: number): number =>
  downAfterMs + (AFTER_DEATH_MS - DOWN_AFTER_MS) + PING_PERIOD_MS + FIRST_ACK_MS + KUBERNETES_MS

const untouched = (): Expectations => ({ switches: 0, maxLost: 0, executedOnce: true, maxGapMs: 2 * NOISE_MS })

/** Nobody has to notice anything first. */
const planned = (): Expectations => ({
  switches: 1,
  maxLost: 0,
  executedOnce: true,
  maxGapMs: FIRST_ACK_MS + KUBERNETES_MS,
})

/** The master ends in good order, and whoever manages the cluster may hand over first, or not. */
const orderly = (downAfterMs: number): Expectations => ({
  maxLost: 0,
  executedOnce: true,
  maxGapMs: backWithin(downAfterMs),
})

/** What a master that dies has acknowledged but not passed on is a write of each writer. */
const crash = (downAfterMs: number): Expectations => ({
  maxLost: WRITERS,
  executedOnce: true,
  maxGapMs: backWithin(downAfterMs),
})

/** Pods have to start before anybody can write: nobody can say how long a machine takes for that, but there is an end. */
const anew = (): Expectations => ({ maxLost: WRITERS, executedOnce: true, maxGapMs: 60_000 })

/** Every scenario on Kubernetes, in the order in which they are listed. */
export const KIND_SCENARIOS: readonly KindScenario[] = [
  { name: 'no-fault', title: 'No fault is injected', steps: [], expected: untouched },
  {
    name: 'master-killed',
    title: "The master's process is killed and the kubelet restarts it",
    steps: [{ kind: 'kill', target: 'master' }],
    expected: crash,
  },
  {
    name: 'master-frozen',
    title: "The master's process is frozen until it is replaced, then resumes",
    steps: [{ kind: 'freeze', target: 'master' }],
    expected: crash,
  },
  {
    name: 'planned-failover',
    title: 'A failover is requested with SENTINEL FAILOVER',
    steps: [{ kind: 'failover' }],
    expected: planned,
  },
  {
    name: 'master-deleted',
    title: "The master's pod is deleted gracefully",
    steps: [{ kind: 'delete', targets: ['master'], how: 'with grace' }],
    expected: orderly,
  },
  {
    name: 'master-deleted-by-force',
    title: "The master's pod is force-deleted",
    steps: [{ kind: 'delete', targets: ['master'], how: 'by force' }],
    expected: crash,
  },
  {
    name: 'master-and-sentinel-deleted',
    title: "The master's pod and a sentinel on the same node are force-deleted",
    steps: [{ kind: 'delete', targets: ['master', 'neighbour'], how: 'by force' }],
    expected: crash,
  },
  {
    name: 'replica-deleted',
    title: "A replica's pod is deleted",
    steps: [{ kind: 'delete', targets: ['replica'], how: 'with grace' }],
    expected: untouched,
  },
  {
    name: 'sentinel-and-master-killed',
    title: 'A sentinel is killed, then the master',
    steps: [
      { kind: 'kill', target: 'sentinel' },
      { kind: 'kill', target: 'master' },
    ],
    expected: crash,
  },
  {
    name: 'sentinel-in-tilt',
    title: "A sentinel is in TILT mode when the master's pod is force-deleted",
    steps: [
      { kind: 'stall', target: 'sentinel', forMs: TILT_MS },
      { kind: 'delete', targets: ['master'], how: 'by force' },
    ],
    expected: crash,
  },
  {
    name: 'no-quorum',
    title: "Most sentinels are partitioned when the master's pod is deleted, and return after ten seconds",
    steps: [
      { kind: 'cut-off-quorum' },
      { kind: 'delete', targets: ['master'], how: 'by force' },
      { kind: 'restore-quorum', afterMs: 10_000 },
    ],
    expected: anew,
  },
  {
    name: 'node-drained',
    title: "The master's node is drained",
    steps: [{ kind: 'drain' }],
    expected: orderly,
  },
  {
    name: 'node-disconnected',
    title: "The master's node is disconnected until the master is replaced",
    steps: [{ kind: 'lose-node', how: 'disconnected' }],
    expected: crash,
  },
  {
    name: 'node-frozen',
    title: "The master's node is frozen until the master is replaced",
    steps: [{ kind: 'lose-node', how: 'frozen' }],
    expected: crash,
  },
  {
    name: 'node-restarted',
    title: "The master's node loses power and restarts",
    steps: [{ kind: 'restart-node' }],
    expected: crash,
  },
  {
    name: 'redis-restarted',
    title: 'Rolling restart of the Redis pods',
    steps: [{ kind: 'restart', what: 'redis' }],
    expected: orderly,
  },
  {
    name: 'sentinels-restarted',
    title: 'Rolling restart of the sentinels',
    steps: [{ kind: 'restart', what: 'sentinel' }],
    expected: orderly,
  },
  {
    name: 'scaled',
    title: 'Two Redis pods are added, then removed',
    steps: [
      { kind: 'scale', by: 2 },
      { kind: 'scale', by: -2 },
    ],
    expected: orderly,
  },
  {
    name: 'client-without-sentinels',
    title: 'The client is partitioned from the sentinels and keeps using the master',
    steps: [{ kind: 'deny-sentinels' }],
    expected: untouched,
  },
  {
    name: 'no-names',
    title: 'DNS is down when the master is killed',
    steps: [{ kind: 'take-names' }, { kind: 'kill', target: 'master' }],
    expected: crash,
  },
  {
    name: 'all-deleted',
    title: 'All pods are force-deleted at once: acknowledged writes must survive',
    steps: [{ kind: 'delete', targets: 'all', how: 'by force' }],
    expected: anew,
  },
]
