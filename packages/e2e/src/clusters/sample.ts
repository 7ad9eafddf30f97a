import type { Activity } from './activity.js'
import type { ClusterNode } from './cluster.js'

/** A server's name and the address that clients use. */
export interface NamedAddress {
  readonly name: string
  /** `host:port` */
  readonly address: string
}

/** One sample of a data node's `INFO replication` and run id, taken between the two timestamps. */
export interface NodeSample {
  readonly kind: 'sample'
  readonly askedAt: number
  readonly at: number
  readonly node: string
  readonly runId: string
  readonly role: 'master' | 'slave'
  readonly replid: string
  readonly replid2: string
  /** `second_repl_offset`: the first offset that no longer belongs to `replid2`, or -1. */
  readonly secondOffset: number
  /** `master_repl_offset`, or the applied offset on a replica. */
  readonly offset: number
  /** On a replica, its master and the state of the link. */
  readonly follows?: string
  readonly linked?: boolean
  /** Recorded only with slow data. */
  readonly activity?: Activity
}

/** Servers as they are written down. */
export const addressesOf = (servers: readonly ClusterNode[]): readonly NamedAddress[] =>
  servers.map(({ name, host, port }) => ({ name, address: `${host}:${port}` }))
