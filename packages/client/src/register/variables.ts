import { configError } from '../base/errors.js'
import { FAILOVER, JOURNAL } from '../options/defaults.js'
import { DURABLE, MARKER } from '../options/once.js'
import { resolve } from '../options/resolve.js'
import { show } from '../options/show.js'
import { readTextFile, unquote } from '../options/text.js'
import type { Environment } from '../options/types.js'
import { suggest } from '../options/typos.js'
import type { Members } from './copy.js'
import { withResendDefault } from './routing.js'

const LOG_LEVELS = ['info', 'warn', 'off'] as const
export type LogLevel = (typeof LOG_LEVELS)[number]

/** What the `SWITCHMASTER_*` variables say. */
export interface Settings {
  /** Options for every client with sentinels. */
  readonly options: Members
  readonly log: LogLevel
}

const LOG = 'SWITCHMASTER_LOG'

const variableOf = (option: string): string =>
  `SWITCHMASTER_${option.replace(/[A-Z]/g, '_$&').replaceAll('.', '_').toUpperCase()}`

/** The options that a variable can set, by the variable's name. */
export const OPTIONS: ReadonlyMap<string, string> = new Map(
  [
    'resend',
    'durable',
    ...DURABLE.names.map((name) => `durable.${name}`),
    ...MARKER.names.map((name) => `marker.${name}`),
    ...FAILOVER.names.map((name) => `failover.${name}`),
    ...JOURNAL.names.map((name) => `failover.journal.${name}`),
  ].map((option) => [variableOf(option), option]),
)

const NAMES: readonly string[] = [...OPTIONS.keys(), LOG]

/** Kubernetes sets these for each Service whose name starts with `switchmaster`. */
const SERVICE_LINK = /_(SERVICE_(HOST|PORT(_\w+)?)|PORT(_\d+_(TCP|UDP|SCTP)(_\w+)?)?)$/

/** The harness and this repository's tests pass these on to the programs that they start. */
const OF_THE_HARNESS = /^SWITCHMASTER_(SOURCE_ADDRESS|KIND|HELMS|SERVERS)$/

const refuseUnknown = (name: string): void => {
  if (!/^SWITCHMASTER_/i.test(name) || NAMES.includes(name)) return
  if (SERVICE_LINK.test(name) || OF_THE_HARNESS.test(name)) return
  const meant = suggest(name, NAMES) ?? NAMES.find((known) => known.startsWith(`${name}_`))
  const hint = meant ? `did you mean ${meant}?` : `valid variables are ${NAMES.join(', ')}.`
  throw configError(`Unknown environment variable ${name}: ${hint}`)
}

const parseValue = (option: string, text: string): unknown => {
  if (option === 'marker.prefix') return text
  if (/^(true|false)$/i.test(text)) return text.toLowerCase() === 'true'
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : text
}

/** Sets an option such as `failover.journal.maxBytes`. A limit replaces `journal: true`, which it implies. */
const assign = (options: Members, [name = '', ...rest]: readonly string[], value: unknown, variable: string): void => {
  if (rest.length === 0) {
    options[name] = value
    return
  }
  if (options[name] === undefined || options[name] === true) options[name] = {}
  if (typeof options[name] !== 'object')
    throw configError(`${variable} has no effect with ${name} set to ${show(options[name])}.`)
  assign(options[name] as Members, rest, value, variable)
}

/** Applies the client's own checks now, so that a bad value does not wait for the first client. */
const check = (options: Members, variables: readonly string[]): void => {
  try {
    resolve([{ sentinels: [{ host: 'localhost' }], ...withResendDefault(options) }], {}, readTextFile)
  } catch (error) {
    const { message } = error as Error
    const words: readonly string[] = message.match(/\w+(\.\w+)*/g) ?? []
    const named = variables.filter((variable) => words.includes(OPTIONS.get(variable) as string))
    throw configError(`Invalid ${(named.length > 0 ? named : variables).join(' or ')}: ${message}`)
  }
}

/** Throws `CONFIG_INVALID` for an unknown name or a bad value. An empty variable counts as unset. */
export const readVariables = (env: Environment): Settings => {
  for (const name of Object.keys(env)) refuseUnknown(name)
  const textOf = (name: string): string => unquote(env[name] ?? '')
  const given = [...OPTIONS].filter(([variable]) => textOf(variable) !== '')
  const options: Members = {}
  for (const [variable, option] of given)
    assign(options, option.split('.'), parseValue(option, textOf(variable)), variable)
  check(
    options,
    given.map(([variable]) => variable),
  )
  const log = LOG_LEVELS.find((level) => level === (textOf(LOG) || 'info'))
  if (log === undefined) throw configError(`Expected ${LOG} to be 'info', 'warn' or 'off', got ${show(textOf(LOG))}.`)
  return { options, log }
}
