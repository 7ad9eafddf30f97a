import type { Address } from '../base/address.js'
import type { ClusterFacts, Hold, WaitFacts } from '../base/wait-reason.js'
import { blockingMs } from '../commands/blocking.js'
import type { Sendable } from '../ioredis/command.js'
import type { Count } from '../replication/count.js'
import { LEASE_EXPIRED } from '../replication/replica-counter.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { GateState } from './failover.js'
import type { Gate } from './gate.js'
import { historyOf } from './history.js'
import type { DeliveryOptions } from './options.js'
import type { Outage } from './outage.js'
import type { Retries } from './retries.js'

/** A master that lacks replicas is asked several times within this period, so a longer silence has another cause. */
const SILENT_MS = 500

/** A server checks the timeouts of blocking commands `hz` times a second, so at least once. */
const UNBLOCK_MS = 1000

const HOLDS: Readonly<Record<GateState['type'], Hold | undefined>> = {
  open: undefined,
  refused: undefined,
  fenced: 'failover',
  overdue: 'failover',
  quarantine: 'failover',
  moving: 'reconnect',
  leaving: 'reconnect',
  broken: 'transaction',
  unleased: 'lease',
  isolated: 'majority',
  refusing: 'majority',
}

export interface WaitSources extends Pick<DeliveryOptions, 'redis' | 'connector' | 'policy'> {
  readonly gate: Gate
  readonly retries: () => Retries
  readonly outage: Outage
}

const clusterFacts = ({ master, isMasterSuspected, topology, replicas, replication }: MasterWatch): ClusterFacts => ({
  master,
  isMasterSuspected,
  sentinels: topology.quorum,
  replicas: { up: replicas.filter(({ status }) => status === 'up').length, known: replicas.length },
  isResyncing: replication.resync.isAwaited,
})

/** Returns the facts about a read that `readFrom` has taken off the main connection. */
const routedReadFacts = (command: Sendable & { readonly route?: unknown }): WaitFacts | undefined => {
  const route = command.route as { readonly owner: { readonly address?: Address } | undefined } | undefined
  if (route === undefined) return undefined
  if (route.owner === undefined) return { isConnected: false, hold: 'read-node' }
  return route.owner.address && { isConnected: true, node: route.owner.address }
}

const gateHold = ({ gate, connector }: WaitSources): Hold | undefined => {
  const hold = HOLDS[gate.state]
  // With `isolation: 'fence'`, an expired lease closes the gate in the same way as a lost majority.
  return hold === 'majority' && !connector.watch.isIsolated ? 'lease' : hold
}

/** Whether a blocking command at the head of the connection can still be the reason for the server's silence. */
const mayStillBlock = ({ redis, connector: { watch, isForMaster }, outage }: WaitSources): boolean => {
  const first = redis.queues.inFlight.peekFront()?.command
  if (first === undefined || (isForMaster && watch.isMasterSuspected)) return false
  return outage.silentMs < blockingMs(first) + watch.withLatency(UNBLOCK_MS)
}

/** Gathers the facts about a command or, without one, about the next write. `counted` is the shortage that `durable()` sees. */
export const gatherWaitFacts = (sources: WaitSources, command?: Sendable, counted?: Count): WaitFacts => {
  const routed = command && routedReadFacts(command)
  if (routed) return routed
  const { redis, connector, policy, outage } = sources
  const retries = sources.retries()
  const { watch, isForMaster } = connector
  const connection = redis.waitFacts
  const history = command && historyOf(command)
  // The gate does not delay a command that has been sent, unless its reply is withheld.
  const isHeld = history === undefined || history.isUnsent || retries.isCollecting
  const { hold, refusal, shortage = counted, isConfirming } = policy.waitFacts?.() ?? {}
  const leaseHold = shortage?.reason === LEASE_EXPIRED ? 'lease' : undefined
  const isRefused = retries.isUnfinished || history?.refusals !== undefined
  const blockedBy = mayStillBlock(sources) ? connection.blockedBy : undefined
  const isReplyDue = redis.queues.has('in-flight') && blockedBy === undefined
  return {
    ...connection,
    blockedBy,
    hasEnded: redis.status === 'end',
    node: isForMaster ? watch.master : connector.target,
    cluster: clusterFacts(watch),
    connectError: (watch.master ? connector.lastError : (connector.delay ?? connector.lastError))?.message,
    hold: (isHeld ? gateHold(sources) : undefined) ?? hold ?? leaseHold,
    refusal: refusal ?? (isRefused ? retries.replicaRefusal : undefined),
    shortage,
    isConfirming,
    isSilent: isReplyDue && outage.silentMs >= watch.withLatency(SILENT_MS),
  }
}
