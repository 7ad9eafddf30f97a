import type { Address } from '../base/address.js'
import { type Fields, numberIn, parseInfo } from './info.js'

/** What a data node says of itself in INFO replication. */
export interface ReplicationInfo {
  readonly role: 'master' | 'slave'
  /** `replica-priority`; 0 is never promoted. `undefined` where it does not tell, which a master does not. */
  readonly priority: number | undefined
  /** For a replica: whether its link to the master is up, and nothing is being filled. */
  readonly linked: boolean
  /** For a replica: it has had no link to a master since it started, and may be empty. */
  readonly hasNeverSynced?: true
  /** `master_replid`: the history that it is in, the same on a master and on all who follow it. */
  readonly history: string
  /** Bytes of that history that it has. */
  readonly offset: number
  /** `master_replid2`: the history that it was in before it, or its master, was promoted. */
  readonly formerHistory: string
  /** `second_repl_offset`: the first byte of that one which it does not have. */
  readonly formerEnd: number
}

/** A point in a master's history: all that it had at that moment. */
export type HistoryPoint = Pick<ReplicationInfo, 'history' | 'offset'>

/** Whether a node was in this history when it was promoted. */
export const isSuccessor = (node: ReplicationInfo, history: string | undefined): boolean =>
  node.role === 'master' && node.formerHistory === history && history !== ''

/** For a link that has never been up, servers before 6.2 count the seconds since 1970, and later ones report -1. */
const SINCE_1970_S = 1e9

export const replicationIn = (info: Fields): ReplicationInfo => {
  const role = info.role === 'master' ? 'master' : 'slave'
  const downForS = numberIn(info, 'master_link_down_since_seconds') ?? 0
  return {
    role,
    ...(downForS < 0 || downForS > SINCE_1970_S ? { hasNeverSynced: true } : {}),
    priority: numberIn(info, 'slave_priority'),
    linked: info.master_link_status === 'up' && info.master_sync_in_progress !== '1',
    history: info.master_replid ?? '',
    offset: numberIn(info, role === 'master' ? 'master_repl_offset' : 'slave_repl_offset') ?? 0,
    formerHistory: info.master_replid2 ?? '',
    formerEnd: numberIn(info, 'second_repl_offset') ?? -1,
  }
}

/** Reads the reply to `INFO replication`. */
export const parseReplication = (text: string): ReplicationInfo => replicationIn(parseInfo(text))

export interface ConnectedReplica {
  /** The address that the replica announces. */
  readonly address: Address
  readonly isOnline: boolean
  /** The offset that it has acknowledged. */
  readonly offset: number
}

/**
 * A tool that copies a server's data, such as `redis-cli --rdb`, is listed as a replica on port 0, and the sentinels remember
 * it until they are reset. It is no server, so every parser of a list of replicas leaves it out.
 */
export const isServerPort = (port: unknown): boolean => String(port) !== '0'

const REPLICA = /^ip=([^,]+),port=(\d+)(,state=online)?(?:,offset=(\d+))?/

/** A master lists each replica in a field such as `slave0:ip=10.0.0.2,port=6379,state=online,offset=120,lag=0`. */
export const connectedReplicas = (info: Fields): ConnectedReplica[] =>
  Object.entries(info).flatMap(([name, value]) => {
    const [, host, port, online, offset = 0] = (/^slave\d+$/.test(name) && REPLICA.exec(value)) || []
    if (!host || !isServerPort(port)) return []
    return [{ address: { host, port: Number(port) }, isOnline: Boolean(online), offset: Number(offset) }]
  })

/** The online replicas that have reported to their master within the last two seconds. */
export const followingReplicas = (info: Fields): ConnectedReplica[] =>
  connectedReplicas(
    Object.fromEntries(Object.entries(info).filter(([, value]) => /,state=online,.*,lag=[01]\b/.test(value))),
  )

/** A master counts its good replicas only if it has `min-replicas-to-write`. */
export const hasMinimumOfReplicas = (info: Fields): boolean => 'min_slaves_good_slaves' in info

/** A master's reply to ROLE. It lists only the replicas that are online. */
export interface MasterRole {
  readonly offset: number
  readonly replicas: readonly ConnectedReplica[]
  /** How many tools on port 0 are online, if any. WAIT counts them like replicas. */
  readonly tools?: number
}

/** Takes strings, numbers or buffers. Returns `undefined` if the server is not a master. */
export const parseMasterRole = (reply: unknown): MasterRole | undefined => {
  if (!Array.isArray(reply) || String(reply[0]) !== 'master' || !Array.isArray(reply[2])) return undefined
  const replicas: ConnectedReplica[] = []
  for (const listed of reply[2] as unknown[][]) {
    if (!isServerPort(listed[1])) continue
    const address = { host: String(listed[0]), port: Number(String(listed[1])) }
    replicas.push({ address, isOnline: true, offset: Number(String(listed[2])) })
  }
  const offset = Number(String(reply[1]))
  const tools = reply[2].length - replicas.length
  return tools > 0 ? { offset, tools, replicas } : { offset, replicas }
}
