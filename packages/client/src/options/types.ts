import type { RedisOptions } from 'ioredis'
import type { CacheOption } from './cache.js'
import type { LossReporting } from './loss.js'
import type { Durability, MarkerOptions } from './once.js'
import type { ReadFrom, Reads } from './reads.js'

/**
 * Timeouts and intervals, in milliseconds. A value that is not a positive, finite number throws `CONFIG_INVALID`.
 *
 * @example
 * ```ts
 * const redis = new Redis({ timing: { askBudgetMs: 250, discoveryTimeoutMs: 3000 } })
 * ```
 */
export interface Timing {
  /**
   * The sentinel query timeout: how long discovery waits for slow sentinels after querying all of them in parallel.
   * At least half of it remains after the first reply.
   * Range: 50 to 5000.
   * @default 400
   */
  readonly askBudgetMs: number
  /**
   * The timeout for a data node's replies to AUTH and ROLE on a new connection.
   * @default 1000
   */
  readonly roleTimeoutMs: number
  /**
   * The interval for polling every sentinel in the absence of events. It is jittered to spread the load.
   * @default 5000
   */
  readonly pollIntervalMs: number
  /**
   * The interval for sending PING on sentinel connections and for checking data connections.
   * @default 1000
   */
  readonly heartbeatIntervalMs: number
  /**
   * The timeout for that PING, after which the connection is considered dead.
   * @default 3000
   */
  readonly heartbeatTimeoutMs: number
  /**
   * How long a data connection may receive nothing while a reply is outstanding. It is then replaced, provided that the
   * node replies on another connection. Blocking commands are exempt.
   * @default 10000
   */
  readonly silenceTimeoutMs: number
  /**
   * How long commands wait for the first master, or for an available replica, before they reject with the reason.
   * With `false` there is no limit, which resolves to `Infinity`: commands and `connect()` wait for as long as
   * `sentinelRetryStrategy` returns a delay, as in ioredis.
   * @default 10000
   */
  readonly discoveryTimeoutMs: number
  /**
   * The interval for reloading secret files and calling the {@link CredentialsProvider} while a client is connected.
   * @default 60000
   */
  readonly secretsIntervalMs: number
}

/** Credentials for the data nodes or the sentinels. */
export interface Credentials {
  /** Default: the configured user name, or else the user `default`. */
  readonly username?: string | undefined
  readonly password: string
}

/**
 * Returns the current credentials. The client calls it before the first connection, every `timing.secretsIntervalMs`,
 * and after an authentication failure. If the credentials change, open connections re-authenticate.
 *
 * Clients that use the same function share its results.
 *
 * @example
 * ```ts
 * new Redis({ credentials: async () => ({ username: 'app', password: await vault.read('redis') }) })
 * ```
 */
export type CredentialsProvider = () => Credentials | Promise<Credentials>

/**
 * The client's behavior during a failover.
 *
 * @example
 * ```ts
 * const redis = new Redis({ failover: { fence: 'all', promote: 'confirmed', isolation: 'fence' } })
 * ```
 */
export interface Failover {
  /**
   * Which commands are paused from the selection of a candidate until its promotion: `'writes'`, `'all'` or none
   * (`'off'`). Writes are identified by the server's COMMAND table, and include scripts and functions. Pipelines and
   * transactions are paused as a whole, and a read waits behind a paused write to the same key.
   * @default 'writes'
   */
  readonly fence: 'writes' | 'all' | 'off'
  /**
   * How long commands stay paused in a failover that does not complete, in milliseconds, before they go to the old
   * master. The time doubles if no sentinel is reachable. If the promotion can still take effect, they instead reject
   * with `FENCE_TIMEOUT` after twice this time.
   * @default 2000
   */
  readonly fenceTimeoutMs: number
  /**
   * How long writes that lack replicas keep waiting while a replica resynchronizes, in milliseconds. `commandTimeout` and
   * a `durable.timeoutMs` that you set still apply. With `false`, which resolves to 0, a resync extends no wait.
   * @default 120000
   */
  readonly resyncTimeoutMs: number
  /**
   * When to switch to the new master. `'early'` switches as soon as the candidate reports the master role, about a
   * second before Sentinel announces it. `'confirmed'` waits for that announcement.
   * @default 'early'
   */
  readonly promote: 'early' | 'confirmed'
  /**
   * How long to wait for a sentinel to confirm an early switch before rolling it back, in milliseconds.
   * @default 3000
   */
  readonly confirmTimeoutMs: number
  /**
   * The policy in a network partition. The write lease ends when neither the replicas have confirmed this process's writes
   * nor enough sentinels have named the master for `leaseMs`. `'lease'` then holds writes for up to
   * `leaseTimeoutMs`. `'serve'` keeps using the master. `'fence'` holds writes, also whenever fewer than a majority of the
   * sentinels are reachable, and rejects them with `QUORUM_LOST` after `fenceTimeoutMs`.
   * @default 'lease'
   */
  readonly isolation: 'lease' | 'serve' | 'fence'
  /**
   * How long writes continue after the first unconfirmed one, in milliseconds. It grows with round trips above 10 ms.
   * A partition can lose the writes of this time.
   * @default 250
   */
  readonly leaseMs: number
  /**
   * How long `isolation: 'lease'` holds writes in one incident, in milliseconds, before it sends them without a lease.
   * Durable writes go on waiting.
   * @default 15000
   */
  readonly leaseTimeoutMs: number
  /**
   * The maximum number of paused commands per client. Further commands reject with `HELD_TOO_MUCH`.
   * @default 100000
   */
  readonly maxHeldCommands: number
  /**
   * The maximum total size of the paused commands' arguments, in bytes.
   * @default 67108864 (64 MiB)
   */
  readonly maxHeldBytes: number
}

/** The option in `failover` that concerns scan cursors. */
export interface ScanRestart {
  /**
   * What SCAN, HSCAN, SSCAN and ZSCAN do with the cursor of a server that has been replaced or restarted. With `true`, they
   * return the new server's first page, so a loop misses no element but can repeat some. With `false`, they reject with
   * `CURSOR_INVALID`.
   * @default false, or true under `register`
   */
  readonly restartScans: boolean
}

/**
 * Which commands are retried if the connection is lost before their reply: idempotent ones (`'safe'`), all as in
 * ioredis (`'all'`), or `'none'`. Writes that are not retried reject with `UNCERTAIN_WRITE`. The rule does not affect
 * commands that the server rejected or that were never sent. With `'once'`, a marker key shows which writes were
 * executed, and only the others are retried.
 */
export type ResendRule = 'safe' | 'once' | 'all' | 'none'

/** A command whose connection was lost before its reply. It may have been executed. */
export interface Unanswered {
  /** The command name, in lower case. */
  readonly name: string
  readonly args: readonly unknown[]
}

/** Exceptions to the `'safe'` rule. Names are case-insensitive, and `'exec'` means a MULTI/EXEC transaction. */
export interface ResendList {
  /** Commands to retry even though they may have been executed. */
  readonly also?: readonly string[] | undefined
  /** Commands not to retry even though they are idempotent. */
  readonly not?: readonly string[] | undefined
}

/**
 * Decides whether to retry a command. A pipeline or transaction is retried only if all of its commands may be. If the
 * function throws, the command rejects and the client emits `error`.
 */
export type ResendFunction = (command: Unanswered) => 'again' | 'reject'

/**
 * The retry policy: a rule, a list of exceptions, or a function.
 *
 * @example
 * ```ts
 * new Redis({ resend: { also: ['evalsha'], not: ['set'] } })
 * new Redis({ resend: ({ name }) => (name === 'incr' ? 'reject' : 'again') })
 * ```
 */
export type Resend = ResendRule | ResendList | ResendFunction

/** The options of a group, each optional. Those named by `Off` can be `false`. */
type Given<Group, Off extends keyof Group> = {
  readonly [K in keyof Group]?: Group[K] | (K extends Off ? false : never) | undefined
}

/**
 * The options that Switchmaster adds to those of ioredis.
 *
 * @example
 * ```ts
 * const redis = new Redis({ service: 'cache', timing: { pollIntervalMs: 10_000 } })
 * ```
 */
export interface SwitchmasterOptions {
  /**
   * The Kubernetes Service of the sentinels. `'cache'` reads `CACHE_SERVICE_HOST` and `CACHE_SERVICE_PORT`; in a pod
   * without them, it uses the DNS name `cache`. If you set this option, the client ignores `REDIS_SENTINELS` and
   * `REDIS_URL`, which may belong to another cluster. An explicit address (`sentinels`, `host`, `port`, `path` or a
   * URL) overrides it.
   * @default 'redis-sentinel', after `REDIS_SENTINELS` and before `REDIS_URL`
   */
  readonly service?: string | false | undefined
  /**
   * Runs a program that is written for Sentinel on one Redis, for development and tests. A client without sentinels then
   * accepts every option and `durable()`, and waits for no replica. A client with sentinels ignores it, and warns.
   * @default SWITCHMASTER_STANDALONE, or false
   */
  readonly standalone?: boolean | undefined
  /** Timeouts and intervals. Omitted ones keep their defaults. See {@link Timing}. */
  readonly timing?: Given<Timing, 'discoveryTimeoutMs'> | false | undefined
  /** The behavior during a failover. Omitted options keep their defaults. See {@link Failover}. */
  readonly failover?:
    | Given<Failover & LossReporting & ScanRestart, 'fence' | 'isolation' | 'resyncTimeoutMs'>
    | false
    | undefined
  /**
   * Which commands are retried if the connection is lost before their reply. See {@link Resend}. `false` is `'none'`.
   * @default 'once' with `durable`; otherwise 'safe', or 'all' with `maxRetriesPerRequest: null`
   */
  readonly resend?: Resend | false | undefined
  /**
   * Makes writes wait for a replica and run exactly once. `'preferred'` goes on with less protection where that cannot be had,
   * and reports it. `true` and an object are strict: see {@link Durability}. `false` acknowledges a write as ioredis does.
   * @default 'preferred' for a master that is found through sentinels, unless `resend`, `autoResendUnfulfilledCommands: false` or
   * `failover.isolation: 'serve'` is set
   */
  readonly durable?: 'preferred' | boolean | Durability | undefined
  /** The marker key of `resend: 'once'`. See {@link MarkerOptions}. */
  readonly marker?: MarkerOptions | false | undefined
  /**
   * Whether commands issued in the same tick are batched into one socket write, which saves system calls. With ioredis'
   * `enableAutoPipelining`, the commands of one event loop iteration are batched regardless of this option. Applies
   * only to connections through Sentinel.
   * @default true
   */
  readonly joinWrites?: boolean | undefined
  /**
   * Provides the user name and password for the data nodes, overriding `username` and `password`. Requires a connection
   * through Sentinel, or `standalone`. See {@link CredentialsProvider}.
   */
  readonly credentials?: CredentialsProvider | false | undefined
  /**
   * Provides the credentials for the sentinels, overriding `sentinelUsername` and `sentinelPassword`. It can be the
   * same function as `credentials`.
   */
  readonly sentinelCredentials?: CredentialsProvider | false | undefined
  /**
   * Declares that the sentinels do not use TLS. A client with `tls` needs this to send them a password unencrypted.
   * @default false
   */
  readonly plainSentinels?: boolean | undefined
  /**
   * Which nodes serve read-only commands. See {@link ReadFrom}. {@link Redis.from} overrides it per call.
   * @default 'master'
   */
  readonly readFrom?: ReadFrom | false | undefined
  /** Which replicas are eligible to serve reads. See {@link Reads}. */
  readonly reads?: Reads | false | undefined
  /**
   * Keeps the replies of reads in this process until the server invalidates them. Requires protocol 3.
   * @default false
   */
  readonly cache?: CacheOption | undefined
}

/** All ioredis options, plus {@link SwitchmasterOptions}. */
export type Options = RedisOptions & SwitchmasterOptions

export type { Environment, ReadFile } from './text.js'
