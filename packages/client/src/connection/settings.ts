import type { ConnectionOptions } from 'node:tls'
import type { RedisOptions } from 'ioredis'
import { type Clock, LONGEST_TIMER_MS, systemClock } from '../base/clock.js'
import type { Random } from '../base/random.js'
import type { ProvidedCredentials } from '../credentials/provided.js'
import type { SecretsKeeper } from '../credentials/secrets-keeper.js'
import { type Advice, adviceFor } from '../options/advice.js'
import { CONNECT_TIMEOUT_MS } from '../options/defaults.js'
import type { DataSecrets, ResolvedSentinel } from '../options/resolved.js'
import type { Failover } from '../options/types.js'
import { dial } from '../server/dial.js'
import type { Joining } from './joined-writes.js'
import type { PreferredSlaves } from './replica-choice.js'

/** What one client needs to know to connect, checked and complete. */
export interface ClientSettings {
  readonly masterName: string
  readonly role: ResolvedSentinel['role']
  /** Whether the owner of the connection keeps measuring a replica, and so can wait for it to synchronize. */
  readonly probesReplicas?: boolean
  readonly failover: Failover
  readonly preferredSlaves: PreferredSlaves | undefined
  readonly family: number
  readonly connectTimeoutMs: number
  readonly disconnectTimeoutMs: number
  readonly roleTimeoutMs: number
  /** How long a node may be silent during a handshake; `undefined` for `roleTimeoutMs` plus the network's latency. */
  readonly handshakeTimeoutMs?: number | undefined
  /**
   * Defined if the search for a node has no time limit. It returns the delay after a round that has found none, or anything
   * but a number to give up.
   */
  readonly searchDelay?: ((round: number) => unknown) | undefined
  /** `undefined` if `resend: 'once'` writes to the socket in its own way. */
  readonly joining: Joining | undefined
  /** As they are now. */
  readonly secrets: () => DataSecrets
  /** The user name as it was last read. Unlike `secrets`, it reads no file. */
  readonly username?: () => string | undefined
  /** Where a function of the program gives the user name and password. */
  readonly provided?: ProvidedCredentials | undefined
  readonly advice?: Advice
  readonly usesTls?: boolean
  readonly clock: Clock
  readonly random: Random
  readonly dial: typeof dial
}

/** `options` are ioredis' own, complete with its defaults, and may be changed by the program later. */
export const clientSettings = (
  resolved: ResolvedSentinel,
  options: RedisOptions,
  keeper: SecretsKeeper,
): ClientSettings => ({
  masterName: resolved.masterName,
  role: resolved.role,
  failover: resolved.failover,
  preferredSlaves: options.preferredSlaves,
  family: options.family ?? 0,
  // As in ioredis, 0 turns the limit off.
  connectTimeoutMs: (options.connectTimeout ?? CONNECT_TIMEOUT_MS) || LONGEST_TIMER_MS,
  disconnectTimeoutMs: options.disconnectTimeout ?? 2000,
  roleTimeoutMs: resolved.timing.roleTimeoutMs,
  // Another replica can be tried in place of a slow one, but there is only one master.
  handshakeTimeoutMs:
    resolved.role === 'master' && !resolved.hasRoleTimeout ? options.connectTimeout || CONNECT_TIMEOUT_MS : undefined,
  searchDelay: Number.isFinite(resolved.timing.discoveryTimeoutMs)
    ? undefined
    : (round) => typeof options.sentinelRetryStrategy === 'function' && options.sentinelRetryStrategy(round),
  joining: resolved.once ? undefined : joiningOf(resolved, options),
  secrets: () => {
    keeper.tryRefresh(options)
    return {
      ...(options.username ? { username: options.username } : {}),
      ...(options.password ? { password: options.password } : {}),
      // ioredis has put the certificates of a profile in the place of its name.
      ...(options.tls && options.enableTLSForSentinelMode !== false ? { tls: options.tls as ConnectionOptions } : {}),
    }
  },
  username: () => options.username,
  provided: keeper.provided,
  advice: (setting) =>
    setting === 'password' && keeper.overridden
      ? 'check the credentials that were passed to auth()'
      : adviceFor(resolved, process.env)(setting),
  usesTls: keeper.latest.tls !== undefined,
  clock: systemClock,
  random: Math.random,
  dial,
})

const joiningOf = ({ joinWrites }: ResolvedSentinel, { enableAutoPipelining }: RedisOptions): Joining => {
  if (enableAutoPipelining) return 'turn'
  return joinWrites ? 'tick' : 'nothing'
}
