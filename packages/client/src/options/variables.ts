import { isDeepStrictEqual } from 'node:util'
import { LONGEST_TIMER_MS } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { warnOnce } from '../base/warn.js'
import { type Check, checked, milliseconds, millisecondsFrom, orOff, wholeNumber } from './group.js'
import { KIND_OF_OPTION, OWN_NAMES } from './known-options.js'
import type { Values } from './layers.js'
import { isValues, NESTED, valueAt } from './names.js'
import { type PoolSettings, resolvePool } from './pool.js'
import { resolve } from './resolve.js'
import { show } from './show.js'
import { lookUp, numberWarnings, parseNumber, readTextFile, unquote } from './text.js'
import type { Environment, Options } from './types.js'
import { suggest } from './typos.js'
import { emitWarnings } from './warnings.js'

const LOG_LEVELS = ['info', 'warn', 'off'] as const
export type LogLevel = (typeof LOG_LEVELS)[number]

/** A variable that is set, and the value that it gives its option. */
export interface Variable {
  readonly name: string
  readonly option: string
  readonly value: unknown
}

/** What the `SWITCHMASTER_*` variables say. */
export interface Variables {
  readonly set: readonly Variable[]
  readonly options: Values
  readonly log: LogLevel
  readonly warnings: readonly string[]
}

const LOG = 'SWITCHMASTER_LOG'

const WITHOUT_VARIABLE: readonly string[] = [
  // The address and the credentials belong together, and have the `REDIS_*` variables.
  ...['host', 'port', 'path', 'name', 'service', 'username', 'password', 'sentinelUsername', 'sentinelPassword'],
  // These decide how a program has to use its client.
  ...['lazyConnect', 'monitor'],
  // These have no effect with sentinels.
  ...['failoverDetector', 'sentinelMaxConnections', 'sentinelCommandTimeout', 'offlineQueue', 'commandQueue'],
  ...['maintNotifications', 'maintEndpointType', 'maintRelaxedCommandTimeout', 'maintRelaxedSocketTimeout'],
]

const variableOf = (option: string): string =>
  `SWITCHMASTER_${option
    .replace(/[A-Z]+(?![a-z])|[A-Z]/g, '_$&')
    .replaceAll('.', '_')
    .toUpperCase()}`

const hasVariable = (option: string): boolean =>
  option === 'cache' || (KIND_OF_OPTION[option] !== 'other' && !WITHOUT_VARIABLE.includes(option))

/** The options that a variable can set, by the variable's name. A group comes before its options. */
export const OPTIONS: ReadonlyMap<string, string> = new Map(
  [...OWN_NAMES, ...NESTED, ...Object.keys(KIND_OF_OPTION)]
    .filter(hasVariable)
    .map((option) => [variableOf(option), option]),
)

const NAMES: readonly string[] = [...OPTIONS.keys(), LOG]

/** Kubernetes sets these for each Service whose name starts with `switchmaster`. */
const SERVICE_LINK = /_(SERVICE_(HOST|PORT(_\w+)?)|PORT(_\d+_(TCP|UDP|SCTP)(_\w+)?)?)$/

/** The harness and this repository's tests pass these on to the programs that they start. */
const OF_THE_HARNESS = /^SWITCHMASTER_(SOURCE_ADDRESS|KIND|HELMS|SERVERS)$/

/** The names in the environment that are meant for this package, including those that it does not know. */
const namesIn = (env: Environment): string[] =>
  Object.keys(env)
    .map((name) => name.replace(/^\uFEFF/, ''))
    .filter((name) => /^SWITCHMASTER_/i.test(name) && !SERVICE_LINK.test(name) && !OF_THE_HARNESS.test(name))

const unknownVariable = (name: string): Error => {
  const rest = name.toUpperCase().slice('SWITCHMASTER'.length)
  const near = suggest(name, NAMES)
  const meant = near ? [near] : NAMES.filter((known) => known.endsWith(rest) || known.startsWith(`${name}_`))
  const hint = meant.length > 0 ? `did you mean ${meant.join(' or ')}?` : `valid variables are ${NAMES.join(', ')}.`
  return configError(`Unknown environment variable ${name}: ${hint}`)
}

const TIME: Check = { ...millisecondsFrom(0, LONGEST_TIMER_MS), example: 5000 }

/** A timeout that ioredis has only if it is set. With 0, every command would time out. */
const TIMEOUT: Check = orOff({ ...milliseconds, example: 5000 }, undefined)

const among = (...choices: readonly unknown[]): Check => ({
  expected: choices.map(show).join(' or '),
  allows: (value) => choices.includes(value),
})

/** The client checks only its own options, and ioredis checks none. */
const OF_IOREDIS: Readonly<Record<string, Check>> = {
  commandTimeout: TIMEOUT,
  socketTimeout: TIMEOUT,
  blockingTimeout: TIMEOUT,
  connectTimeout: orOff(TIME, 0),
  db: { ...wholeNumber(0), example: 1 },
  maxRetriesPerRequest: {
    expected: 'null or a whole number, 0 or more',
    example: 20,
    allows: (value) => value === null || wholeNumber(0).allows(value),
  },
  family: among(0, 4, 6),
  protocol: among(2, 3),
  replyMapping: among('legacy', 'resp3'),
}

const BY_KIND: Readonly<Record<string, Check>> = { number: TIME, boolean: among(true, false) }

const parseValue = (name: string, option: string, text: string): unknown => {
  const kind = OWN_NAMES.includes(option) ? undefined : KIND_OF_OPTION[option]
  const boolean = /^(true|false)$/i.test(text) ? text.toLowerCase() === 'true' : undefined
  if (option === 'reads.zone') return boolean ?? text
  if (/^cache\.(in|ex)clude$/.test(option)) return text.split(',').flatMap((prefix) => prefix.trim() || [])
  const isText = kind === 'string' || option === 'marker.prefix'
  const value = isText ? text : text === 'null' && kind ? null : (boolean ?? parseNumber(text) ?? text)
  const check = OF_IOREDIS[option] ?? BY_KIND[kind ?? '']
  return check ? checked(name, check, value) : value
}

/** Sets an option such as `failover.journal.maxBytes`. A limit replaces `journal: true`, which it implies. */
const assign = (options: Values, [name = '', ...rest]: readonly string[], variable: Variable): void => {
  if (rest.length === 0) {
    options[name] = variable.value
    return
  }
  if (options[name] === undefined || options[name] === true) options[name] = {}
  const group = options[name]
  if (!isValues(group)) throw configError(`${variable.name} has no effect with ${name} set to ${show(group)}.`)
  assign(group, rest, variable)
}

/** Applies the client's own checks now, so that a bad value does not wait for the first client. */
const check = (options: Values, set: readonly Variable[]): void => {
  try {
    // The application may choose `resend: 'once'` itself, so a marker needs no other variable.
    resolve([{ sentinels: [{ host: 'localhost' }], resend: 'once', ...options }], {}, readTextFile)
    resolvePool(options.pool)
  } catch (error) {
    const { message } = error as Error
    const words: readonly string[] = message.match(/\w+(\.\w+)*/g) ?? []
    const named = set.filter(({ option }) => words.includes(option))
    throw configError(`Invalid ${(named.length > 0 ? named : set).map(({ name }) => name).join(' or ')}: ${message}`)
  }
}

/** Throws `CONFIG_INVALID` for an unknown name or a bad value. An empty variable counts as unset. */
export const readVariables = (env: Environment): Variables => {
  const unknown = namesIn(env).find((name) => !NAMES.includes(name))
  if (unknown) throw unknownVariable(unknown)
  const textOf = (name: string): string => unquote(lookUp(env, name) ?? '')
  const set = [...OPTIONS]
    .filter(([name]) => textOf(name) !== '')
    .map(([name, option]) => ({ name, option, value: parseValue(name, option, textOf(name)) }))
  const options: Values = {}
  for (const variable of set) assign(options, variable.option.split('.'), variable)
  if (set.length > 0) check(options, set)
  const log = LOG_LEVELS.find((level) => level === (textOf(LOG).toLowerCase() || 'info'))
  if (log === undefined) throw configError(`Expected ${LOG} to be 'info', 'warn' or 'off', got ${show(textOf(LOG))}.`)
  const warnings = set.flatMap(({ name, value }) =>
    typeof value === 'number' ? numberWarnings(textOf(name), name) : [],
  )
  return { set, options, log, warnings }
}

/**
 * Returns the options that the `SWITCHMASTER_*` variables set. A client that you import applies them only if you pass it
 * these options. Throws `CONFIG_INVALID` for an unknown variable or an invalid value.
 *
 * @example
 * ```ts
 * const redis = new Redis({ ...optionsFromEnv(), keyPrefix: 'app:' }) // SWITCHMASTER_DURABLE=true makes it durable
 * ```
 */
export const optionsFromEnv = (
  env: Environment = process.env,
): Omit<Options, 'replyMapping'> & { readonly pool?: Partial<PoolSettings> } => {
  const { options, warnings } = readVariables(env)
  emitWarnings(warnings)
  return options
}

/** Whether these options have a variable's value. An object of settings stands for `true`. */
export const isApplied = ({ option, value }: Variable, options: Values): boolean => {
  const actual = valueAt(options, option)
  return isDeepStrictEqual(actual, value) || (value === true && isValues(actual))
}

export const isForPool = ({ option }: Variable): boolean => option.startsWith('pool.')

const unappliedIn = (env: Environment, options: Values, maker: 'client' | 'pool'): string | undefined => {
  try {
    const names = readVariables(env)
      .set.filter((variable) => isForPool(variable) === (maker === 'pool') && !isApplied(variable, options))
      .map(({ name }) => name)
    return names.length > 0 ? `This ${maker} does not apply ${names.join(', ')}.` : undefined
  } catch (error) {
    return (error as Error).message
  }
}

export const WHERE_THEY_APPLY =
  'The SWITCHMASTER_* variables apply to the clients that register replaces, and where the application passes optionsFromEnv().'

/** An operator who sets a variable expects it to apply, but only `register` applies it without being asked. */
export const warnOfUnappliedVariables = (options: Values, maker: 'client' | 'pool'): void => {
  const problem = namesIn(process.env).length > 0 ? unappliedIn(process.env, options, maker) : undefined
  if (problem === undefined) return
  warnOnce('SWITCHMASTER_UNAPPLIED_VARIABLE', `${problem} ${WHERE_THEY_APPLY}`, problem)
}
