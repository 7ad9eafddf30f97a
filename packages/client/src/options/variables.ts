import { isDeepStrictEqual } from 'node:util'
import { configError } from '../base/errors.js'
import { warnOnce } from '../base/warn.js'
import { checked, fromText } from './group.js'
import { KIND_OF_OPTION, OWN_NAMES, optionNamed, variableOf } from './known-options.js'
import { impliedGroups, placeOf, type Values } from './layers.js'
import { checkOf, isValues, NESTED, valueAt } from './names.js'
import { overridden } from './overrides.js'
import { type PoolSettings, resolvePool } from './pool.js'
import { resolve } from './resolve.js'
import type { Provenance } from './resolved.js'
import { show } from './show.js'
import { commentWarnings, isOff, lookUp, parseBoolean, readTextFile, unquote } from './text.js'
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

const hasVariable = (option: string): boolean =>
  option.includes('.') || (optionNamed(option).kind !== 'other' && optionNamed(option).hasVariable !== false)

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

/** The server scripts read these, and a command or an application on a server may share their environment. */
const OF_THE_SERVERS: readonly string[] = [
  'SWITCHMASTER_ADDRESS',
  'SWITCHMASTER_AUTH',
  'SWITCHMASTER_CLI',
  'SWITCHMASTER_CPU_MILLICORES',
  'SWITCHMASTER_HOSTS_FILE',
  'SWITCHMASTER_NEW_CLUSTER',
  'SWITCHMASTER_NODE_NAME',
  'SWITCHMASTER_NOTIFICATION_SCRIPT',
  'SWITCHMASTER_SENTINEL_CONF',
  'SWITCHMASTER_SERVER',
]

const isForOthers = (name: string): boolean =>
  SERVICE_LINK.test(name) || OF_THE_HARNESS.test(name) || OF_THE_SERVERS.includes(name)

/** The names in the environment that are meant for this package, including those that it does not know. */
const namesIn = (env: Environment): string[] =>
  Object.keys(env)
    .map((name) => name.replace(/^\uFEFF/, ''))
    .filter((name) => /^SWITCHMASTER_/i.test(name) && !isForOthers(name))

const unknownVariable = (name: string): Error => {
  const rest = name.toUpperCase().slice('SWITCHMASTER'.length)
  const near = suggest(name, [...NAMES, ...OF_THE_SERVERS])
  const meant = near ? [near] : NAMES.filter((known) => known.endsWith(rest) || known.startsWith(`${name}_`))
  const hint = meant.length > 0 ? `did you mean ${meant.join(' or ')}?` : `valid variables are ${NAMES.join(', ')}.`
  return configError(`Unknown environment variable ${name}: ${hint}`)
}

const parseValue = (name: string, option: string, text: string): unknown => {
  const value = fromText(name, checkOf(option), text)
  // The client checks only its own options, and ioredis checks none.
  return option.includes('.') || OWN_NAMES.includes(option) ? value : checked(name, checkOf(option), value)
}

/** A name or a prefix can be any text, and to drop a key prefix would move the application's data. */
const textWarnings = ({ name, option, value }: Variable): string[] =>
  isOff(value) && typeof value === 'string' && !checkOf(option).off
    ? [`${name} is ${show(value)}, which is used as text. To turn it off, unset the variable.`]
    : commentWarnings(typeof value === 'string' ? value : '', name)

const parseLog = (text: string): LogLevel => {
  const isOn = text === '' || parseBoolean(text)
  const log = isOn === undefined ? LOG_LEVELS.find((level) => level === text.toLowerCase()) : isOn ? 'info' : 'off'
  if (log === undefined) throw configError(`Expected ${LOG} to be 'info', 'warn' or 'off', got ${show(text)}.`)
  return log
}

/** Sets an option such as `failover.journal.maxBytes`. A limit replaces `journal: true`, which it implies. */
const assign = (options: Values, [name = '', ...rest]: readonly string[], variable: Variable): void => {
  if (rest.length === 0) {
    options[name] = variable.value
    return
  }
  const isImplied = options[name] === undefined
  if (isImplied || options[name] === true) options[name] = {}
  const group = options[name]
  if (!isValues(group))
    throw configError(`${variable.name} has no effect with ${name} set to ${show(group)}: remove one of them.`)
  if (isImplied) impliedGroups.add(group)
  assign(group, rest, variable)
}

/** The options that turn `option` off with them, outermost first. The journal is a part of the loss reports. */
const switchesOf = (option: string): string[] => [
  ...(option.startsWith('failover.journal') ? ['failover.reportLoss'] : []),
  ...[...OPTIONS.values()].filter((group) => option.startsWith(`${group}.`)),
]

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
  const offSwitchOf = (option: string): string | undefined =>
    switchesOf(option)
      .map(variableOf)
      .find((name) => isOff(textOf(name)))
  const given = [...OPTIONS].filter(([name]) => textOf(name) !== '')
  const ignored = given.flatMap(([name, option]) => {
    const offSwitch = offSwitchOf(option)
    return offSwitch ? [`${name} is ignored, because ${offSwitch} is off.`] : []
  })
  const set = given
    .filter(([, option]) => offSwitchOf(option) === undefined)
    .map(([name, option]) => ({ name, option, value: parseValue(name, option, textOf(name)) }))
    // A setting that is off must not turn its group on.
    .filter(({ option, value }) => value !== undefined || !option.includes('.'))
  const options: Values = {}
  for (const variable of set) assign(options, variable.option.split('.'), variable)
  if (set.length > 0) check(options, set)
  return { set, options, log: parseLog(textOf(LOG)), warnings: [...ignored, ...set.flatMap(textWarnings)] }
}

/**
 * Returns the options that the `SWITCHMASTER_*` variables set. A client that you import applies them only if you pass it
 * these options. Throws `CONFIG_INVALID` for an unknown variable or an invalid value.
 *
 * @example
 * ```ts
 * const redis = new Redis({ ...optionsFromEnv(), keyPrefix: 'app:' }) // SWITCHMASTER_DURABLE=true makes it strict
 * ```
 */
export const optionsFromEnv = (
  env?: Environment,
): Omit<Options, 'replyMapping'> & { readonly pool?: Partial<PoolSettings> } => {
  const { options, warnings } = readVariables(env ?? process.env)
  emitWarnings(warnings)
  return options
}

/** Whether these options have a variable's value. An object of settings stands for `true`. */
export const isApplied = ({ option, value }: Variable, options: Values): boolean => {
  const actual = valueAt(options, option)
  return isDeepStrictEqual(actual, value) || (value === true && isValues(actual))
}

export const isForPool = ({ option }: Variable): boolean => option.startsWith('pool.')

export const WHERE_THEY_APPLY =
  'The SWITCHMASTER_* variables apply to the clients that register replaces, and where the application passes optionsFromEnv(). Only SWITCHMASTER_STANDALONE needs neither.'

type Maker = 'client' | 'pool'

const unappliedIn = (env: Environment, options: Values, maker: Maker, provenance: readonly Provenance[]): string => {
  try {
    const unapplied = readVariables(env).set.filter(
      (variable) => isForPool(variable) === (maker === 'pool') && !isApplied(variable, options),
    )
    if (unapplied.length === 0) return ''
    const reasons = unapplied.flatMap(({ name, option }) => {
      const offSwitch = switchesOf(option).find((group) => valueAt(options, group) === false)
      if (offSwitch) return `${name} is ignored, because ${offSwitch} is off.`
      const source = provenance.find(({ setting }) => setting === option)?.source ?? 'options'
      return valueAt(options, option) === undefined ? [] : overridden(name, placeOf(option, source))
    })
    return [
      `This ${maker} does not apply ${unapplied.map(({ name }) => name).join(', ')}.`,
      ...reasons,
      WHERE_THEY_APPLY,
    ].join(' ')
  } catch (error) {
    return `${(error as Error).message} ${WHERE_THEY_APPLY}`
  }
}

/** An operator who sets a variable expects it to apply, but only `register` applies it without being asked. */
export const warnOfUnappliedVariables = (
  options: Values,
  maker: Maker,
  provenance: readonly Provenance[] = [],
): void => {
  const problem = namesIn(process.env).length > 0 && unappliedIn(process.env, options, maker, provenance)
  if (problem) warnOnce('SWITCHMASTER_UNAPPLIED_VARIABLE', problem, problem)
}
