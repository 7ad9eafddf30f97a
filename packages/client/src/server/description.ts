import type { Address } from '../base/address.js'
import { infoEntries, numberIn, parseInfo } from './info.js'
import { type Persistence, persistenceIn } from './persistence.js'
import { parseReplication, type ReplicationInfo } from './replication.js'

/** How a server behaves where versions differ. */
export interface Abilities {
  /** CLIENT PAUSE WRITE exists, from 6.2. */
  readonly pausesWrites: boolean
  /** HPTTL may exist. It came with Redis 7.4, but Valkey can call itself Redis 7.2. */
  readonly mayHaveFieldExpiry: boolean
  /** WAIT covers the writes of all connections up to the caller's last command, before 7.2. */
  readonly waitCoversAllWrites: boolean
  /** A message for the client that has caused it can arrive in the middle of EXEC's reply, before 7.2. */
  readonly splitsReplies: boolean
  /** A script is subject to `min-replicas-to-write`, and can check a command's ACL permissions, from 7.0. */
  readonly hasStrictScripts: boolean
  /** FLUSHDB and FLUSHALL block only their caller, except in a script or a transaction, from 7.4. */
  readonly flushesInBackground: boolean
  /** It may evict the scripts that EVAL has cached. That came with Redis 7.4, but Valkey can call itself Redis 7.2. */
  readonly mayEvictScripts: boolean
  /** SSUBSCRIBE and SPUBLISH exist, from 7.0. */
  readonly hasShardChannels: boolean
  /** Whether CLIENT TRACKING covers the keys that a script reads, and not only those that it declares. */
  readonly tracksReadsOfScripts: boolean
  /** INFO counts the call of a command that blocks when it returns, and not when it begins. */
  readonly countsBlockedCallsAtEnd: boolean
  /** The hard limit of a replica's output buffer is at least the size of the backlog, from 7.0. */
  readonly sharesBacklog: boolean
  /** A connection that the server closes stays open until a running snapshot or rewrite ends, before 7.2. */
  readonly childHoldsConnections: boolean
}

/** A server as it described itself when a connection was opened. The optional fields need permission to call INFO. */
export interface ServerDescription {
  readonly address: Address
  readonly runId?: string | undefined
  /** The ID under which the server knows this connection. */
  readonly clientId?: string | undefined
  readonly version?: string | undefined
  /** The version, build and modules. Servers with equal values know the same commands. */
  readonly software?: string | undefined
  readonly replication?: ReplicationInfo | undefined
  /** How many replicas count toward `min-replicas-to-write`, if that is set. */
  readonly goodReplicas?: number | undefined
  readonly persistence?: Persistence | undefined
  /** Whether it certainly has all its data. A server that is still loading answers INFO, but refuses data commands. */
  readonly hasLoaded?: boolean | undefined
  readonly abilities: Abilities
}

/** Negative if `version` is the older one, and NaN if it is unknown, so that every comparison with it is false. */
const compare = (version: string | undefined, other: string): number => {
  const parts = version ? version.split('.').map(Number) : [Number.NaN]
  const differences = other.split('.').map((part, index) => (parts[index] ?? 0) - Number(part))
  return differences.find((difference) => difference !== 0) ?? 0
}

/** An unknown version counts as a recent one, except where the behavior of an old one is the safe assumption. */
export const abilitiesOf = (version: string | undefined): Abilities => {
  const isBefore = (other: string): boolean => compare(version, other) < 0
  const isAtLeast = (other: string): boolean => compare(version, other) >= 0
  return {
    pausesWrites: !isBefore('6.2'),
    mayHaveFieldExpiry: !isBefore('7.2'),
    waitCoversAllWrites: isBefore('7.2'),
    splitsReplies: !isAtLeast('7.2'),
    hasStrictScripts: isAtLeast('7.0'),
    flushesInBackground: isAtLeast('7.4'),
    mayEvictScripts: !isBefore('7.2'),
    hasShardChannels: isAtLeast('7.0'),
    tracksReadsOfScripts: isAtLeast('7.2'),
    countsBlockedCallsAtEnd: isAtLeast('7.2'),
    sharesBacklog: !isBefore('7.0'),
    childHoldsConnections: isBefore('7.2'),
  }
}

/** Reads one field of a reply to HELLO, which is a flat list in RESP2 and a map in RESP3. */
export const helloField = (hello: unknown, name: string): string | undefined => {
  const words = (Array.isArray(hello) ? hello : Object.entries(hello ?? {}).flat()).map(String)
  return words.includes(name) ? words[words.indexOf(name) + 1] : undefined
}

export const versionInHello = (hello: unknown): string | undefined => helloField(hello, 'version')

/** The sections that {@link describeServer} reads. Before Redis 7.0, INFO takes only one section per call. */
export const INFO_SECTIONS: readonly string[] = ['server', 'modules', 'replication', 'persistence']

const SOFTWARE_FIELDS: ReadonlySet<string> = new Set(['redis_version', 'redis_build_id', 'valkey_version', 'module'])

/** Takes the replies to INFO for each of {@link INFO_SECTIONS}. */
export const describeServer = (address: Address, sections: readonly unknown[]): ServerDescription => {
  const [server, modules, replication, persistence] = sections
  if (typeof server !== 'string' || typeof modules !== 'string' || typeof replication !== 'string')
    return { address, abilities: abilitiesOf(undefined) }
  const { run_id: runId, redis_version: version } = parseInfo(server)
  const software = [server, modules].flatMap(infoEntries).filter(([name]) => SOFTWARE_FIELDS.has(name))
  return {
    address,
    runId: runId || undefined,
    version,
    software: software.map((entry) => entry.join(':')).join(),
    replication: parseReplication(replication),
    goodReplicas: numberIn(parseInfo(replication), 'min_slaves_good_slaves'),
    persistence: persistenceIn(parseInfo(persistence)),
    hasLoaded: parseInfo(persistence).loading === '0',
    abilities: abilitiesOf(version),
  }
}

const servers = new WeakMap<object, ServerDescription>()

export const rememberServer = (socket: object, server: ServerDescription): void => {
  servers.set(socket, server)
}

/** `undefined` for the sockets of a client without sentinels. */
export const serverOf = (socket: object | undefined): ServerDescription | undefined => socket && servers.get(socket)
