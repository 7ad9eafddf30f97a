import { HarnessError } from '../../base/errors.js'
import { checkChoice, type OptionNames, warnOfUnknownOptions } from '../../base/option-checks.js'
import { majorityOf } from '../master.js'
import { findCliBeside, findRedisServer, isRedis6 } from './binary.js'
import type { Resolver } from './network/resolver.js'
import { shippedConfig, shippedMonitorConfig, shippedScripts } from './server-scripts.js'

/** Options for {@link startLocal}. */
export interface LocalOptions {
  /**
   * Starts the recommended servers: the server scripts, and the settings of the shipped redis.conf and sentinel.conf,
   * which include persistence and need a replica for every write. This replaces the defaults of `hooks`, `downAfterMs`
   * and `failoverTimeoutMs`. Options and directives that you set still win. Default: `false`.
   */
  readonly recommended?: boolean
  /** Number of replicas, excluding the master. Default: 2. */
  readonly replicas?: number
  /** Number of sentinels. Default: 3. */
  readonly sentinels?: number
  /**
   * Milliseconds without a reply before a sentinel marks a server down. Below 1200, one crash can cause several
   * failovers, because sentinels reconnect only once a second. Default: 1500.
   */
  readonly downAfterMs?: number
  /** How many sentinels must mark the master down to start a failover. Default: a majority. */
  readonly quorum?: number
  /** The master name that the sentinels monitor. Default: `mymaster`. */
  readonly masterName?: string
  /** Sentinel's `failover-timeout`, in milliseconds. Default: 180000, as in Redis. */
  readonly failoverTimeoutMs?: number
  /** The password of the data nodes. Default: none. */
  readonly password?: string
  /** The password of the sentinels. Default: none. */
  readonly sentinelPassword?: string
  /**
   * `true` enables TLS on every port, with generated certificates. `'mutual'` also requires client certificates. Needs
   * `openssl`. Default: `false`.
   */
  readonly tls?: boolean | 'mutual'
  /**
   * Directives for the data nodes' redis.conf, such as `{ 'min-replicas-to-write': '1' }`. They override the harness's
   * defaults. Default: none.
   */
  readonly config?: Readonly<Record<string, string>>
  /** Directives for sentinel.conf. Default: none. */
  readonly sentinelConfig?: Readonly<Record<string, string>>
  /**
   * `'direct'` runs everything on 127.0.0.1. `'proxied'` gives each server a separate address behind a proxy in this
   * process, which enables network faults. It needs all of 127.0.0.0/8, as on Linux. Default: `'direct'`.
   */
  readonly network?: 'direct' | 'proxied'
  /**
   * Runs Switchmaster's server scripts: the failover hook on every sentinel, and the supervisor around every data node.
   * Needs Linux, and redis-cli or valkey-cli in the server's folder. With `network: 'proxied'`, it also needs `cc`.
   * Default: `false`.
   */
  readonly hooks?: boolean
  /** Path of the server to run, redis-server or valkey-server. Default: `REDIS_SERVER_BIN`, else found on the `PATH`. */
  readonly redisServer?: string
  /**
   * Makes the sentinels poll ten times a second until the cluster has formed, then restores the standard periods.
   * Startup takes one second instead of up to ten. Default: `true`.
   */
  readonly fastStart?: boolean
  /** The startup timeout in milliseconds. Default: 30000. */
  readonly startTimeoutMs?: number
}

/** What the server scripts run with. */
export interface HookSettings {
  /** The folder from which the cluster copies the scripts. */
  readonly scripts: string
  readonly cli: string
}

/** {@link LocalOptions} checked and complete. */
export interface LocalSettings {
  readonly host: string
  readonly network: 'direct' | 'proxied'
  readonly replicas: number
  readonly sentinels: number
  readonly downAfterMs: number
  readonly quorum: number
  readonly masterName: string
  readonly failoverTimeoutMs: number
  readonly password: string | undefined
  readonly sentinelPassword: string | undefined
  readonly tls: 'off' | 'server' | 'mutual'
  readonly config: Readonly<Record<string, string>>
  readonly sentinelConfig: Readonly<Record<string, string>>
  /** Further Sentinel settings for each master, such as `{ 'parallel-syncs': '10' }`. */
  readonly monitorConfig: Readonly<Record<string, string>>
  readonly redisServer: string
  /** Whether the server knows `bind-source-addr`. Redis 6.2 does not, and connects from the address it is bound to. */
  readonly hasSourceAddress: boolean
  /** With a resolver, the servers of a proxied cluster announce host names instead of addresses. */
  readonly resolver?: Resolver
  /** Whether the data nodes' background syncs are slow. */
  readonly hasSlowDisk?: boolean
  /** How long the harness waits for a reply, where many clusters share the machine. */
  readonly replyTimeoutMs?: number
  readonly hooks: HookSettings | undefined
  readonly fastStart: boolean
  readonly startTimeoutMs: number
}

/** Masters that share their sentinels differ only in their names. */
export const settingsOfMaster = (settings: LocalSettings, index: number): LocalSettings =>
  index === 0 ? settings : { ...settings, masterName: `${settings.masterName}-${index}` }

const OPTION_NAMES: OptionNames<LocalOptions> = {
  recommended: true,
  replicas: true,
  sentinels: true,
  downAfterMs: true,
  quorum: true,
  masterName: true,
  failoverTimeoutMs: true,
  password: true,
  sentinelPassword: true,
  tls: true,
  config: true,
  sentinelConfig: true,
  network: true,
  hooks: true,
  redisServer: true,
  fastStart: true,
  startTimeoutMs: true,
}

const whole = (name: keyof LocalOptions, value: number, minimum: number): number => {
  if (Number.isInteger(value) && value >= minimum) return value
  throw new HarnessError('OPTIONS_INVALID', `Expected ${name} to be an integer of at least ${minimum}, got ${value}.`)
}

const TLS = { false: 'off', true: 'server', mutual: 'mutual' } as const

const flag = (name: keyof LocalOptions, value: boolean): boolean => {
  if (typeof value === 'boolean') return value
  throw new HarnessError('OPTIONS_INVALID', `Expected ${name} to be true or false, got ${JSON.stringify(value)}.`)
}

const resolveHooks = (redisServer: string): HookSettings => {
  if (process.platform !== 'linux') {
    throw new HarnessError('OPTIONS_INVALID', 'The server scripts need Linux. Set hooks: false to run without them.')
  }
  return { scripts: shippedScripts(), cli: findCliBeside(redisServer) }
}

/** Fills in the defaults and refuses what cannot work. */
export const resolveLocalOptions = (options: LocalOptions, env: NodeJS.ProcessEnv): LocalSettings => {
  warnOfUnknownOptions('startLocal()', options, OPTION_NAMES)
  checkChoice('tls', options.tls, Object.keys(TLS))
  const sentinels = whole('sentinels', options.sentinels ?? 3, 1)
  const masterName = options.masterName ?? 'mymaster'
  if (!/^[A-Za-z0-9._-]+$/.test(masterName)) {
    throw new HarnessError(
      'OPTIONS_INVALID',
      `Expected masterName to contain only letters, digits, ".", "_" and "-", got "${masterName}".`,
    )
  }
  const network = options.network ?? 'direct'
  if (network !== 'direct' && network !== 'proxied') {
    throw new HarnessError('OPTIONS_INVALID', `Expected network to be 'direct' or 'proxied', got '${network}'.`)
  }
  const redisServer = findRedisServer(options.redisServer, env)
  const isRecommended = flag('recommended', options.recommended ?? false)
  const shipped: Record<string, string> = isRecommended ? shippedMonitorConfig() : {}
  const { 'down-after-milliseconds': downAfterMs, 'failover-timeout': failoverTimeoutMs, ...monitorConfig } = shipped
  return {
    host: '127.0.0.1',
    network,
    replicas: whole('replicas', options.replicas ?? 2, 0),
    sentinels,
    downAfterMs: whole('downAfterMs', options.downAfterMs ?? Number(downAfterMs ?? 1500), 1),
    quorum: whole('quorum', options.quorum ?? majorityOf(sentinels), 1),
    masterName,
    failoverTimeoutMs: whole('failoverTimeoutMs', options.failoverTimeoutMs ?? Number(failoverTimeoutMs ?? 180_000), 1),
    password: options.password,
    sentinelPassword: options.sentinelPassword,
    tls: TLS[`${options.tls ?? false}`],
    config: { ...(isRecommended && shippedConfig()), ...options.config },
    sentinelConfig: options.sentinelConfig ?? {},
    monitorConfig,
    redisServer,
    hasSourceAddress: network !== 'proxied' || !isRedis6(redisServer),
    hooks: flag('hooks', options.hooks ?? isRecommended) ? resolveHooks(redisServer) : undefined,
    fastStart: options.fastStart ?? true,
    startTimeoutMs: whole('startTimeoutMs', options.startTimeoutMs ?? 30_000, 1),
  }
}
