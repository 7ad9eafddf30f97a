import type { Expectations } from '../../../checks/writers/judge.js'
import type { ClusterFault, End, SentinelName, Target } from '../../../faults/fault.js'
import { WRITERS } from '../../../workloads/writers/writers.js'
import { AFTER_DEATH_MS, DOWN_AFTER_MS, FIRST_ACK_MS, NOISE_MS } from './budgets.js'

/** Those of every scenario. */
export const SENTINELS: readonly SentinelName[] = ['sentinel-0', 'sentinel-1', 'sentinel-2']

/** Longer than any scenario: what is broken so stays broken until the traffic has ended. */
export const TO_THE_END_MS: number = 60_000

export const kill = (target: Target, backAfterMs: number = TO_THE_END_MS): ClusterFault => ({
  kind: 'kill',
  target,
  signal: 'SIGKILL',
  backAfterMs,
})

export const cut = (one: End, other: End, forMs: number): ClusterFault => ({
  kind: 'cut',
  one,
  other,
  how: 'drop',
  forMs,
})

/** What each end sends to the other takes so long. */
export const delay = (one: End, other: End, ms: number): readonly ClusterFault[] =>
  [
    { one, other },
    { one: other, other: one },
  ].map((link) => ({ kind: 'delay', ...link, ms, forMs: TO_THE_END_MS }))

/** A master that no replica hears stops taking writes. */
export const MIN_REPLICAS = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' } as const

/** The master stays, whatever is done to it, and nothing goes wrong but that clients wait. */
export const SAME_MASTER: Expectations = { switches: 0, maxLost: 0, executedOnce: true, maxStaleReads: 0 }

/** Nothing that a client does could be noticed. */
export const UNTOUCHED: Expectations = {
  ...SAME_MASTER,
  maxUncertain: 0,
  maxDeafMs: 0,
  maxIdleMs: NOISE_MS,
  maxTwoMastersMs: 0,
  maxReplicaLagMs: NOISE_MS,
  maxGapMs: NOISE_MS,
}

/** One master follows another. */
export const FAILOVER: Expectations = {
  switches: 1,
  executedOnce: true,
  maxStaleAckMs: 0,
  maxStaleReads: 0,
  maxDeafMs: FIRST_ACK_MS,
  maxIdleMs: FIRST_ACK_MS,
}

/** What a master that dies has acknowledged but not passed on is of one turn of its loop: a write of each writer. */
export const CRASH: Expectations = {
  ...FAILOVER,
  maxLost: WRITERS,
  // As long as writes may wait once there is a new master.
  maxDeafMs: AFTER_DEATH_MS - DOWN_AFTER_MS + FIRST_ACK_MS,
  maxIdleMs: AFTER_DEATH_MS - DOWN_AFTER_MS + FIRST_ACK_MS,
}

/** The same for a master that stays dead: there is never another one beside the new one. */
export const DEATH: Expectations = { ...CRASH, maxTwoMastersMs: 0 }

/** The same where nothing holds up the election of the new one. */
export const QUICK_DEATH: Expectations = { ...DEATH, maxGapMs: AFTER_DEATH_MS + FIRST_ACK_MS }
