import type { ConnectionOptions } from 'node:tls'
import type { RedisOptions } from 'ioredis'
import type { JournalLimits } from './loss.js'
import type { ResolvedReads } from './reads.js'
import type { CredentialsProvider, Failover, Resend, Timing } from './types.js'

/** A sentinel as it was configured: a name stays a name, and is resolved again at each connection. */
export interface Seed {
  readonly host: string
  readonly port: number
  /** 4 or 6 to use addresses of one IP version only, 0 for both. */
  readonly family?: number
  /** The name that its certificate is to hold. Default: the host, where that is a name. */
  readonly servername?: string
}

/** What it takes to be let in, on either side. TLS is in use where `tls` (data nodes) or `sentinelTLS` is present. */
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

/** One setting, and who said so. */
export interface Provenance {
  readonly setting: string
  /** As text; a secret is `******`. */
  readonly value: string
  /** `'options'`, `'URL'`, `'arguments'`, `'default'`, or the name of an environment variable. */
  readonly source: string
}

interface ResolvedBase {
  /** Ready for the constructor of ioredis, which fills in its own defaults. */
  readonly ioredis: RedisOptions
  readonly provenance: readonly Provenance[]
  /** Settings that are accepted but are probably mistakes, one sentence each. Absent if there are none. */
  readonly warnings?: readonly string[]
  /**
   * The secrets as they are now: the files of `..._FILE` variables are read again at each call.
   * Throws `CONFIG_INVALID` where one cannot be read.
   */
  readonly readSecrets: () => Secrets
}

/** An address was named: ioredis, with nothing added. */
export interface ResolvedPlain extends ResolvedBase {
  readonly kind: 'plain'
}

/** Sentinels were named, or found. */
export interface ResolvedSentinel extends ResolvedBase {
  readonly kind: 'sentinel'
  readonly seeds: readonly Seed[]
  readonly masterName: string
  readonly role: 'master' | 'slave' | 'slave-master'
  readonly timing: Timing
  readonly failover: Failover
  /** `undefined` if lost writes are not reported. */
  readonly loss: { readonly journal: JournalLimits | undefined } | undefined
  readonly resend: Resend
  readonly reads: ResolvedReads
  readonly credentials: CredentialsProvider | undefined
  readonly sentinelCredentials: CredentialsProvider | undefined
  readonly joinWrites: boolean
  /**
   * Equal for two clients of this process exactly where the sentinels are shown the same secrets, so that they can
   * share connections to them. A keyed hash: it tells nothing about the secrets.
   */
  readonly secretsKey: string
}

export type Resolved = ResolvedPlain | ResolvedSentinel
