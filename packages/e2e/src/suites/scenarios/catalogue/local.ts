import type { Scenario } from '../scenario.js'
import {
  ACCEPTED_BY_REPLICAS_MS,
  AFTER_DEATH_MS,
  AFTER_FREEZE_MS,
  AFTER_SPLIT_VOTE_MS,
  DEMOTED_MS,
  DOWN_AFTER_MS,
  FIRST_ACK_MS,
  LONGEST_BACK_OFF_MS,
  NOISE_MS,
  PING_PERIOD_MS,
  WATCH_MS,
} from './budgets.js'
import { NETWORK_SCENARIOS } from './network.js'
import { SENTINEL_SCENARIOS } from './sentinels.js'
import { SERVER_SCENARIOS } from './servers.js'
import {
  CRASH,
  DEATH,
  FAILOVER,
  kill,
  MIN_REPLICAS,
  QUICK_DEATH,
  SAME_MASTER,
  TO_THE_END_MS,
  UNTOUCHED,
} from './shorthands.js'

/** Every scenario, in the order in which they are listed. */
export const SCENARIOS: readonly Scenario[] = [
  {
    name: 'no-fault',
    title: 'No fault is injected',
    steps: [],
    lastsMs: 5_000,
    expected: UNTOUCHED,
  },
  {
    name: 'master-killed',
    title: 'The master is killed with SIGKILL',
    steps: [{ atMs: 0, fault: kill('master') }],
    lastsMs: AFTER_DEATH_MS + WATCH_MS,
    expected: QUICK_DEATH,
  },
  {
    name: 'master-killed-durable',
    title: 'The master is killed while each write waits for one replica (WAIT 1)',
    writes: 'durable',
    steps: [{ atMs: 0, fault: kill('master') }],
    lastsMs: AFTER_DEATH_MS + WATCH_MS,
    expected: { ...QUICK_DEATH, maxLost: 0 },
  },
  {
    name: 'master-terminated',
    title: 'The master shuts down on SIGTERM after waiting for its replicas',
    steps: [{ atMs: 0, fault: { kind: 'kill', target: 'master', signal: 'SIGTERM', backAfterMs: TO_THE_END_MS } }],
    lastsMs: AFTER_DEATH_MS + WATCH_MS,
    expected: { ...FAILOVER, maxLost: 0, maxTwoMastersMs: 0, maxGapMs: AFTER_DEATH_MS + FIRST_ACK_MS },
  },
  {
    name: 'master-frozen',
    title: 'The master is frozen until it is replaced, then resumes',
    steps: [{ atMs: 0, fault: { kind: 'freeze', target: 'master', forMs: AFTER_FREEZE_MS } }],
    lastsMs: AFTER_FREEZE_MS + WATCH_MS,
    expected: { ...CRASH, maxGapMs: AFTER_FREEZE_MS + FIRST_ACK_MS },
  },
  {
    name: 'master-frozen-min-replicas',
    title: 'The master is frozen and replaced, with min-replicas-to-write 1: it rejects writes when it resumes',
    config: MIN_REPLICAS,
    steps: [{ atMs: 0, fault: { kind: 'freeze', target: 'master', forMs: AFTER_FREEZE_MS } }],
    lastsMs: AFTER_FREEZE_MS + WATCH_MS,
    expected: { ...CRASH, maxGapMs: AFTER_FREEZE_MS + FIRST_ACK_MS + ACCEPTED_BY_REPLICAS_MS },
  },
  {
    name: 'short-freeze',
    title: 'The master is frozen for half of down-after: no failover occurs',
    steps: [{ atMs: 0, fault: { kind: 'freeze', target: 'master', forMs: DOWN_AFTER_MS / 2 } }],
    lastsMs: DOWN_AFTER_MS / 2 + WATCH_MS,
    expected: { ...UNTOUCHED, maxIdleMs: DOWN_AFTER_MS / 2 + NOISE_MS, maxGapMs: DOWN_AFTER_MS / 2 + NOISE_MS },
  },
  {
    name: 'planned-failover',
    title: 'SENTINEL FAILOVER: the old master keeps accepting writes for 11 s',
    steps: [{ atMs: 0, fault: { kind: 'failover', by: 'sentinel-0' } }],
    lastsMs: 5_000,
    expected: { ...FAILOVER, maxLost: 0, maxGapMs: FIRST_ACK_MS },
  },
  {
    name: 'failover-asked-twice',
    title: 'One sentinel receives two failover requests at once',
    steps: [
      { atMs: 0, fault: { kind: 'failover', by: 'sentinel-0' } },
      { atMs: 0, fault: { kind: 'failover', by: 'sentinel-0' } },
    ],
    lastsMs: 5_000,
    expected: { ...FAILOVER, maxLost: 0, maxGapMs: FIRST_ACK_MS },
  },
  {
    name: 'replica-killed',
    title: 'One replica is killed',
    steps: [{ atMs: 0, fault: kill('replica-0') }],
    lastsMs: WATCH_MS,
    expected: UNTOUCHED,
  },
  {
    name: 'all-replicas-killed',
    title: 'All replicas are killed',
    steps: [
      { atMs: 0, fault: kill('replica-0') },
      { atMs: 0, fault: kill('replica-1') },
    ],
    lastsMs: WATCH_MS,
    expected: UNTOUCHED,
  },
  {
    name: 'all-replicas-killed-min-replicas',
    title: 'All replicas are killed, with min-replicas-to-write 1: the master rejects writes until they return',
    config: MIN_REPLICAS,
    steps: [
      { atMs: 0, fault: kill('replica-0', WATCH_MS) },
      { atMs: 0, fault: kill('replica-1', WATCH_MS) },
    ],
    lastsMs: 2 * WATCH_MS + ACCEPTED_BY_REPLICAS_MS,
    expected: { ...SAME_MASTER, maxGapMs: WATCH_MS + ACCEPTED_BY_REPLICAS_MS },
  },
  {
    name: 'nobody-to-promote',
    title: 'The master is killed, no replica is promotable, and the master restarts with its data',
    config: { 'replica-priority': '0', appendonly: 'yes', appendfsync: 'always' },
    steps: [{ atMs: 0, fault: kill('master', WATCH_MS) }],
    lastsMs: WATCH_MS + LONGEST_BACK_OFF_MS + WATCH_MS,
    expected: { switches: 0, maxLost: 0, executedOnce: true, maxGapMs: WATCH_MS + LONGEST_BACK_OFF_MS + NOISE_MS },
  },
  {
    name: 'sentinel-and-master-killed',
    title: 'A sentinel is killed, then the master: the other two sentinels are enough',
    steps: [
      { atMs: 0, fault: kill('sentinel-0') },
      { atMs: 500, fault: kill('master') },
    ],
    lastsMs: 500 + AFTER_DEATH_MS + WATCH_MS,
    expected: QUICK_DEATH,
  },
  {
    name: 'sentinels-and-master-killed',
    title: 'Two of three sentinels are killed, then the master: failover waits for them to return',
    steps: [
      { atMs: 0, fault: kill('sentinel-1', WATCH_MS) },
      { atMs: 0, fault: kill('sentinel-2', WATCH_MS) },
      { atMs: 0, fault: kill('master') },
    ],
    lastsMs: WATCH_MS + AFTER_DEATH_MS + PING_PERIOD_MS + WATCH_MS,
    expected: { ...DEATH, maxGapMs: WATCH_MS + AFTER_DEATH_MS + PING_PERIOD_MS + FIRST_ACK_MS },
  },
  {
    name: 'all-sentinels-killed',
    title: 'All sentinels are killed: connected clients keep using the master',
    steps: [
      { atMs: 0, fault: kill('sentinel-0', WATCH_MS) },
      { atMs: 0, fault: kill('sentinel-1', WATCH_MS) },
      { atMs: 0, fault: kill('sentinel-2', WATCH_MS) },
    ],
    lastsMs: 2 * WATCH_MS,
    expected: UNTOUCHED,
  },
  {
    name: 'leader-killed',
    title: 'The master is killed, then the leading sentinel after it has selected a replica',
    steps: [
      { atMs: 0, fault: kill('master') },
      { atMs: 0, fault: kill('leader') },
    ],
    lastsMs: AFTER_DEATH_MS + AFTER_SPLIT_VOTE_MS + WATCH_MS,
    expected: { executedOnce: true, maxGapMs: AFTER_DEATH_MS + AFTER_SPLIT_VOTE_MS + FIRST_ACK_MS },
  },
  {
    name: 'two-failovers',
    title: 'Two consecutive failovers are requested from different sentinels',
    steps: [
      { atMs: 0, fault: { kind: 'failover', by: 'sentinel-0' } },
      { atMs: DEMOTED_MS, fault: { kind: 'failover', by: 'sentinel-1' } },
    ],
    lastsMs: DEMOTED_MS + 5_000,
    expected: { ...FAILOVER, switches: 2, maxLost: 0, maxTwoMastersMs: DEMOTED_MS, maxGapMs: FIRST_ACK_MS },
  },
  {
    name: 'empty-restart',
    title: 'The master is killed and restarts empty: its replicas lose their data, regardless of the client',
    steps: [{ atMs: 0, fault: kill('master', 0) }],
    lastsMs: WATCH_MS,
    expected: { switches: 0, maxGapMs: WATCH_MS },
  },
  ...SERVER_SCENARIOS,
  ...SENTINEL_SCENARIOS,
  ...NETWORK_SCENARIOS,
]
