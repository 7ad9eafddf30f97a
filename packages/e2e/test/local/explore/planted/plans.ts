import type { Fault } from '../../../../src/faults/fault.js'
import { DEFAULT_CLIENT } from '../../../../src/recording/client-options.js'
import type { Plan, Step } from '../../../../src/suites/explore/plan/plan.js'
import type { Defect } from './defects.js'

/** A defect with a plan that has to reveal it in every run. */
export interface PlannedDefect extends Omit<Defect, 'class'> {
  readonly plan: Plan
}

const FAILOVER: Fault = { kind: 'failover', by: 'sentinel-0' }

const HEALTHY: Omit<Plan, 'steps' | 'lastsMs'> = {
  seed: 0,
  class: 'healthy',
  finds: 'sentinels',
  client: DEFAULT_CLIENT,
  cluster: { replicas: 2, sentinels: 3, downAfterMs: 10_000, failoverTimeoutMs: 10_000, persists: false },
}

const ROUND_MS = 2200

/** One failover for each fault, `leadMs` after that fault begins. Several rounds make up for a promotion that comes late. */
const during = (leadMs: number, ...faults: readonly Fault[]): Plan => ({
  ...HEALTHY,
  lastsMs: faults.length * ROUND_MS,
  steps: faults.flatMap((fault, round): Step[] => [
    ...(round > 0 ? [{ atMs: round * ROUND_MS, fault: { kind: 'settle' } } as const] : []),
    { atMs: round * ROUND_MS + 200, fault },
    { atMs: round * ROUND_MS + 200 + leadMs, fault: FAILOVER },
  ]),
})

const busy = (shortTurns: number): Fault => ({ kind: 'busy', turnsMs: [...Array(shortTurns).fill(40), 1200] })

const DURABLE: Omit<Plan, 'steps' | 'lastsMs'> = {
  ...HEALTHY,
  class: 'network',
  client: { ...HEALTHY.client, resend: 'once', durable: { replicas: 'all', timeoutMs: 45_000 } },
  cluster: { ...HEALTHY.cluster, downAfterMs: 2000, failoverTimeoutMs: 4000, persists: true },
}

/** Connections break while the replies to executed writes are on their way. Not every round catches one. */
export const LOST_REPLIES: Plan = {
  ...DURABLE,
  steps: [0, 500, 1000, 1500, 2000, 2500, 3000, 3500, 4000].flatMap((atMs): Step[] => [
    { atMs, fault: { kind: 'delay', one: 'master', other: 'client', ms: 300, forMs: 250 } },
    { atMs: atMs + 200, fault: { kind: 'reset', one: 'client', other: 'master' } },
  ]),
  lastsMs: 4500,
}

/** The master goes on without its replicas, and then crashes. */
const UNREPLICATED: Pick<Plan, 'steps' | 'lastsMs'> = {
  steps: [
    { atMs: 200, fault: { kind: 'cut', one: 'master', other: 'replica-0', how: 'reset', forMs: 3000 } },
    { atMs: 200, fault: { kind: 'cut', one: 'master', other: 'replica-1', how: 'reset', forMs: 3000 } },
    { atMs: 1700, fault: { kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: 6000 } },
  ],
  lastsMs: 7700,
}

/** The client and the master are cut off together with a replica and a sentinel. */
const ISOLATED: Plan = {
  ...HEALTHY,
  class: 'isolated',
  cluster: { ...HEALTHY.cluster, downAfterMs: 1000, failoverTimeoutMs: 4000, persists: true },
  steps: (['master', 'client', 'replica-0', 'sentinel-0'] as const).flatMap((one) =>
    (['replica-1', 'sentinel-1', 'sentinel-2'] as const).map(
      (other): Step => ({ atMs: 1000, fault: { kind: 'cut', one, other, how: 'drop', forMs: 5000 } }),
    ),
  ),
  lastsMs: 6000,
}

export const PLANNED_DEFECTS: readonly PlannedDefect[] = [
  {
    name: 'after a stall, the client writes before it reads the sentinel events',
    found: /^lost: /,
    changes: [{ file: 'base/reading.js', replace: 'return age <= RECENT_MS;', by: 'return true;' }],
    plan: during(200, { kind: 'block', forMs: 1200 }, { kind: 'block', forMs: 1200 }),
  },
  {
    name: 'replies of a replaced master resolve without a check',
    found: /^false success: /,
    changes: [
      { file: 'delivery/changeover.js', replace: 'get replyTiming() {', by: "get replyTiming() { return 'steady';" },
    ],
    plan: during(200, ...[900, 750, 1050].map((forMs): Fault => ({ kind: 'slow-script', forMs }))),
  },
  {
    name: 'a busy process stops waiting for sentinel events after four turns',
    found: /^lost: /,
    changes: [{ file: 'base/reading.js', replace: 'this.#ping(1);', by: ';' }],
    plan: during(650, busy(4), busy(4), busy(3)),
  },
  {
    name: 'a timer sends writes back to the old master while a promotion is pending',
    found: /^lost: /,
    changes: [
      { file: 'topology/pending.js', replace: 'const latest = state.pending.at(-1);', by: 'const latest = undefined;' },
    ],
    plan: {
      ...HEALTHY,
      class: 'planned',
      cluster: { ...HEALTHY.cluster, failoverTimeoutMs: 4000 },
      steps: [
        { atMs: 0, fault: { kind: 'crash-leader' } },
        { atMs: 300, fault: FAILOVER },
      ],
      lastsMs: 5500,
    },
  },
  {
    name: 'the lease lasts twice as long',
    found: /^lost: /,
    changes: [
      {
        file: 'lease/rules.js',
        replace: 'doubtSince + SENTINELS_SHARE',
        by: 'doubtSince + policy.leaseMs + SENTINELS_SHARE',
      },
    ],
    plan: ISOLATED,
  },
  {
    name: 'a single sentinel renews the lease',
    found: /^lost: /,
    changes: [{ file: 'lease/sentinel-votes.js', replace: 'times[this.enough - 1]', by: 'times[0]' }],
    plan: ISOLATED,
  },
  {
    name: 'a report understates the loss',
    found: /^lost but not reported: /,
    changes: [{ file: 'loss/bounds.js', replace: 'atMost += span.writes;', by: 'atMost += span.writes >> 1;' }],
    plan: {
      ...HEALTHY,
      class: 'network',
      cluster: { ...HEALTHY.cluster, downAfterMs: 2000, failoverTimeoutMs: 4000, persists: true },
      ...UNREPLICATED,
    },
  },
  {
    name: 'an exactly-once client ignores its marker and resends',
    found: /was executed 2 times/,
    changes: [{ file: 'durable/doubt.js', replace: 'const isExecuted = ', by: 'const isExecuted = false && ' }],
    plan: LOST_REPLIES,
  },
  {
    name: 'an exactly-once client never finds its marker',
    found: /^uncertain: /,
    changes: [{ file: 'durable/marker.js', replace: 'progressOf)(score, 0)', by: 'progressOf)(null, 0)' }],
    plan: LOST_REPLIES,
  },
  {
    name: 'a durable client skips WAIT',
    found: /^durable write lost: /,
    changes: [{ file: 'durable/rounds.js', replace: 'if (!parts.durable)', by: 'if (true)' }],
    plan: { ...DURABLE, ...UNREPLICATED },
  },
]
