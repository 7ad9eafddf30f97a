import { configError } from '../base/errors.js'
import { ALIASES, KIND_OF_OPTION } from './known-options.js'
import type { Values } from './layers.js'
import { show } from './show.js'
import { suggest } from './typos.js'

/** One `name=value` of a URL's query. */
export interface Parameter {
  /** The name in lower case, without `_` and `-`. */
  readonly key: string
  readonly name: string
  /** Still percent-encoded; `undefined` where there is no `=`. */
  readonly encoded: string | undefined
}

/** The options that a query sets. `tls` stands for both `tls=` and `ssl=`. */
export interface Query {
  readonly values: Values
  /** The values of go-redis' `addr=`: further sentinels. */
  readonly addresses: readonly string[]
}

const keyOf = (name: string): string => name.toLowerCase().replace(/[-_]/g, '')

/** The names that Lettuce, go-redis and redis-py use in URLs, by their keys. */
const FOREIGN: ReadonlyMap<string, string> = new Map([
  ['ssl', 'tls'],
  ['sentinelmasterid', 'name'],
  ['mastername', 'name'],
  ['database', 'db'],
  ['clientname', 'connectionName'],
])

const OPTION_NAMES: readonly string[] = Object.keys(KIND_OF_OPTION)

const optionOf = ({ key, name }: Parameter): string | undefined => {
  const option = FOREIGN.get(key) ?? OPTION_NAMES.find((known) => known.toLowerCase() === key)
  // redis-py's `socket_timeout` is in seconds and `socketTimeout` in milliseconds: they are not the same option.
  return option !== undefined && KIND_OF_OPTION[option] === 'number' && /[-_]/.test(name) ? undefined : option
}

/** Whether the value may be a password, also under a misspelt name. */
export const isSecret = ({ key }: Parameter): boolean => /pas+w|pass$|auth$/.test(key)

// URLSearchParams leaves a stray % as it is, where decodeURIComponent throws.
const decode = (encoded: string): string => new URLSearchParams(`v=${encoded}`).get('v') ?? ''

export const splitQuery = (query: string): Parameter[] =>
  query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [first = '', ...rest] = pair.split('=')
      const name = decode(first).trim()
      return { key: keyOf(name), name, encoded: rest.length === 0 ? undefined : rest.join('=') }
    })

const NUMBER = /^-?\d+(\.\d+)?(e\d+)?$/

const booleanOf = (text: string): boolean | undefined => {
  if (/^(true|1|yes|on|)$/i.test(text)) return true
  return /^(false|0|no|off)$/i.test(text) ? false : undefined
}

const convert = (option: string, { name, encoded = '' }: Parameter, from: string): unknown => {
  // Generated passwords are often base64, so a + in credentials is a plus and not a space.
  const text = decode(/(password|username)$/i.test(option) ? encoded.replaceAll('+', '%2B') : encoded)
  const word = text.trim()
  const fail = (expected: string): never => {
    throw configError(`Expected ${name} to be ${expected}, got ${show(text)} from the query of the URL in ${from}.`)
  }
  // ioredis takes any other text in `tls=` for the name of a TLS profile, and turns TLS on.
  if (name === 'tls') return booleanOf(word) ?? word
  switch (option === 'tls' ? 'boolean' : KIND_OF_OPTION[option]) {
    case 'number':
      if (option === 'maxRetriesPerRequest' && word.toLowerCase() === 'null') return null
      if (option === 'family' && /^ipv[46]$/i.test(word)) return Number(word.at(-1))
      return NUMBER.test(word) ? Number(word) : fail(/time/i.test(option) ? 'a number of milliseconds' : 'a number')
    case 'boolean':
      return booleanOf(word) ?? fail("'true' or 'false'")
    case 'other':
      if (option === 'sentinelTLS') return fail('omitted (use the rediss+sentinel:// scheme)')
      throw configError(`The option ${option} cannot be set in a URL (${from}): pass it in the options instead.`)
    default:
      return text
  }
}

const hintFor = ({ key }: Parameter): string => {
  const meant = ALIASES.get(key) ?? suggest(key, OPTION_NAMES)
  if (meant) return `did you mean '${meant}'${/time/i.test(meant) ? ', in milliseconds' : ''}?`
  return /^(ssl|tls)|verify/.test(key)
    ? 'TLS is turned on by ssl=true, and configured by the tls option or REDIS_TLS_CA.'
    : 'parameters have the names of options, such as connectTimeout.'
}

/** The name is not quoted where it may be the rest of a password with an unencoded `&` or `?`. */
const unknown = (parameter: Parameter, all: readonly Parameter[], from: string): Error => {
  const index = all.indexOf(parameter)
  const followsSecret = all.slice(0, index).some(isSecret)
  const precedesHost = all.slice(index).some(({ name, encoded = '' }) => `${name}${encoded}`.includes('@'))
  return configError(
    followsSecret || precedesHost
      ? `Unknown parameter at position ${index + 1} in the query of the URL in ${from}. ` +
          'If it is part of a password, write & as %26, ? as %3F and @ as %40.'
      : `Unknown parameter ${show(parameter.name)} in the URL in ${from}: ${hintFor(parameter)}`,
  )
}

/** Joins the parts of one URL. A setting may be repeated, but not with different values: one would be ignored. */
export const combine = (parts: readonly Values[], from: string): Values => {
  const values: Values = {}
  for (const [name, value] of parts.flatMap((part) => Object.entries(part))) {
    const earlier = values[name]
    if (earlier === undefined || earlier === '') values[name] = value
    else if (value !== '' && String(earlier) !== String(value)) {
      const setting = name === 'name' ? 'the name of the master' : name
      throw configError(`The URL in ${from} sets ${setting} twice, to different values: remove one of them.`)
    }
  }
  return values
}

/** Whether a value goes on with a known parameter after a wrong separator, as in `main;ssl=true`. */
const holdsParameter = (encoded: string): boolean =>
  [...encoded.matchAll(/[;,?]\s*([\w-]+)=/g)].some(
    ([, name = '']) => optionOf({ key: keyOf(name), name, encoded: undefined }) !== undefined,
  )

// A template such as `?ssl=$SSL` leaves this behind where its variable is unset.
const isEmptyTls = (parameter: Parameter): boolean => parameter.encoded === '' && optionOf(parameter) === 'tls'

/** Converts the parameters of any kind of URL to options, and refuses those that are unknown. */
export const parseQuery = (parameters: readonly Parameter[], from: string): Query => {
  const options = parameters
    .filter((parameter) => parameter.key !== 'addr' && !isEmptyTls(parameter))
    .map((parameter) => {
      const option = optionOf(parameter)
      if (option === undefined) throw unknown(parameter, parameters, from)
      if (holdsParameter(parameter.encoded ?? '')) {
        throw configError(
          `The value of ${option} in the URL in ${from} contains another parameter: join parameters with &. ` +
            'If it is part of the value, write = as %3D.',
        )
      }
      return { [option]: convert(option, parameter, from) }
    })
  const addresses = parameters.filter(({ key }) => key === 'addr').map(({ encoded = '' }) => decode(encoded))
  return { values: combine(options, from), addresses }
}
