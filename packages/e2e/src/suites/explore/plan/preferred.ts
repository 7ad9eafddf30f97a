import { Random } from '../../../base/random.js'
import type { WorkerName } from '../../../base/worker-names.js'
import type { Fault } from '../../../faults/fault.js'
import { DENIALS } from '../../../recording/format.js'
import type { Plan } from './plan.js'

/** Whether a fault needs more replicas than these. */
const lacksReplica = (fault: Fault, replicas: number): boolean => {
  const ends = Object.values(fault).map(String)
  if (ends.some((end) => Number(/^replica-(\d+)$/.exec(end)?.[1]) >= replicas)) return true
  const movesMaster = fault.kind === 'failover' || fault.kind === 'switchover'
  return (
    replicas === 0 && (movesMaster || ends.some((end) => ['candidate', 'leader', 'former', 'replicas'].includes(end)))
  )
}

/** Puts a plan with `durable: 'preferred'` on a cluster where that differs from `true`: with fewer replicas, or a restricted user. */
export const withLeanCluster = (plan: Plan): Plan => {
  const random = new Random(plan.seed ^ 0x1b873593)
  const replicas = random.pick([0, 1, 1, 1, 2, 2, 2, 2])
  // A master with a minimum and fewer than two replicas refuses all writes after one fault, whatever the client does.
  const minReplicasToWrite = Number(replicas === 2 && random.chance(0.4))
  const denies = random.chance(0.4) ? random.pick(DENIALS) : undefined
  // The method `durable()` never goes on without a replica.
  const isPossible = (worker: WorkerName): boolean => worker !== 'durable' || (replicas > 0 && denies !== 'wait')
  const workers = plan.traffic?.workers.filter(isPossible) ?? []
  const { client } = plan
  return {
    ...plan,
    client: {
      ...client,
      // Both are what the default does, and the judge goes by them.
      ...(denies === 'marker' && { resend: 'safe' }),
      failover: { ...client.failover, isolation: client.failover.isolation === 'fence' ? 'fence' : 'lease' },
    },
    cluster: { ...plan.cluster, replicas, minReplicasToWrite, ...(denies && { denies }) },
    ...(plan.traffic && { traffic: { ...plan.traffic, workers: workers.length > 0 ? workers : ['incr'] } }),
    steps: plan.steps.filter(({ fault }) => !lacksReplica(fault, replicas)),
  }
}
