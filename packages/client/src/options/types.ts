import type { RedisOptions } from 'ioredis'
import type { LossReporting } from './loss.js'
import type { ReadFrom, Reads } from './reads.js'

/**
 * The limits on what Switchmaster waits for, all in milliseconds.
 * Each must be a positive, finite number; anything else is a `CONFIG_INVALID` error.
 *
 * @example
 * ```ts
 * const redis = new Redis({ timing: { askBudgetMs: 250, discoveryTimeoutMs: 3000 } })
 * ```
 */
export interface Timing {
  /**
   * How long a discovery waits for the sentinels that do not answer, once it has asked all of them at the same time.
   * Allowed: 50 to 5000.
   * @default 400
   */
  readonly askBudgetMs: number
  /**
   * How long a data node may take to answer AUTH and ROLE before its connection is given up.
   * @default 1000
   */
  readonly roleTimeoutMs: number
  /**
   * How often every sentinel is asked again although nothing has happened. Jittered, so that clients do not ask in step.
   * @default 5000
   */
  readonly pollIntervalMs: number
  /**
   * How often a PING goes out on each connection to a sentinel, and how often a data connection is looked after.
   * @default 1000
   */
  readonly heartbeatIntervalMs: number
  /**
   * How long such a PING may go unanswered before the connection counts as dead.
   * @default 3000
   */
  readonly heartbeatTimeoutMs: number
  /**
   * How long a data connection may owe an answer without receiving anything before it is replaced, provided that the
   * node answers on another connection meanwhile. Blocking commands owe nothing.
   * @default 10000
   */
  readonly silenceTimeoutMs: number
  /**
   * How long commands wait for the first master, or for a replica where there is none, before they are rejected with the
   * error that says why there is none.
   * @default 10000
   */
  readonly discoveryTimeoutMs: number
  /**
   * How often the files of secrets are read again, and {@link CredentialsProvider} is asked, while a client is connected.
   * @default 60000
   */
  readonly secretsIntervalMs: number
}

/** Who a client is to the data nodes, or to the sentinels. */
export interface Credentials {
  /** Default: the configured user name, or else the user `default`. */
  readonly username?: string | undefined
  readonly password: string
}

/**
 * Gives the credentials as they are now. It is asked before the first connection, once in `timing.secretsIntervalMs`, and
 * again when a server has refused what it gave. Where they have changed, open connections log on anew.
 *
 * All clients that are given the same function share its answers.
 *
 * @example
 * ```ts
 * new Redis({ credentials: async () => ({ username: 'app', password: await vault.read('redis') }) })
 * ```
 */
export type CredentialsProvider = () => Credentials | Promise<Credentials>

/**
 * What a client does while its master is being replaced.
 *
 * @example
 * ```ts
 * const redis = new Redis({ failover: { fence: 'all', promote: 'confirmed', isolation: 'fence' } })
 * ```
 */
export interface Failover {
  /**
   * What waits from the moment in which the sentinels have chosen a candidate until it is master: `'writes'`, `'all'`
   * commands, or nothing (`'off'`). Writes are what the server's COMMAND table calls so, scripts and functions among
   * them; pipelines and transactions wait as a whole, and a read waits behind a held write of the same key.
   * @default 'writes'
   */
  readonly fence: 'writes' | 'all' | 'off'
  /**
   * How long they wait for a failover that came to nothing, in milliseconds, before they go to the old master; twice as
   * long if no sentinel is heard. While a promotion can still take effect they are rejected with `FENCE_TIMEOUT` after
   * twice this time instead.
   * @default 2000
   */
  readonly fenceTimeoutMs: number
  /**
   * When to go over: `'early'`, as soon as the candidate itself answers that it is master, about a second before a
   * sentinel says so; or when one has (`'confirmed'`).
   * @default 'early'
   */
  readonly promote: 'early' | 'confirmed'
  /**
   * How long an early switch may go without a sentinel's confirmation, in milliseconds, before it is undone.
   * @default 3000
   */
  readonly confirmTimeoutMs: number
  /**
   * What a client does that hears less than a majority of the sentinels: go on with its master (`'serve'`), or hold
   * its writes, and after `fenceTimeoutMs` reject them with `QUORUM_LOST` (`'fence'`): nothing is acknowledged by a
   * master that may have been replaced. What was acknowledged before the cut was noticed, within three quarters of
   * `down-after`, is lost if the others promote; {@link Redis.durable} does not acknowledge it.
   * @default 'serve'
   */
  readonly isolation: 'serve' | 'fence'
  /**
   * How many commands of one client may wait. One more is rejected with `HELD_TOO_MUCH`.
   * @default 100000
   */
  readonly maxHeldCommands: number
  /**
   * How many bytes their arguments may have together.
   * @default 67108864 (64 MiB)
   */
  readonly maxHeldBytes: number
}

/**
 * Which commands are sent again when their connection is lost before they were answered: those that can be executed
 * twice without harm (`'safe'`), every one as ioredis does (`'all'`), or none (`'none'`). The others are rejected with
 * `UNCERTAIN_WRITE`. Commands that were refused, or never sent, are always sent again.
 */
export type ResendRule = 'safe' | 'all' | 'none'

/** A command whose connection was lost before it was answered: it may have been executed. */
export interface Unanswered {
  /** In lower case. */
  readonly name: string
  readonly args: readonly unknown[]
}

/** The rule `'safe'`, but for some commands. Names in any case; `'exec'` stands for MULTI/EXEC. */
export interface ResendList {
  /** These are sent again, too, although they may have been executed. */
  readonly also?: readonly string[] | undefined
  /** These are not, although it would do no harm. */
  readonly not?: readonly string[] | undefined
}

/**
 * Decides for each command; a pipeline or transaction is sent again where all of its commands may be. Where the function
 * throws, the command is rejected, and the client emits an `error` event.
 */
export type ResendFunction = (command: Unanswered) => 'again' | 'reject'

/**
 * Which commands are sent again: by a rule for all, with a list of exceptions, or by a function.
 *
 * @example
 * ```ts
 * new Redis({ resend: { also: ['evalsha'], not: ['set'] } })
 * new Redis({ resend: ({ name }) => (name === 'incr' ? 'reject' : 'again') })
 * ```
 */
export type Resend = ResendRule | ResendList | ResendFunction

/**
 * What Switchmaster adds to the options of ioredis.
 *
 * @example
 * ```ts
 * const redis = new Redis({ service: 'cache', timing: { pollIntervalMs: 10_000 } })
 * ```
 */
export interface SwitchmasterOptions {
  /**
   * The Kubernetes Service of the sentinels. `'cache'` reads `CACHE_SERVICE_HOST` and `CACHE_SERVICE_PORT`, and where
   * these are not set, but the program runs in a pod, uses the name `cache`. A Service that is named here is the only
   * one considered: `REDIS_SENTINELS` and `REDIS_URL`, which may belong to another cluster, are not read then.
   * Ignored where the options say an address themselves (`sentinels`, `host`, `port`, `path` or a URL).
   * @default 'redis-sentinel', after `REDIS_SENTINELS` and before `REDIS_URL`
   */
  readonly service?: string | undefined
  /** Limits on what is waited for; those left out keep their defaults. See {@link Timing}. */
  readonly timing?: { readonly [K in keyof Timing]?: Timing[K] | undefined } | undefined
  /** What to do while the master is being replaced; those left out keep their defaults. See {@link Failover}. */
  readonly failover?:
    | { readonly [K in keyof (Failover & LossReporting)]?: (Failover & LossReporting)[K] | undefined }
    | undefined
  /**
   * Which commands are sent again when their connection is lost before they were answered. See {@link Resend}.
   * @default 'safe'; `'all'` with `maxRetriesPerRequest: null`, which says that no command may fail for a lost connection
   */
  readonly resend?: Resend | undefined
  /**
   * Whether commands that are issued in one tick leave together, in one write, which saves a
   * system call for each of them. `false` leaves every write to the socket alone. With ioredis' `enableAutoPipelining`
   * it is the commands of one turn of the event loop, whatever is said here. Only for clients that go through sentinels.
   * @default true
   */
  readonly joinWrites?: boolean | undefined
  /**
   * A function that gives the user name and password for the data nodes; it wins over `username` and `password`. See
   * {@link CredentialsProvider}. Only for clients that go through sentinels.
   */
  readonly credentials?: CredentialsProvider | undefined
  /**
   * The same for the sentinels; it wins over `sentinelUsername` and `sentinelPassword`. It may be the same function.
   */
  readonly sentinelCredentials?: CredentialsProvider | undefined
  /**
   * Who answers what only reads. See {@link ReadFrom}; {@link Redis.from} says it for a call.
   * @default 'master'
   */
  readonly readFrom?: ReadFrom | undefined
  /** Which replicas are fit to answer reads. See {@link Reads}. */
  readonly reads?: Reads | undefined
}

/** Every option of ioredis, under its own name, and {@link SwitchmasterOptions}. */
export type Options = RedisOptions & SwitchmasterOptions

/** Environment variables, as in `process.env`. One that is set to nothing counts as not set. */
export type Environment = Readonly<Record<string, string | undefined>>

/** Gives the text of a file, or throws. */
export type ReadFile = (path: string) => string
