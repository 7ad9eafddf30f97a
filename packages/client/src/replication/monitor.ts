import { type Address, sameAddress } from '../base/address.js'
import type { ReplicaCount } from '../options/once.js'
import type { ConnectedReplica } from '../server/replication.js'
import type { Sighting } from '../server/sightings.js'
import { type Count, countReplicas, replicasFor } from './count.js'
import { type KnownReplica, KnownReplicas } from './known-replicas.js'
import type { MonitorParts, NodeClient } from './parts.js'
import { isEligible, maySucceed, priorityAllowsPromotion, type Standing } from './promotable.js'
import { confirmedOffset, NOT_ASKED, standingsOf } from './replicas.js'
import { Resync } from './resync.js'
import { Sampler, type Subscriber } from './sampler.js'
import { SelfReports } from './self-reports.js'
import { Surveys } from './survey.js'

/** The sentinels reconnect and ping once a second, so by this time they have either reached a restarted master or suspect it. */
const RESTART_MS = 3000

/** How a durable write has its replicas counted. */
export interface CountRequest {
  readonly count: ReplicaCount
  readonly client: NodeClient
  /** Whether the last count fell short. */
  readonly isUrgent: boolean
  /** When the client last connected to the same master again, if its user cannot tell whether that has restarted. */
  readonly reconnectedAt: number
}

/**
 * Answers which replicas of one master have a write, for all clients that watch that master. The write lease, the loss
 * reports and both kinds of durable write rest on it.
 */
export class ReplicationMonitor {
  readonly knownReplicas: KnownReplicas = new KnownReplicas()
  readonly resync: Resync
  readonly surveys: Surveys
  readonly #parts: MonitorParts
  readonly #selfReports: SelfReports

  constructor(parts: MonitorParts) {
    this.#parts = parts
    this.resync = new Resync(parts, this.knownReplicas)
    this.surveys = new Surveys(parts)
    this.#selfReports = new SelfReports(parts)
  }

  get replicas(): readonly KnownReplica[] {
    return this.knownReplicas.at(this.#parts.clock.now())
  }

  /** Whether the far side of a partition could promote a replica. */
  get hasSuccessor(): boolean {
    return this.replicas.some(maySucceed)
  }

  /** Whether one of these replicas could be promoted, now or once the sentinels have found it. */
  mayPromoteOneOf(connected: readonly ConnectedReplica[]): boolean {
    const standings = standingsOf(this.replicas, connected, () => NOT_ASKED)
    return standings.some(({ offset, priority }) => offset !== undefined && priorityAllowsPromotion(priority))
  }

  /** Whether the write lease has expired, so that no count of replicas makes a write durable. */
  get isPartitioned(): boolean {
    return this.#parts.isPartitioned()
  }

  /** Subscribes to the samples of this server's offsets. */
  subscribe(master: Sighting, subscriber: Subscriber): Sampler {
    return Sampler.join(master, subscriber, this.#parts.clock)
  }

  /** The offset that survives whichever replica is promoted; -1 if there is none. */
  confirmedOffset(connected: readonly ConnectedReplica[]): number {
    const successors = this.replicas.map((replica) => ({ ...replica, isDown: replica.isGone }))
    return confirmedOffset(successors, connected)
  }

  /** Whether a replica that is up has yet to follow, so that it would lack the writes that another one confirms. The former master does not count. */
  isPartlyFollowed(following: readonly ConnectedReplica[]): boolean {
    const others = this.knownReplicas.withoutFormerMaster(this.#parts.clock.now())
    return others.filter(({ isDown }) => !isDown).length > 1 && confirmedOffset(others, following) < 0
  }

  /** Counts the master's online replicas that have acknowledged `offset`. */
  count(connected: readonly ConnectedReplica[], offset: number, request: CountRequest): Count {
    const { count, client, isUrgent, reconnectedAt } = request
    const standings = standingsOf(this.replicas, connected, (address: Address) =>
      this.#selfReports.of(address, client, isUrgent),
    )
    const hasWrite = (replica: Standing): boolean => (replica.offset ?? -1) >= offset
    return countReplicas(count, standings, hasWrite, this.#mayBeReplaced(reconnectedAt))
  }

  /** The number of replicas that a write needs if the user cannot tell which of them have it. */
  requiredUnidentified(count: ReplicaCount, reconnectedAt: number): number {
    const { replicas } = this
    const eligible = this.#mayBeReplaced(reconnectedAt)
      ? standingsOf(replicas, [], () => NOT_ASKED).filter(isEligible)
      : []
    return Math.max(replicasFor(count, replicas), eligible.length)
  }

  #mayBeReplaced(reconnectedAt: number): boolean {
    const { isMasterSuspected, isFailingOver } = this.#parts.state
    return isMasterSuspected || isFailingOver || this.#hasJustRestarted(reconnectedAt)
  }

  /** A failover can still begin then, and it promotes a replica that has not resynced, because that has the highest offset. */
  #hasJustRestarted(reconnectedAt: number): boolean {
    const { state, clock } = this.#parts
    const master = state.facts.sightings.restartedMaster
    const at = master && sameAddress(master.address, state.master) ? Math.max(master.at, reconnectedAt) : reconnectedAt
    return clock.now() < at + RESTART_MS
  }
}
