import type { ClientPlace } from '../../cluster/network.js'
import type { LocalCluster } from '../../drivers/local/cluster.js'
import type { Load } from '../plan/fault.js'
import type { PlayedFault } from '../record.js'
import type { WorkloadProcess } from '../run/client-process.js'
import type { Passwords } from '../run/passwords.js'
import type { Liar } from './liar.js'

/** The cluster and the client that a fault is injected into. */
export interface ClusterStage {
  readonly cluster: LocalCluster
  readonly client: { pause(): void; resume(): void }
  /** Where the client is, in a network whose links can be broken. */
  readonly place: ClientPlace | undefined
  /** The client's passwords, if they can be rotated. */
  readonly passwords: Passwords | undefined
  /** Aborted at the end of the schedule, which heals active faults and cancels those that still wait for a target. */
  readonly over: AbortSignal
}

/** The faults that a workload's process carries out itself. */
export type FaultRequest =
  /** Blocks the event loop. */
  | { readonly type: 'block'; readonly ms: number }
  | { readonly type: 'load'; readonly load: Load }
  /** `to` is the address of a replica. Without it, the client chooses one. */
  | { readonly type: 'switchover'; readonly timeoutMs: number; readonly to?: string }

/** Adds what the faults need that involve the client's process or its view of the sentinels. */
export interface Stage extends ClusterStage {
  /** A sentinel that has forgotten the master gets these settings again. */
  readonly settings: { readonly sentinels: number; readonly downAfterMs: number; readonly failoverTimeoutMs: number }
  readonly client: WorkloadProcess<unknown, FaultRequest>
  readonly passwords: Passwords
  /** The proxy that the client uses as `sentinel-0`, if the schedule has a `lie`. */
  readonly liar: Liar | undefined
}

/** The servers that a fault hit. A fault that had to wait for its target also has the time of its injection. */
export type Effect = Pick<PlayedFault, 'on' | 'link' | 'promoted' | 'detail'> & { readonly at?: number }
