import type { Target } from '../../../faults/fault.js'
import type { Scenario } from '../scenario.js'
import {
  ACCEPTED_BY_REPLICAS_MS,
  AFTER_DEATH_MS,
  AFTER_FREEZE_MS,
  DEMOTED_MS,
  DOWN_AFTER_MS,
  FENCED_BY_REPLICAS_MS,
  FIRST_ACK_MS,
  LINK_BACK_MS,
  LONGEST_BACK_OFF_MS,
  MORE_CONNECTIONS,
  NOISE_MS,
  WATCH_MS,
} from './budgets.js'
import {
  cut,
  DEATH,
  delay,
  FAILOVER,
  kill,
  MIN_REPLICAS,
  QUICK_DEATH,
  SAME_MASTER,
  SENTINELS,
  TO_THE_END_MS,
  UNTOUCHED,
} from './shorthands.js'

/** Until there is another master on the other side, and a while longer. */
const SPLIT_MS = AFTER_FREEZE_MS + WATCH_MS

/** All but the master. */
const OTHERS: readonly Target[] = [...SENTINELS, 'replica-0', 'replica-1']

/** What is done to links, and not to servers. */
export const NETWORK_SCENARIOS: readonly Scenario[] = [
  {
    name: 'replicas-cut-off',
    title: 'Traffic from the replicas to the master is dropped for two seconds',
    steps: [
      { atMs: 0, fault: cut('master', 'replica-0', 2_000) },
      { atMs: 0, fault: cut('master', 'replica-1', 2_000) },
    ],
    lastsMs: 2_000 + WATCH_MS,
    expected: { ...UNTOUCHED, maxReplicaLagMs: 2_000 + ACCEPTED_BY_REPLICAS_MS },
  },
  {
    name: 'replica-behind',
    title: 'One replica is partitioned for a second before the master is killed: the other replica is promoted',
    steps: [
      { atMs: 0, fault: cut('master', 'replica-0', TO_THE_END_MS) },
      { atMs: 1_000, fault: kill('master') },
    ],
    lastsMs: 1_000 + AFTER_DEATH_MS + WATCH_MS,
    expected: { ...QUICK_DEATH, promoted: 'redis-2' },
  },
  {
    name: 'master-unheard',
    title: 'The master is partitioned from the sentinels and keeps serving its clients',
    steps: [
      { atMs: 0, fault: cut('master', 'sentinel-0', TO_THE_END_MS) },
      { atMs: 0, fault: cut('master', 'sentinel-1', TO_THE_END_MS) },
      { atMs: 0, fault: cut('master', 'sentinel-2', TO_THE_END_MS) },
    ],
    lastsMs: AFTER_FREEZE_MS + WATCH_MS,
    expected: { ...FAILOVER, maxLost: 0, maxGapMs: FIRST_ACK_MS },
  },
  {
    name: 'split-brain',
    title: 'A network partition isolates the master and the client, with min-replicas-to-write 1',
    config: MIN_REPLICAS,
    steps: OTHERS.flatMap((other) => [
      { atMs: 0, fault: cut('master', other, SPLIT_MS) },
      { atMs: 0, fault: cut('client', other, SPLIT_MS) },
    ]),
    lastsMs: SPLIT_MS + DEMOTED_MS + WATCH_MS,
    expected: {
      switches: 1,
      executedOnce: true,
      // It goes on until it counts its replicas as gone.
      maxStaleAckMs: FENCED_BY_REPLICAS_MS,
      maxTwoMastersMs: SPLIT_MS - DOWN_AFTER_MS + DEMOTED_MS,
      maxGapMs: SPLIT_MS + LINK_BACK_MS,
    },
  },
  {
    name: 'client-without-sentinels',
    title:
      'The client is partitioned from the sentinels, the master is killed, and the partition heals after two seconds',
    steps: [
      ...SENTINELS.map((sentinel) => ({ atMs: 0, fault: cut('client', sentinel, 1_000 + AFTER_DEATH_MS + 2_000) })),
      { atMs: 1_000, fault: kill('master') },
    ],
    lastsMs: 1_000 + AFTER_DEATH_MS + 2_000 + LINK_BACK_MS + WATCH_MS,
    expected: {
      ...DEATH,
      maxDeafMs: LINK_BACK_MS + AFTER_DEATH_MS,
      maxIdleMs: LINK_BACK_MS + AFTER_DEATH_MS,
      maxGapMs: AFTER_DEATH_MS + 2_000 + LINK_BACK_MS,
    },
  },
  {
    name: 'flapping-link',
    title: "The client's link to the master is cut for 200 ms, ten times, twice a second",
    steps: Array.from({ length: 10 }, (_, round) => ({
      atMs: round * 500,
      fault: { kind: 'cut', one: 'client', other: 'master', how: 'reset', forMs: 200 },
    })),
    lastsMs: 5_000 + LONGEST_BACK_OFF_MS + 1_000,
    expected: {
      ...SAME_MASTER,
      maxMoreConnections: MORE_CONNECTIONS,
      maxGapMs: LONGEST_BACK_OFF_MS + NOISE_MS,
    },
  },
  {
    name: 'slow-network',
    title: 'The link between client and master has 100 ms of latency and occasional connection resets',
    steps: [
      ...delay('client', 'master', 100).map((fault) => ({ atMs: 0, fault })),
      ...[1_500, 3_000, 4_500].map((atMs) => ({
        atMs,
        fault: { kind: 'reset', one: 'client', other: 'master' } as const,
      })),
    ],
    lastsMs: 4_500 + WATCH_MS,
    expected: { ...SAME_MASTER, maxGapMs: 1_000 + NOISE_MS },
  },
]
