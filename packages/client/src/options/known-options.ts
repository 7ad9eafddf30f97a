import { LONGEST_TIMER_MS } from '../base/clock.js'
import {
  anything,
  type Check,
  checked,
  milliseconds,
  millisecondsFrom,
  oneOf,
  orOff,
  trueOrFalse,
  wholeNumber,
} from './group.js'
import { isOff, parseNumber } from './text.js'

/** A top-level option. */
export interface KnownOption extends Check {
  /** What a URL or a variable can say about it. `other` stands for objects and functions, which neither can hold. */
  readonly kind: 'string' | 'number' | 'boolean' | 'other'
  readonly byDefault?: unknown
  readonly hasVariable?: false
}

const text = (check: Check): KnownOption => ({ ...check, kind: 'string', parse: String })
const number = (check: Check): KnownOption => ({ ...check, kind: 'number' })
const withoutVariable = (option: KnownOption): KnownOption => ({ ...option, hasVariable: false })

const TEXT = text(anything)
const BOOLEAN: KnownOption = { ...trueOrFalse, kind: 'boolean' }
const OTHER: KnownOption = { ...anything, kind: 'other' }
const TIME = number({ ...millisecondsFrom(0, LONGEST_TIMER_MS), example: 5000 })

/** A timeout that ioredis has only if it is set. With 0, every command would time out. */
const TIMEOUT = number(orOff({ ...milliseconds, example: 5000 }, undefined))

/** Besides a boolean, ioredis takes an object or the name of a profile. */
const TLS: KnownOption = { ...trueOrFalse, kind: 'other' }

/** An option that can be off, and whose other values have their own function to check them. */
const OPTIONAL: KnownOption = { ...orOff(oneOf(), false), kind: 'other' }

/** The address and the credentials belong together, and have the `REDIS_*` variables. */
const ACCESS = withoutVariable(TEXT)

const SENTINEL: Readonly<Record<string, KnownOption>> = {
  sentinels: OTHER,
  name: {
    ...ACCESS,
    byDefault: 'mymaster',
    expected: "the name of a master, such as 'mymaster'",
    allows: (value) => typeof value === 'string' && value.trim() !== '',
  },
  role: {
    ...text(oneOf('master', 'slave', 'slave-master')),
    byDefault: 'master',
    expected: "'master', 'slave' or 'slave-master'",
  },
  sentinelUsername: ACCESS,
  sentinelPassword: ACCESS,
  sentinelRetryStrategy: OTHER,
  sentinelReconnectStrategy: OTHER,
  sentinelTLS: TLS,
  enableTLSForSentinelMode: BOOLEAN,
  preferredSlaves: OTHER,
  natMap: OTHER,
  updateSentinels: BOOLEAN,
  // These have no effect in this client.
  sentinelCommandTimeout: withoutVariable(TIMEOUT),
  sentinelMaxConnections: withoutVariable(number(anything)),
  failoverDetector: withoutVariable(BOOLEAN),
}

const OURS: Readonly<Record<string, KnownOption>> = {
  // A Service's name becomes the first part of variables' names, so it has to be one.
  service: {
    ...ACCESS,
    expected: 'the name of a Kubernetes Service (a-z, 0-9 and -, starting with a letter)',
    example: 'redis-sentinel',
    allows: (value) => typeof value === 'string' && /^[a-z]([-a-z0-9]*[a-z0-9])?$/.test(value) && !isOff(value),
    off: { value: undefined },
  },
  standalone: BOOLEAN,
  timing: OPTIONAL,
  failover: OPTIONAL,
  resend: text(orOff(oneOf('none'), false)),
  durable: { ...oneOf('preferred', true, false), kind: 'boolean' },
  marker: OPTIONAL,
  joinWrites: { ...BOOLEAN, byDefault: true },
  readFrom: text(OPTIONAL),
  reads: OPTIONAL,
  cache: BOOLEAN,
  credentials: OPTIONAL,
  sentinelCredentials: OPTIONAL,
  plainSentinels: BOOLEAN,
}

const OTHERS: Readonly<Record<string, KnownOption>> = {
  host: ACCESS,
  port: withoutVariable(number(anything)),
  path: ACCESS,
  family: number({ ...oneOf(0, 4, 6), parse: (word) => parseNumber(word.replace(/^ipv(?=[46]$)/i, '')) ?? word }),
  tls: TLS,
  username: ACCESS,
  password: ACCESS,
  db: number({
    ...wholeNumber(0),
    example: 1,
    allows: (value) => wholeNumber(0).allows(typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value),
  }),
  connectionName: TEXT,
  clientInfoTag: TEXT,
  disableClientInfo: BOOLEAN,
  keyPrefix: TEXT,
  connectTimeout: number(orOff(TIME, 0)),
  disconnectTimeout: TIME,
  commandTimeout: TIMEOUT,
  socketTimeout: TIMEOUT,
  blockingTimeout: TIMEOUT,
  blockingTimeoutGrace: TIME,
  keepAlive: number(orOff(TIME, false)),
  noDelay: BOOLEAN,
  protocol: number(oneOf(2, 3)),
  replyMapping: text(oneOf('legacy', 'resp3')),
  maxRetriesPerRequest: number({
    expected: 'null or a whole number, 0 or more',
    example: 20,
    allows: (value) => value === null || wholeNumber(0).allows(value),
    parse: (word) => (/^null$/i.test(word) ? null : (parseNumber(word) ?? word)),
  }),
  maxLoadingRetryTime: TIME,
  readOnly: BOOLEAN,
  stringNumbers: BOOLEAN,
  showFriendlyErrorStack: BOOLEAN,
  autoResubscribe: BOOLEAN,
  autoResendUnfulfilledCommands: BOOLEAN,
  enableOfflineQueue: BOOLEAN,
  enableReadyCheck: BOOLEAN,
  enableAutoPipelining: BOOLEAN,
  autoPipeliningIgnoredCommands: OTHER,
  retryStrategy: OTHER,
  reconnectOnError: OTHER,
  scripts: OTHER,
  himportFieldsets: OTHER,
  Connector: OTHER,
  // These decide how a program has to use its client.
  lazyConnect: withoutVariable(BOOLEAN),
  monitor: withoutVariable(BOOLEAN),
  // These have no effect with sentinels.
  maintNotifications: withoutVariable(text(orOff(oneOf('disabled'), 'disabled'))),
  maintEndpointType: withoutVariable(TEXT),
  maintRelaxedCommandTimeout: withoutVariable(TIME),
  maintRelaxedSocketTimeout: withoutVariable(TIME),
  offlineQueue: withoutVariable(BOOLEAN),
  commandQueue: withoutVariable(BOOLEAN),
}

/** Every top-level option, ours and ioredis'. */
export const KIND_OF_OPTION: Readonly<Record<string, KnownOption>> = { ...SENTINEL, ...OURS, ...OTHERS }

/** The row of an option. An unknown option may hold anything. */
export const optionNamed = (name: string): KnownOption =>
  Object.hasOwn(KIND_OF_OPTION, name) ? (KIND_OF_OPTION[name] as KnownOption) : OTHER

/** Returns the value of an option, or its default. Throws `CONFIG_INVALID` with the `source` of an invalid value. */
export const checkOption = (name: string, value: unknown, source = 'default'): unknown => {
  const option = optionNamed(name)
  return value === undefined || value === null ? option.byDefault : checked(`${name} (from ${source})`, option, value)
}

/** The name that the variable of an option has, or would have. */
export const variableOf = (option: string): string =>
  `SWITCHMASTER_${option
    .replace(/[A-Z]+(?![a-z])|[A-Z]/g, '_$&')
    .replaceAll('.', '_')
    .toUpperCase()}`

/** The options that this package adds. Each comes after those that it depends on. */
export const OWN_NAMES: readonly string[] = Object.keys(OURS)

/** The options that only a client with sentinels has, or that this package adds. */
export const CHECKED_NAMES: readonly string[] = [...Object.keys(SENTINEL), ...OWN_NAMES]

/** The options that say which servers to use, and how. A client that ignored one would talk to others, or without TLS. */
export const SERVER_NAMES: readonly string[] = [...Object.keys(SENTINEL), 'service']

/** What other clients call these options, in lower case. */
export const ALIASES: ReadonlyMap<string, string> = new Map([
  ['master', 'name'],
  ['mastername', 'name'],
  ['masterset', 'name'],
  ['mastergroup', 'name'],
  ['mastergroupname', 'name'],
  ['sentinelmaster', 'name'],
  ['sentinelmastername', 'name'],
  ['sentinelname', 'name'],
  ['servicename', 'service'],
  ['sentinelservice', 'service'],
  ['sentinelhosts', 'sentinels'],
  ['sentinelnodes', 'sentinels'],
  ['sentinelrootnodes', 'sentinels'],
  ['sentineladdresses', 'sentinels'],
  ['sentineladdrs', 'sentinels'],
  ['sentinelurls', 'sentinels'],
  ['sentineluser', 'sentinelUsername'],
  ['sentinelpass', 'sentinelPassword'],
  ['sentinelauth', 'sentinelPassword'],
  ['preferredreplicas', 'preferredSlaves'],
  ['timeouts', 'timing'],
  ['clientsidecache', 'cache'],
  ['durability', 'durable'],
])
