import type { LocalCluster } from '../clusters/local/cluster.js'
import type { ClientPlace } from '../clusters/network.js'
import type { ClientExit, WorkloadProcess } from '../processes/workload-process.js'
import type { FaultKind, FaultOf, Load } from './fault.js'
import type { LyingSentinel } from './lying-sentinel.js'
import type { Passwords } from './passwords.js'

/** A fault as it was played. */
export interface FaultRecord {
  readonly kind: 'played'
  /** Just before it was done, and when it was over: undone, or done once and for all. */
  readonly at: number
  readonly until: number
  /** Its name in the plan. */
  readonly fault: string
  /** Its `kind` in the plan. Only the explorer records it. */
  readonly type?: FaultKind
  /** Names of nodes, of sentinels, or `client`. */
  readonly on: readonly string[]
  /** What became of the link between these two: cut, or slower by so many milliseconds. */
  readonly link?: 'cut' | number
  /** The duration of a slow script, which goes on after `until`. */
  readonly scriptMs?: number
  /** The address of the node that a `switchover()` has made master. */
  readonly promoted?: string
  /** How the process of a `visit` ended. */
  readonly exit?: ClientExit
  readonly detail?: string
}

/** The cluster and the client that a fault is injected into. */
export interface FaultContext {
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
export interface ClientFaultContext extends FaultContext {
  /** A sentinel that has forgotten the master gets these settings again. */
  readonly settings: { readonly sentinels: number; readonly downAfterMs: number; readonly failoverTimeoutMs: number }
  readonly client: WorkloadProcess<unknown, FaultRequest>
  readonly passwords: Passwords
  /** The proxy that the client uses as `sentinel-0`, if the schedule has a `lie`. */
  readonly liar: LyingSentinel | undefined
  /** Absent where no second process can run. */
  readonly visitors?: { run(visit: FaultOf<'visit'>, over: AbortSignal): Promise<FaultEffect> }
}

/** The servers that a fault hit. A fault that had to wait for its target also has the time of its injection. */
export type FaultEffect = Pick<FaultRecord, 'on' | 'link' | 'promoted' | 'exit' | 'detail'> & { readonly at?: number }
