import type { WaitOptions } from '../base/wait.js'
import type { EventLog } from './events.js'

/** Whether a server is a data node or a sentinel. */
export type NodeKind = 'redis' | 'sentinel'

/** Whether a server is running, frozen (its sockets stay open but it does not reply) or stopped. */
export type NodeState = 'running' | 'paused' | 'stopped'

/** One server of a cluster. The handle stays the same through kills, restarts and failovers. */
export interface ClusterNode {
  /** A stable name such as `redis-0` or `sentinel-2`, independent of the current role. */
  readonly name: string
  readonly kind: NodeKind
  readonly host: string
  readonly port: number
  readonly state: NodeState
  /** The server's own output since the cluster was started. */
  log(): Promise<string>
}

/** The signals that stop a server. `SIGKILL` is immediate; `SIGTERM` can take seconds. */
export type KillSignal = 'SIGKILL' | 'SIGTERM' | 'SIGINT' | 'SIGSEGV' | 'SIGABRT'

/** Options for {@link Cluster.waitHealthy}. */
export interface HealthOptions extends WaitOptions {
  /**
   * Makes the sentinels poll ten times a second once no failover is in progress, so that an old master is demoted
   * within one second instead of ten. Do not use it while measuring. Default: `false`.
   */
  readonly hurry?: boolean
}

/** Options for {@link Cluster.failover}. */
export interface FailoverOptions extends WaitOptions {
  /** The sentinel that receives the request. Default: the first running one. */
  readonly via?: ClusterNode
}

/**
 * A Redis Sentinel cluster with fault injection, as provided by every driver. Methods take server handles, so scenarios
 * do not depend on hosts, ports or processes.
 */
export interface Cluster extends AsyncDisposable {
  /** The master name that the sentinels monitor. */
  readonly masterName: string
  /** The environment variables that a client needs. They override the Redis addresses in `process.env`, so merge them last. */
  readonly env: Readonly<Record<string, string>>
  /** All sentinels as `host:port,host:port`, for `REDIS_SENTINELS`. */
  readonly sentinelList: string
  /** The data nodes, in a stable order. */
  readonly nodes: readonly ClusterNode[]
  readonly sentinels: readonly ClusterNode[]
  /** The last known master. It may be out of date; {@link findMaster} queries the sentinels. */
  readonly master: ClusterNode
  /** Every data node but {@link master}. */
  readonly replicas: readonly ClusterNode[]
  /** All sentinel events and injected faults, in order of arrival. */
  readonly events: EventLog

  /** Queries all sentinels and returns the master with the highest configuration epoch. */
  findMaster(options?: WaitOptions): Promise<ClusterNode>
  /** Runs one command on one server, over the harness's connection. */
  command(node: ClusterNode, name: string, ...args: (string | number)[]): Promise<unknown>

  /** Kills a server and waits for it to exit. Default signal: `SIGKILL`. */
  kill(node: ClusterNode, signal?: KillSignal): Promise<void>
  /** Freezes a server. The kernel still accepts connections, but the server does not reply. */
  pause(node: ClusterNode): Promise<void>
  /** Resumes a frozen server. */
  resume(node: ClusterNode): Promise<void>
  /** Sends SIGTERM to a server and waits for it to exit. */
  stop(node: ClusterNode): Promise<void>
  /** Restarts a server with the same folder and address, and waits until it responds. */
  start(node: ClusterNode): Promise<void>
  /** Sends `SENTINEL FAILOVER` and resolves when a sentinel accepts it. Follow its progress in {@link events}. */
  failover(options?: FailoverOptions): Promise<void>
  /** Waits until the cluster is healthy. On timeout, the error lists the remaining problems. */
  waitHealthy(options?: HealthOptions): Promise<void>
  /** Stops every server and removes its files. It is safe to call more than once. */
  close(): Promise<void>
}
