import type { ConnectionOptions } from 'node:tls'
import type { RedisOptions } from 'ioredis'
import type { ResolvedCache } from './cache.js'
import type { JournalLimits } from './loss.js'
import type { ResolvedOnce } from './once.js'
import type { ResolvedReads } from './reads.js'
import type { CredentialsProvider, Failover, Resend, Timing } from './types.js'

/** A configured sentinel address. Host names are resolved again for each connection. */
export interface Seed {
  readonly host: string
  readonly port: number
  /** 4 or 6 to use addresses of one IP version only, 0 for both. */
  readonly family?: number
  /** The name expected in the TLS certificate. Default: `host`, if it is a host name. */
  readonly servername?: string
}

/** Credentials and TLS settings. TLS is enabled if `tls` (data nodes) or `sentinelTLS` is present. */
export interface Secrets {
  readonly username?: string
  readonly password?: string
  readonly sentinelUsername?: string
  readonly sentinelPassword?: string
  readonly tls?: ConnectionOptions
  readonly sentinelTLS?: ConnectionOptions
}

/** What it takes to be let in by a data node. */
export type DataSecrets = Pick<Secrets, 'username' | 'password' | 'tls'>

/** A setting and its source. */
export interface Provenance {
  readonly setting: string
  /** The value as text. Secrets are shown as `******`. */
  readonly value: string
  /** `'options'`, `'URL'`, `'arguments'`, `'default'`, or the name of an environment variable. */
  readonly source: string
}

interface ResolvedBase {
  /** Options for the ioredis constructor, which applies its defaults. */
  readonly ioredis: RedisOptions
  readonly provenance: readonly Provenance[]
  /** Settings that are accepted but are probably mistakes, one sentence each. Absent if there are none. */
  readonly warnings?: readonly string[]
  /** Absent without a client-side cache. */
  readonly cache?: ResolvedCache
  /**
   * Returns the current secrets, reading the files of `..._FILE` variables on each call. Throws `CONFIG_INVALID` if a
   * file is unreadable.
   */
  readonly readSecrets: () => Secrets
}

/** Settings for a direct connection to one server, which behaves like plain ioredis. */
export interface ResolvedPlain extends ResolvedBase {
  readonly kind: 'plain'
  /** Present with the option `standalone`: the settings for Sentinel that also apply to one server. */
  readonly standalone?: Pick<ResolvedSentinel, 'timing' | 'resend' | 'credentials'>
}

/** Settings for a connection through Sentinel. */
export interface ResolvedSentinel extends ResolvedBase {
  readonly kind: 'sentinel'
  readonly seeds: readonly Seed[]
  readonly masterName: string
  readonly role: 'master' | 'slave' | 'slave-master'
  readonly timing: Timing
  /** Whether the application has set `timing.roleTimeoutMs`, which then limits the handshake with the master too. */
  readonly hasRoleTimeout: boolean
  readonly failover: Failover
  /** `undefined` if lost writes are not reported. */
  readonly loss: { readonly journal: JournalLimits | undefined } | undefined
  readonly restartScans: boolean
  readonly resend: Resend
  readonly once: ResolvedOnce | undefined
  readonly reads: ResolvedReads
  readonly credentials: CredentialsProvider | undefined
  readonly sentinelCredentials: CredentialsProvider | undefined
  readonly joinWrites: boolean
  /**
   * A keyed hash of the sentinel secrets, which does not reveal them. Clients in a process share sentinel connections
   * only if it is equal.
   */
  readonly secretsKey: string
}

export type Resolved = ResolvedPlain | ResolvedSentinel

/** `undefined` unless the option `standalone` is in effect. */
export const standaloneOf = (resolved: Resolved): ResolvedPlain['standalone'] =>
  resolved.kind === 'plain' ? resolved.standalone : undefined

export const credentialsOf = (resolved: Resolved): CredentialsProvider | undefined =>
  (resolved.kind === 'plain' ? resolved.standalone : resolved)?.credentials
