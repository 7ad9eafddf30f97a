import { Random } from '../../../base/random.js'
import { awaitsChoice, concernsClient, disturbsCluster, durationOf, type Fault } from '../../../faults/fault.js'
import type { Durability } from '../../../recording/format.js'
import type { Plan, Step } from './plan.js'

/** The faults of a schedule last up to 12 s, and a former master can take 20 s more to rejoin. A call may take a minute. */
const CALL_LIMIT_MS = 45_000

/** A number of replicas, or a value of the option `durable`. */
export type DurableChoice = Durability['replicas'] | true | 'preferred'

/** A failover has this long to take effect before the schedule waits for the cluster to settle. */
const SHORTEST_ROUND_MS = 2000

/** A round begins with traffic on the settled cluster. */
const LEAD_MS = 300

const counts = (fault: Fault): boolean => disturbsCluster(fault.kind, 'target' in fault && fault.target === 'client')

/**
 * Gives each fault a round of its own on a settled cluster. Stress on the client joins the fault before it. A fault that
 * waits for another one's failover is left out, and so are the cuts that put the client on one side of a partition.
 */
const oneAtATime = (plan: Plan): Plan => {
  const steps: Step[] = []
  let atMs = LEAD_MS
  let lastsMs = 0
  for (const { fault } of plan.steps) {
    if (awaitsChoice(fault) || (plan.class === 'lossy' && concernsClient(fault))) continue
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
 * enough only for one fault at a time, so half of those plans are rearranged to test that, and all with `true` or `'preferred'`.
 */
export const withDurability = (plan: Plan, choice: DurableChoice): Plan => {
  const isNamed = choice === true || choice === 'preferred'
  const durable = isNamed ? choice : { replicas: choice, timeoutMs: CALL_LIMIT_MS }
  const client = { ...plan.client, resend: 'once', durable, maxRetriesPerRequest: null, joinWrites: true } as const
  // No write survives a restart without data.
  const cluster = plan.class === 'lossy' ? { ...plan.cluster, persists: true } : plan.cluster
  const isOneAtATime = isNamed || (choice !== 'all' && new Random(-plan.seed).chance(0.5))
  const hasOneFaultAtATime = ['healthy', 'isolated', 'scripts', 'single'].includes(plan.class)
  return { ...(isOneAtATime && !hasOneFaultAtATime ? oneAtATime(plan) : plan), client, cluster }
}
