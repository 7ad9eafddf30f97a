import { type Address, sameAddress } from '#library/base/address.js'
import type { ResolvedOnce } from '#library/options/once.js'
import type { Failover } from '#library/options/types.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { hasSpoken, type Unreached } from './visit.js'

/** All that was seen of one master name at one moment: plain data, from which everything else is concluded. */
export interface Observation {
  /** The name that the sentinels know the master by. */
  readonly name: string
  readonly sentinels: readonly SentinelSeen[]
  /** The data nodes that a sentinel names, each once. */
  readonly nodes: readonly NodeSeen[]
  /** The application's settings for `durable` and `resend: 'once'`, if it has either. Only `doctor` adds them. */
  readonly once?: ResolvedOnce | undefined
  /** The application's settings for the write lease. Only `doctor` adds them. */
  readonly lease?: Pick<Failover, 'isolation' | 'leaseTimeoutMs'>
  /** Only `doctor` asks, and only if a sentinel has the failover hook. */
  readonly deniedToHook?: readonly MissingRules[]
  /** Only `doctor` searches for them, on the master. */
  readonly holdingLists?: HoldingLists | undefined
}

export interface HoldingLists {
  readonly stranded: readonly StrandedList[]
  /** A sentence for each reason why there may be more. */
  readonly gaps: readonly string[]
}

/** A holding list whose elements no client has taken out. */
export interface StrandedList {
  readonly db: number
  readonly key: string
  /** Its first elements. */
  readonly elements: readonly string[]
}

/** The ACL rules that a user needs on one server. */
export interface MissingRules extends Address {
  readonly user: string
  readonly rules: readonly string[]
}

export interface SentinelSeen extends Address {
  /** The `host:port` among the settings that led to this address, where one did. */
  readonly seed?: string | undefined
  /** The name by which that seed is verified. */
  readonly servername?: string | undefined
  readonly seen: Unreached | SentinelWord
}

export interface SentinelWord {
  readonly type: 'answered'
  /** `SENTINEL MYID`, which it keeps in its configuration. */
  readonly id: string | undefined
  /** INFO, without the sections about its machine. */
  readonly info: Fields
  /** By how much its clock is ahead of this machine's, in milliseconds. */
  readonly clockAheadMs: number | undefined
  /** The commands that its user may not call. */
  readonly refused: readonly string[]
  /** The names of all masters that it monitors; `undefined` if this user may not ask. */
  readonly masters?: readonly string[] | undefined
  /** The users that its peers authenticate as, with the election commands that each is denied. Only `doctor` asks. */
  readonly peerUsers?: readonly PeerUser[] | undefined
  /** `undefined`: it does not know the name. */
  readonly watches: Watched | undefined
}

interface PeerUser {
  readonly user: string
  readonly denied: readonly string[]
}

/** What a sentinel says about the master, and who else it knows. */
export interface Watched {
  /** `SENTINEL GET-MASTER-ADDR-BY-NAME`: in a failover the leader names the promoted replica here. */
  readonly master: Address
  /** `SENTINEL MASTER` */
  readonly record: Fields
  readonly sentinels: readonly Fields[]
  readonly replicas: readonly Fields[]
  /** How many replicas it knows and does not list (`replica-announced no`). */
  readonly hiddenCount?: number
  /** The answer to `SENTINEL CKQUORUM`. */
  readonly quorum: string
  /** Whether the failover hook's listener is connected; `undefined` if CLIENT LIST is refused. Only `doctor` asks. */
  readonly hasListener?: boolean | undefined
  /** How many of its masters have the hook as their `notification-script`. Only `doctor` asks. */
  readonly hookLines?: number
}

export interface NodeSeen extends Address {
  readonly seen: Unreached | NodeWord
}

export interface NodeWord {
  readonly type: 'answered'
  /** The first word of ROLE. */
  readonly role: string
  /** INFO */
  readonly info: Fields
  readonly roundTripMs: number
  /** What only an examination asks for. */
  readonly examined: Examined | undefined
}

export interface Examined {
  /** CONFIG GET, as far as a check needs it; empty where the user may not ask. */
  readonly config: Fields
  readonly clockAheadMs: number | undefined
  /** How fast its replication stream grows; `undefined` where it was seen once only. */
  readonly bytesPerSecond: number | undefined
  /** What this command's own user may not do, of what a client and a switchover need. */
  readonly forbidden: Forbidden
  /** The user that the sentinels authenticate as on this node, if one of them is connected. */
  readonly sentinelUser?: string | undefined
  /** The other nodes that would reject this one as a replica; `undefined` if its credentials could not be read. */
  readonly rejectedBy?: ReadonlyArray<Address & { readonly reason: string }> | undefined
  readonly probe?: Probe | undefined
  readonly marker?: MarkerAccess | undefined
  /** The node would not say what the sentinels' user may do. */
  readonly hidesPermissions?: boolean
  /** Every CONFIG REWRITE since its start has failed. Redis 6.2 does not count them. */
  readonly cannotRewrite?: boolean
  /** Its ACL users by name; `undefined` if this user may not list them. */
  readonly users?: ReadonlyMap<string, User> | undefined
  /** The commands of a failover that the node does not know by their usual names. */
  readonly renamed?: readonly string[] | undefined
}

/** What a node would do with this user's commands. `denied` is the ACL's verdict, and `refused` is due to the node's state. */
export interface Probe {
  readonly mayRead: boolean
  readonly mayWait: boolean
  readonly write:
    | { readonly type: 'accepted' | 'denied' | 'key-denied' }
    | { readonly type: 'refused'; readonly reason: string }
  /** The database of the settings, if the node refuses to select it. */
  readonly database?: { readonly index: number; readonly reason: string }
}

/** The commands that this user may not call on a marker key with this prefix. */
export interface MarkerAccess {
  readonly prefix: string
  readonly isKeyDenied: boolean
  readonly denied: readonly string[]
  readonly deniedForReplies: readonly string[]
}

/** An ACL user of one data node. No finding may quote its `passwords`. */
export interface User {
  readonly isEnabled: boolean
  /** The hashes of its passwords, or `undefined` if any password is accepted. */
  readonly passwords: readonly string[] | undefined
  /** Its rules for keys, channels and commands, as the server prints them. */
  readonly rules: readonly string[]
  /** The rules of each selector, which can allow what the user's own rules deny. */
  readonly selectors: ReadonlyArray<readonly string[]>
}

/** Commands that are refused to a user, by what needs them. */
export interface Forbidden {
  readonly client: readonly string[]
  readonly switchover: readonly string[]
  /** Those of the user that the sentinels are logged on as. */
  readonly sentinel: readonly string[]
}

/** The sentinels that know the master. */
export const watching = ({ sentinels }: Observation): ReadonlyArray<Address & { readonly says: Watched }> =>
  sentinels.flatMap(({ host, port, seen }) =>
    seen.type === 'answered' && seen.watches ? [{ host, port, says: seen.watches }] : [],
  )

/** The scripts' `start_server` spells the path with this prefix, because a setting would outlast them in the file. */
export const isSupervised = ({ info }: NodeWord): boolean => info.config_file?.startsWith('/././') ?? false

/** The data nodes that answer. */
export const answering = ({ nodes }: Observation): ReadonlyArray<Address & { readonly word: NodeWord }> =>
  nodes.flatMap(({ host, port, seen }) => (seen.type === 'answered' ? [{ host, port, word: seen }] : []))

/** A data node's INFO, which is empty if it does not answer. */
export const infoOf = (observation: Observation, address: Address | undefined): Fields =>
  answering(observation).find((node) => sameAddress(node, address))?.word.info ?? {}

/** The names of the masters that the sentinels monitor, each once. */
export const masterNames = ({ sentinels }: Observation): string[] => [
  ...new Set(sentinels.flatMap(({ seen }) => (seen.type === 'answered' ? (seen.masters ?? []) : []))),
]

export const addressOf = ({ ip = '', port }: Fields): Address => ({ host: ip, port: Number(port) })

/** What the sentinels have on record about one server, whatever it is. */
export const recordsOf = (observation: Observation, address: Address): Fields[] =>
  watching(observation)
    .flatMap(({ says }) => [says.record, ...says.replicas, ...says.sentinels])
    .filter((record) => sameAddress(addressOf(record), address))

/** Whether a sentinel has lost it, too: then it is not the way from here that is at fault. */
export const isHeldDown = (observation: Observation, address: Address): boolean =>
  recordsOf(observation, address).some(({ flags = '' }) => /s_down|o_down|disconnected/.test(flags))

/** The servers that neither this machine nor the sentinels reach. */
export const downServers = (observation: Observation): Address[] =>
  [...observation.nodes, ...observation.sentinels].filter(
    (server) => server.seen.type === 'unreached' && !hasSpoken(server.seen) && isHeldDown(observation, server),
  )

/** Whether a sentinel's record shows a server as down. A link that is being reopened does not count. */
export const isDown = ({ flags = '' }: Fields): boolean => flags.includes('s_down')

/** A sentinel pings once a second, so an error reply is at least this much later than the last valid one. */
const MIN_GAP_MS = 400
const RECENT_MS = 5000

/** Sentinel records the time of any reply to PING, and separately the time of the last valid one. */
export const repliesWithErrors = (peer: Fields): boolean => {
  const anyMs = numberIn(peer, 'last-ping-reply') ?? Number.POSITIVE_INFINITY
  return anyMs < RECENT_MS && (numberIn(peer, 'last-ok-ping-reply') ?? 0) - anyMs > MIN_GAP_MS
}
