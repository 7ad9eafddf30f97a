import { describeFault } from '../../../faults/fault.js'
import { describeTrigger } from '../../../faults/triggers.js'
import { durabilityOf } from '../../../recording/client-options.js'
import { printableLine } from '../../../terminal/escape.js'
import type { Plan, Step } from './plan.js'

const optionsOf = ({ client, finds }: Plan): string => {
  const { failover, resend, joinWrites, enableAutoPipelining } = client
  const durable = durabilityOf(client)
  return [
    `promote ${failover.promote}`,
    `fence ${failover.fence}`,
    `isolation ${failover.isolation}`,
    `resend ${resend}`,
    ...(durable
      ? [`durable ${client.durable === 'preferred' ? 'preferred' : durable.replicas} within ${durable.timeoutMs} ms`]
      : []),
    ...(joinWrites ? [] : ['joinWrites off']),
    ...(enableAutoPipelining ? ['enableAutoPipelining'] : []),
    ...(finds === 'service' ? ['one address for all sentinels'] : []),
  ].join(', ')
}

export const describeStep = ({ atMs, fault, startsAt, endsAt }: Step): string =>
  [
    `${(atMs / 1000).toFixed(2).padStart(6)} s  ${printableLine(describeFault(fault))}`,
    ...(startsAt ? [`from ${describeTrigger(startsAt)}`] : []),
    ...(endsAt ? [`or until ${describeTrigger(endsAt)}`] : []),
  ].join(', ')

/** A plan as it is printed: what it is played on, and each fault with its time. */
export const describePlan = (plan: Plan): readonly string[] => {
  const { replicas, sentinels, downAfterMs, failoverTimeoutMs, hooks, slowDisk, slowData, minReplicasToWrite } =
    plan.cluster
  const extras = [
    hooks ? ', server scripts' : '',
    slowDisk ? ', slow disk' : '',
    slowData ? ', slow data' : '',
    minReplicasToWrite ? `, min-replicas-to-write ${minReplicasToWrite}` : '',
    plan.cluster.denies ? `, user without ${plan.cluster.denies}` : '',
  ].join('')
  return [
    `${replicas} replicas, ${sentinels} sentinels, down-after ${downAfterMs} ms, failover-timeout ${failoverTimeoutMs} ms${extras}`,
    `client: ${optionsOf(plan)}`,
    ...(plan.traffic ? [`traffic: ${plan.traffic.workers.join(', ')}`] : []),
    ...plan.steps.map(describeStep),
  ]
}
