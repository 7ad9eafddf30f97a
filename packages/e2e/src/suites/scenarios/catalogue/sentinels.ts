import type { Scenario } from '../scenario.js'
import {
  AFTER_DEATH_MS,
  AFTER_SPLIT_VOTE_MS,
  FIRST_ACK_MS,
  LEARNT_MS,
  LINK_BACK_MS,
  NOISE_MS,
  TILT_MS,
  WATCH_MS,
} from './budgets.js'
import { DEATH, FAILOVER, kill, QUICK_DEATH, SENTINELS, TO_THE_END_MS, UNTOUCHED } from './shorthands.js'

/** As long as a failover would take. */
const NO_QUORUM_MS = AFTER_DEATH_MS + WATCH_MS

/** From the loss of a replica to the sentinels' knowing that it is there again, which they hear from the master. */
const JOINED_MS = SENTINELS.length * 1_000 + LEARNT_MS

/** What sentinels do, and how they are set. */
export const SENTINEL_SCENARIOS: readonly Scenario[] = [
  {
    name: 'sentinels-reset',
    title: 'The sentinels are reset one at a time and rediscover their peers',
    steps: SENTINELS.map((sentinel, round) => ({
      atMs: round * 1_000,
      fault: { kind: 'reset-sentinel', sentinel },
    })),
    lastsMs: 2_000 + WATCH_MS,
    expected: UNTOUCHED,
  },
  {
    name: 'sentinel-in-tilt',
    title: 'A sentinel is in TILT mode when the master is killed',
    steps: [
      { atMs: 0, fault: { kind: 'freeze', target: 'sentinel-0', forMs: TILT_MS } },
      { atMs: TILT_MS + NOISE_MS, fault: kill('master') },
    ],
    lastsMs: TILT_MS + NOISE_MS + AFTER_DEATH_MS + WATCH_MS,
    expected: QUICK_DEATH,
  },
  {
    name: 'sentinel-behind',
    title: 'A sentinel misses a failover and reports the old master when it returns',
    steps: [
      { atMs: 0, fault: kill('sentinel-0', 3_000) },
      { atMs: 500, fault: { kind: 'failover', by: 'sentinel-1' } },
    ],
    lastsMs: 3_000 + LINK_BACK_MS,
    expected: { ...FAILOVER, maxLost: 0, maxGapMs: FIRST_ACK_MS },
  },
  {
    name: 'quorum-too-high',
    title: 'The quorum exceeds the number of sentinels when the master is killed: failover waits until it is corrected',
    steps: [
      { atMs: 0, fault: { kind: 'set-sentinels', name: 'quorum', value: SENTINELS.length + 1, forMs: NO_QUORUM_MS } },
      { atMs: 100, fault: kill('master') },
    ],
    lastsMs: NO_QUORUM_MS + AFTER_DEATH_MS + WATCH_MS,
    expected: { ...DEATH, maxGapMs: NO_QUORUM_MS + AFTER_DEATH_MS + FIRST_ACK_MS },
  },
  {
    name: 'quorum-of-all',
    title: 'The master is killed, with a quorum of all three sentinels',
    steps: [
      { atMs: 0, fault: { kind: 'set-sentinels', name: 'quorum', value: SENTINELS.length, forMs: TO_THE_END_MS } },
      { atMs: 100, fault: kill('master') },
    ],
    lastsMs: 100 + AFTER_DEATH_MS + WATCH_MS,
    expected: QUICK_DEATH,
  },
  {
    name: 'sentinel-replaced',
    title: 'A new sentinel replaces one at the same address, then the master is killed',
    steps: [
      { atMs: 0, fault: { kind: 'renew-sentinel', sentinel: 'sentinel-0', backAfterMs: 500 } },
      { atMs: WATCH_MS, fault: kill('master') },
    ],
    lastsMs: WATCH_MS + AFTER_DEATH_MS + WATCH_MS,
    expected: QUICK_DEATH,
  },
  {
    name: 'replica-added',
    title: 'An unknown replica joins, and is promoted when all other servers are killed',
    steps: [
      { atMs: 0, fault: kill('replica-1', SENTINELS.length * 1_000) },
      ...SENTINELS.map((sentinel, round) => ({
        atMs: 500 + round * 1_000,
        fault: { kind: 'reset-sentinel', sentinel } as const,
      })),
      { atMs: JOINED_MS, fault: kill('replica-0') },
      { atMs: JOINED_MS, fault: kill('master') },
    ],
    lastsMs: JOINED_MS + AFTER_DEATH_MS + WATCH_MS,
    expected: { ...QUICK_DEATH, promoted: 'redis-2' },
  },
  {
    name: 'down-after-short',
    title: 'The master is killed, with a down-after of 300 ms: the sentinels may also replace the new master',
    steps: [
      {
        atMs: 0,
        fault: { kind: 'set-sentinels', name: 'down-after-milliseconds', value: 300, forMs: TO_THE_END_MS },
      },
      { atMs: 1_000, fault: kill('master') },
    ],
    lastsMs: 1_000 + 2 * AFTER_DEATH_MS + WATCH_MS,
    // What a master that is replaced needlessly has acknowledged is lost, whoever the client is.
    expected: { executedOnce: true, maxStaleAckMs: 0, maxGapMs: 2 * AFTER_DEATH_MS + FIRST_ACK_MS },
  },
  {
    name: 'best-replica',
    title: 'The master is killed, and the replica with the best priority is promoted',
    steps: [
      {
        atMs: 0,
        fault: { kind: 'set', target: 'replica-1', name: 'replica-priority', value: '1', forMs: TO_THE_END_MS },
      },
      { atMs: LEARNT_MS, fault: kill('master') },
    ],
    lastsMs: LEARNT_MS + AFTER_DEATH_MS + WATCH_MS,
    expected: { ...QUICK_DEATH, promoted: 'redis-2' },
  },
  {
    name: 'leader-crashed',
    title: 'The master is killed, and the leading sentinel crashes after promoting a replica',
    steps: [
      { atMs: 0, fault: { kind: 'crash-leader' } },
      { atMs: 100, fault: kill('master') },
    ],
    lastsMs: 100 + AFTER_DEATH_MS + AFTER_SPLIT_VOTE_MS + WATCH_MS,
    expected: { executedOnce: true, maxGapMs: AFTER_DEATH_MS + AFTER_SPLIT_VOTE_MS + FIRST_ACK_MS },
  },
]
