import type { Address } from '../base/address.js'
import type { AsideReason } from '../sentinels/aside.js'
import type { UnheardSentinel } from '../sentinels/members.js'
import type { TopologyReplica, TopologySentinel } from './snapshot.js'

/** The properties of every topology event. */
export interface TopologyEventBase {
  /** The master name, as configured in Sentinel. */
  readonly masterName: string
  /** The current config-epoch, or -1 before the first discovery. */
  readonly epoch: number
  /** When the client observed the event, as a `Date.now()` value. */
  readonly at: number
  /** The trigger: a Sentinel event such as `+switch-master`, a reply or a lost connection. Intended for logs. */
  readonly cause: string
}

export interface DiscoveredEvent extends TopologyEventBase {
  readonly master: Address
}

export interface FailoverDetectedEvent extends TopologyEventBase {
  /** The master that is being replaced. */
  readonly master: Address | undefined
}

export interface CandidateSelectedEvent extends TopologyEventBase {
  readonly candidate: Address
}

export interface SwitchedEvent extends TopologyEventBase {
  readonly from: Address
  readonly to: Address
  /** Whether a sentinel has confirmed the promotion, or only the candidate reports it (`failover.promote: 'early'`). */
  readonly standing: 'confirmed' | 'provisional'
  /** Milliseconds since `failover-detected`, or `undefined` if the client missed the start of the failover. */
  readonly tookMs: number | undefined
}

export interface ConfirmedEvent extends TopologyEventBase {
  readonly master: Address
  /** Milliseconds since the early switch. */
  readonly tookMs: number
}

export interface RolledBackEvent extends TopologyEventBase {
  /** The candidate that was not confirmed. */
  readonly from: Address
  readonly to: Address
}

export interface FencedEvent extends TopologyEventBase {
  /** The master that is being replaced. */
  readonly master: Address | undefined
}

export interface ReleasedEvent extends TopologyEventBase {
  /** Why the pause ended: the master changed, the failover was aborted, or it stalled and can no longer take effect. */
  readonly reason: 'switched' | 'aborted' | 'timeout'
  /** How long writes were paused, in milliseconds. */
  readonly tookMs: number
}

export interface LeaseExpiredEvent extends TopologyEventBase {
  readonly master: Address | undefined
}

export interface LeaseWaivedEvent extends LeaseExpiredEvent {
  /** How long writes were held, in milliseconds. */
  readonly tookMs: number
}

export interface LeaseRenewedEvent extends LeaseWaivedEvent {
  /** Whether this ends a waiver instead of a hold. `tookMs` is then 0. */
  readonly wasWaived: boolean
  /** Whether the lease was renewed, the master has changed, or the last client has closed, which is no recovery. */
  readonly reason: 'renewed' | 'switched' | 'closed'
}

export interface ReplicasChangedEvent extends TopologyEventBase {
  readonly replicas: readonly TopologyReplica[]
}

export interface SentinelsChangedEvent extends TopologyEventBase {
  readonly sentinels: readonly TopologySentinel[]
}

export interface SentinelPutAsideEvent extends TopologyEventBase {
  readonly sentinel: Address
  /**
   * The sentinel sent too many messages (`floods`), keeps reporting a master that the majority does not know
   * (`contradicts`), or announced failovers that did not happen (`unfulfilled`).
   */
  readonly reason: AsideReason
}

export interface TiltEvent extends TopologyEventBase {
  readonly sentinel: Address
}

export interface UnheardEvent extends TopologyEventBase {
  /** The sentinels whose events this process does not receive, each with the reason. */
  readonly unheard: readonly UnheardSentinel[]
}

export interface QuorumEvent extends TopologyEventBase {
  /** The number of reachable sentinels. */
  readonly reachable: number
  /** The number of known sentinels. */
  readonly known: number
}

/** The events of `redis.topology`, by name. */
export interface TopologyEvents {
  /** The first master was found. */
  discovered: (event: DiscoveredEvent) => void
  /** A quorum reports the master as down, or a manual failover was requested. */
  'failover-detected': (event: FailoverDetectedEvent) => void
  /** The sentinels selected the replica to promote. */
  'candidate-selected': (event: CandidateSelectedEvent) => void
  /** The master changed. All clients in this process are switching to it. */
  switched: (event: SwitchedEvent) => void
  /** A sentinel has confirmed an early switch. */
  confirmed: (event: ConfirmedEvent) => void
  /** No sentinel confirmed an early switch in time. All clients are returning to the previous master. */
  'rolled-back': (event: RolledBackEvent) => void
  /** Writes are paused. */
  fenced: (event: FencedEvent) => void
  /** The pause is over. Writes may still wait for the new connection or for replicas. */
  released: (event: ReleasedEvent) => void
  /** Writes are held, because neither the replicas nor the sentinels have renewed the write lease. */
  'lease-expired': (event: LeaseExpiredEvent) => void
  /** Writes have resumed without a lease, after `failover.leaseTimeoutMs`. A failover can lose them. */
  'lease-waived': (event: LeaseWaivedEvent) => void
  /** A hold or a waiver is over: the lease was renewed, there is a new master, or the last client has closed. */
  'lease-renewed': (event: LeaseRenewedEvent) => void
  /** The failover was aborted or has had no news for 30 s, and the client keeps its master. */
  aborted: (event: TopologyEventBase) => void
  /** A replica was added or removed, or its state changed. Offset changes do not emit this event. */
  'replicas-changed': (event: ReplicasChangedEvent) => void
  /** A sentinel was added or removed, or its state changed. */
  'sentinels-changed': (event: SentinelsChangedEvent) => void
  /** A reachable sentinel is ignored for a minute, or longer if this has happened before. */
  'sentinel-put-aside': (event: SentinelPutAsideEvent) => void
  /** The master does not reply, and a sentinel starts no failover because it is in TILT mode. */
  'sentinel-tilt': (event: TiltEvent) => void
  /** The client does not receive events from a sentinel that can lead a failover. See `topology.unheard`. */
  'forewarning-lost': (event: UnheardEvent) => void
  /** The client receives events from all sentinels again, so it gets advance notice of planned failovers. */
  'forewarning-restored': (event: UnheardEvent) => void
  /** Fewer than a majority of the sentinels are reachable. The client keeps the current master. */
  'quorum-lost': (event: QuorumEvent) => void
  'quorum-restored': (event: QuorumEvent) => void
}
