import type { Durability } from '../record.js'
import { awaitsChoice, type Fault, type FaultKind } from './fault.js'
import type { Plan, Step } from './plan.js'
import { Random } from './random.js'

/** The faults of a schedule last up to 12 s, and a former master can take 20 s more to rejoin. A call may take a minute. */
const CALL_LIMIT_MS = 45_000

/** A failover has this long to take effect before the schedule waits for the cluster to settle. */
const SHORTEST_ROUND_MS = 2000

/** A round begins with traffic on the settled cluster. */
const LEAD_MS = 300

const LEAVES_CLUSTER_ALONE: readonly FaultKind[] = ['block', 'busy', 'slow-script', 'batch', 'rotate-password']

/** Whether a step counts for "one fault at a time". Stress on the client's process does not. */
export const disturbsCluster = (kind: FaultKind, isOnClient: boolean): boolean =>
  !LEAVES_CLUSTER_ALONE.includes(kind) && !(kind === 'freeze' && isOnClient)

const counts = (fault: Fault): boolean => disturbsCluster(fault.kind, 'target' in fault && fault.target === 'client')

const durationOf = (fault: Fault): number =>
  'forMs' in fault ? fault.forMs : 'backAfterMs' in fault ? fault.backAfterMs : 0

/**
 * Gives each fault a round of its own on a settled cluster. Stress on the client joins the fault before it. A fault that
 * waits for another one's failover is left out.
 */
const oneAtATime = (plan: Plan): Plan => {
  const steps: Step[] = []
  let atMs = LEAD_MS
  let lastsMs = 0
  for (const { fault } of plan.steps.filter((step) => !awaitsChoice(step.fault))) {
    if (counts(fault) && steps.some((step) => counts(step.fault))) {
      steps.push({ atMs: lastsMs, fault: { kind: 'settle' } })
      atMs = lastsMs + LEAD_MS
    }
    steps.push({ atMs, fault })
    lastsMs = Math.max(lastsMs, atMs + Math.max(SHORTEST_ROUND_MS, durationOf(fault)))
  }
  return { ...plan, steps, lastsMs }
}

/**
 * The same plan for clients with `resend: 'once'` and `durable`, whose timeout is the only limit of a call. One replica is
 * enough only for one fault at a time, so half of those plans are rearranged to test that.
 */
export const withDurability = (plan: Plan, replicas: Durability['replicas']): Plan => {
  const durable = { replicas, timeoutMs: CALL_LIMIT_MS }
  const client = { ...plan.client, resend: 'once', durable, maxRetriesPerRequest: null } as const
  const isRearranged = replicas !== 'all' && plan.class !== 'healthy' && new Random(-plan.seed).chance(0.5)
  return { ...(isRearranged ? oneAtATime(plan) : plan), client }
}
