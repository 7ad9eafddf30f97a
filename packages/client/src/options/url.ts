import { configError } from '../base/errors.js'
import { parseAddressList } from './address.js'
import { fromText } from './group.js'
import { ALIASES, CHECKED_NAMES, KIND_OF_OPTION, optionNamed } from './known-options.js'
import type { Values } from './layers.js'
import type { Seed } from './resolved.js'
import { show } from './show.js'
import { unquote } from './text.js'
import { suggest } from './typos.js'

/** A URL of any kind, as options. */
interface ParsedUrl {
  /** Includes `sentinels` if the URL names sentinels. */
  readonly values: Values
  /** The scheme or a parameter asks for TLS: with sentinels, on both sides. `false` if a parameter turns it off. */
  readonly tls: boolean | undefined
}

/** Splits a text at the first `mark`. The second part is `undefined` if there is none. */
const splitAt = (text: string, mark: string): readonly [string, string | undefined] => {
  const index = text.indexOf(mark)
  return index < 0 ? [text, undefined] : [text.slice(0, index), text.slice(index + mark.length)]
}

const percentDecode = (text: string, what: string, from: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    throw configError(`The ${what} in ${from} has invalid percent-encoding: write a literal % as %25.`)
  }
}

const strayHash = (from: string): Error => configError(`A # in the URL in ${from} must be percent-encoded, as %23.`)

/** Whether a URL asks for TLS, by its scheme or by the value of `ssl=` or `tls=`. */
const asksForTls = (byScheme: boolean, parameter: unknown, from: string): boolean | undefined => {
  if (byScheme && parameter === false) {
    throw configError(`The scheme of the URL in ${from} turns TLS on and a parameter turns it off: remove one of them.`)
  }
  return byScheme || (parameter === undefined ? undefined : Boolean(parameter))
}

// The query, which all kinds of URL share.

/** One `name=value` of a URL's query. */
interface Parameter {
  /** The name in lower case, without `_` and `-`. */
  readonly key: string
  readonly name: string
  /** Still percent-encoded; `undefined` where there is no `=`. */
  readonly encoded: string | undefined
}

/** The options that a query sets. `tls` stands for both `tls=` and `ssl=`. */
interface Query {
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
  return option !== undefined && optionNamed(option).kind === 'number' && /[-_]/.test(name) ? undefined : option
}

/** Whether the value may be a password, also under a misspelt name. */
const isSecret = ({ key }: Parameter): boolean => /pas+w|pass$|auth$/.test(key)

// URLSearchParams leaves a stray % as it is, where decodeURIComponent throws.
const decodeParameter = (encoded: string): string => new URLSearchParams(`v=${encoded}`).get('v') ?? ''

const splitQuery = (query: string): Parameter[] =>
  query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [first = '', ...rest] = pair.split('=')
      const name = decodeParameter(first).trim()
      return { key: keyOf(name), name, encoded: rest.length === 0 ? undefined : rest.join('=') }
    })

const convert = (option: string, { name, encoded = '' }: Parameter, from: string): unknown => {
  // Generated passwords are often base64, so a + in credentials is a plus and not a space.
  const text = decodeParameter(/(password|username)$/i.test(option) ? encoded.replaceAll('+', '%2B') : encoded)
  const fail = (expected: string): never => {
    throw configError(`Expected ${name} to be ${expected}, got ${show(text)} from the query of the URL in ${from}.`)
  }
  const kind = option === 'tls' ? 'boolean' : optionNamed(option).kind
  if (option === 'sentinelTLS') return fail('omitted (use the rediss+sentinel:// scheme)')
  if (kind === 'other') {
    throw configError(`The option ${option} cannot be set in a URL (${from}): pass it in the options instead.`)
  }
  // A name without a value, as in `?ssl`, turns its option on.
  const word = kind === 'string' ? text : unquote(text) || (kind === 'boolean' ? 'true' : '')
  const value = fromText(name, optionNamed(option), word)
  if (kind === 'number' && typeof value === 'string') {
    return fail(/time/i.test(option) ? 'a number of milliseconds, such as 5000' : 'a number')
  }
  if (kind !== 'boolean' || optionNamed(option).allows(value)) return value
  // ioredis takes any other text in `tls=` for the name of a TLS profile, and turns TLS on.
  return name === 'tls' ? word : fail(option === 'durable' ? "'preferred', 'true' or 'false'" : "'true' or 'false'")
}

const hintFor = ({ key }: Parameter, from: string): string => {
  const meant = ALIASES.get(key) ?? suggest(key, OPTION_NAMES)
  if (meant) return `did you mean '${meant}'${/time/i.test(meant) ? ', in milliseconds' : ''}?`
  return /^(ssl|tls)|verify/.test(key)
    ? `TLS is turned on by ssl=true, and configured by ${from.includes('new Redis') ? 'the tls option' : 'REDIS_TLS_CA'}.`
    : 'parameters have the names of options, such as connectTimeout.'
}

/** The name is not quoted where it may be the rest of a password with an unencoded `&` or `?`. */
const unknownParameter = (parameter: Parameter, all: readonly Parameter[], from: string): Error => {
  const index = all.indexOf(parameter)
  const followsSecret = all.slice(0, index).some(isSecret)
  const precedesHost = all.slice(index).some(({ name, encoded = '' }) => `${name}${encoded}`.includes('@'))
  const isBareWord = parameter.encoded === undefined && !suggest(parameter.key, OPTION_NAMES)
  return configError(
    followsSecret || precedesHost || isBareWord
      ? `Unknown parameter at position ${index + 1} in the query of the URL in ${from}. ` +
          'If it is part of a password, write & as %26, ? as %3F and @ as %40.'
      : `Unknown parameter ${show(parameter.name)} in the URL in ${from}: ${hintFor(parameter, from)}`,
  )
}

/** Joins the parts of one URL. A setting may be repeated, but not with different values: one would be ignored. */
const combine = (parts: readonly Values[], from: string): Values => {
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
const isEmptyBoolean = (parameter: Parameter): boolean =>
  parameter.encoded !== undefined &&
  unquote(decodeParameter(parameter.encoded)) === '' &&
  (optionOf(parameter) === 'tls' || optionNamed(optionOf(parameter) ?? '').kind === 'boolean')

/** Converts the parameters of any kind of URL to options, and refuses those that are unknown. */
const parseQuery = (parameters: readonly Parameter[], from: string): Query => {
  const options = parameters
    .filter((parameter) => parameter.key !== 'addr' && !isEmptyBoolean(parameter))
    .map((parameter) => {
      const option = optionOf(parameter)
      if (option === undefined) throw unknownParameter(parameter, parameters, from)
      if (holdsParameter(parameter.encoded ?? '')) {
        throw configError(
          `The value of ${option} in the URL in ${from} contains another parameter: join parameters with &. ` +
            'If it is part of the value, write = as %3D.',
        )
      }
      return { [option]: convert(option, parameter, from) }
    })
  const addresses = parameters.filter(({ key }) => key === 'addr').map(({ encoded = '' }) => decodeParameter(encoded))
  return { values: combine(options, from), addresses }
}

// The address of one data node.

// As in ioredis: '6380' is a port, '6380abc' a host.
const isPort = (text: string): boolean => text !== '' && Number.isInteger(Number(text))

const malformed = (from: string): Error =>
  configError(`Malformed URL in ${from}: expected redis://user:password@host:port/db, percent-encoded.`)

const severalHosts = (from: string): Error =>
  configError(`The URL in ${from} has several hosts: for sentinels, use redis+sentinel://host,host/master-name.`)

// In ioredis `?tls=` and `?db=` leave the option unset, which templates with an empty variable rely on.
const isUnset = ({ name, encoded }: Parameter): boolean =>
  encoded === '' &&
  Object.hasOwn(KIND_OF_OPTION, name) &&
  (optionNamed(name).kind !== 'string' || CHECKED_NAMES.includes(name))

// ioredis ignores a fragment, such as a comment from an env file. One with these characters may hold settings.
const FRAGMENT = /\s*#[^@=]*$/

const parsePlainQuery = (query: string, from: string): Values => {
  if (query.includes('#')) throw strayHash(from)
  const parameters = splitQuery(query).filter((parameter) => !isUnset(parameter))
  const { values, addresses } = parseQuery(parameters, from)
  if (addresses.length > 0) throw severalHosts(from)
  return values
}

const toUrl = (text: string, from: string): URL => {
  const complete = /^rediss?:\/\//i.test(text) ? text : text.startsWith('//') ? `redis:${text}` : `redis://${text}`
  try {
    return new URL(complete)
  } catch {
    // Without the cause: Node's error carries the whole URL, its password included.
    throw /:\d+[,;][^@]*$/.test(text) ? severalHosts(from) : malformed(from)
  }
}

const parsePlainAddress = (text: string, from: string): Values => {
  if (text.includes('#')) throw strayHash(from)
  // With a mistyped `://`, the scheme would be taken for a host and the host for the path of a socket.
  if (/^rediss?(:\/(?!\/)|\/\/|:\\)/i.test(text)) throw malformed(from)
  const { username, password, hostname, port, pathname } = toUrl(text, from)
  if (/[,;]/.test(hostname)) throw severalHosts(from)
  if (pathname.includes('@') || /["'`${}=]/.test(hostname)) throw malformed(from)
  const values: Values = {}
  if (username || password) {
    values.username = percentDecode(username, 'user name', from)
    values.password = percentDecode(password, 'password', from)
  }
  if (pathname.length > 1 && /^(rediss?:)?\/\//i.test(text)) {
    const [, db] = /^\/(\d+)\/?$/.exec(pathname) ?? []
    if (db === undefined) throw configError(`Expected a database number after the host of the URL in ${from}.`)
    values.db = db
  } else if (pathname.length > 1) values.path = pathname
  if (hostname) values.host = hostname.replace(/^\[|\]$/g, '')
  if (port) values.port = port
  return values
}

/** Reads what ioredis accepts as a string: a URL, a host, a port or the path of a Unix socket. */
const parsePlainUrl = (text: string, from: string): ParsedUrl => {
  if (isPort(text)) return { values: { port: text }, tls: undefined }
  const [address, query = ''] = splitAt(text, '?')
  const isSocket = address.startsWith('/') && !address.startsWith('//')
  const { tls, ...values } = combine(
    [
      isSocket
        ? { path: address }
        : parsePlainAddress(text.includes('?') ? address : address.replace(FRAGMENT, ''), from),
      parsePlainQuery(query, from),
    ],
    from,
  )
  return {
    values: typeof tls === 'string' ? { ...values, tls } : values,
    tls: asksForTls(/^rediss:\/\//i.test(text), tls, from),
  }
}

// URLs that name sentinels.

/** Whose conventions a URL follows. They differ in what the user information, the path and the fragment mean. */
type Dialect = 'switchmaster' | 'lettuce' | 'celery' | 'go-redis'

/** What the scheme of a URL that names sentinels implies. */
interface SentinelScheme {
  readonly dialect: Dialect
  readonly tls: boolean
}

const SHAPE = /^(?:(?<userinfo>.*)@)?(?<hosts>[^@]*)$/s
const ADDRESSES = /^(\[[^\]]*\]|[^:,;]*)(:\d+)?([,;](\[[^\]]*\]|[^:,;]*)(:\d+)?)*$/
const FORM = 'redis+sentinel://user:password@host:port,host:port/master-name/db'

/** The sentinels decide these, so a parameter would be ignored. */
const NOT_WITH_SENTINELS: readonly string[] = ['host', 'port', 'path', 'service']

// `user@` leaves the password to be named elsewhere; `:secret@` and `user:secret@` set both.
const parseUserinfo = (userinfo: string, dialect: Dialect, from: string): Values => {
  const [first, second] = splitAt(userinfo, ':')
  const [user, secret = ''] = dialect === 'lettuce' && second === undefined ? ['', first] : [first, second]
  const username = percentDecode(user, 'user name', from)
  const password = percentDecode(secret, 'password', from)
  const [userOption, passwordOption] =
    dialect === 'go-redis' ? (['sentinelUsername', 'sentinelPassword'] as const) : (['username', 'password'] as const)
  if (password !== '') return { [userOption]: username, [passwordOption]: password }
  return username === '' ? {} : { [userOption]: username }
}

const parsePath = (path: string, isNumberDatabase: boolean, from: string): Values => {
  if (path === '') return {}
  if (isNumberDatabase && /^\d+\/?$/.test(path)) return { db: Number.parseInt(path, 10) }
  const [name = '', db = '', ...more] = path.split('/')
  if (name === '') throw configError(`Expected the name of the master after the sentinels in ${from}, as in ${FORM}.`)
  // In `/main&ssl=true` the parameter would become part of the name, and TLS would be dropped.
  if (/[&;,]\s*[\w-]+=|["'`]|\$[({]/.test(name)) {
    throw configError(
      `The name of the master in ${from} contains a parameter, a quote or an unexpanded variable. ` +
        'Put parameters after a ?, and percent-encode characters that are part of the name.',
    )
  }
  if (more.join('/') !== '' || !/^\d*$/.test(db)) {
    throw configError(`Expected a number for the database and nothing after it in ${from}, as in ${FORM}.`)
  }
  return { name: percentDecode(name, 'name of the master', from), ...(db === '' ? {} : { db: Number(db) }) }
}

/**
 * Reads what follows the `://` of a URL that names sentinels. No message quotes more of it than the addresses, and
 * those only where they cannot be a piece of an unencoded password.
 */
const parseSentinelUrl = (rest: string, { dialect, tls: byScheme }: SentinelScheme, from: string): ParsedUrl => {
  const [beforeFragment, fragment] = splitAt(rest, '#')
  const [beforeQuery, query = ''] = splitAt(beforeFragment, '?')
  const [authority, path = ''] = splitAt(beforeQuery.replace(/[;,\s]+$/, ''), '/')
  const parameters = splitQuery(query)
  // Lettuce takes the fragment for the name of the master. After a password it may be the rest of that.
  if (
    fragment !== undefined &&
    (dialect !== 'lettuce' || /[@?#&]/.test(fragment) || parameters.slice(-1).some(isSecret))
  ) {
    throw strayHash(from)
  }
  if (path.includes('@')) {
    throw configError(`A / or @ in the user name or password of the URL in ${from} must be percent-encoded: %2F, %40.`)
  }
  const { userinfo = '', hosts = '' } = SHAPE.exec(authority)?.groups ?? {}
  if (!authority.includes('@') && query.includes('@') && !ADDRESSES.test(hosts)) {
    throw configError(`Malformed URL in ${from}: expected ${FORM}; in a password, ? is written %3F and @ is %40.`)
  }
  const { values: fromQuery, addresses } = parseQuery(parameters, from)
  const stray = NOT_WITH_SENTINELS.find((name) => name in fromQuery)
  if (stray) throw configError(`The parameter ${stray} has no effect in a sentinel URL (${from}): expected ${FORM}.`)
  const { tls, ...values } = combine(
    [
      fromQuery,
      parseUserinfo(userinfo, dialect, from),
      parsePath(path, dialect !== 'switchmaster' || 'name' in fromQuery, from),
      fragment ? { name: percentDecode(fragment, 'name of the master', from) } : {},
    ],
    from,
  )
  if (typeof tls === 'string') throw configError(`Expected tls to be 'true' or 'false' in the URL in ${from}.`)
  const lists = [percentDecode(hosts, 'list of sentinels', from), ...addresses]
  const sentinels = lists.flatMap((list) => parseAddressList(list, from))
  return { values: { ...values, sentinels }, tls: asksForTls(byScheme, tls, from) }
}

/** Joins Celery's `sentinel://a;sentinel://b`: one URL for each sentinel, with the same settings. */
const joinSentinelUrls = (urls: readonly ParsedUrl[], from: string): ParsedUrl => {
  const settings = urls.map(({ values: { sentinels: _, ...others }, tls }) => ({ ...others, tls: tls === true }))
  const { tls, ...values } = combine(settings, from)
  const sentinels = urls.flatMap((url) => url.values.sentinels as Seed[])
  return { values: { ...values, sentinels }, tls: tls === true || undefined }
}

// The scheme decides which of the two parsers applies.

const SENTINEL_SCHEMES: ReadonlyMap<string, SentinelScheme> = new Map([
  ['redis+sentinel', { dialect: 'switchmaster', tls: false }],
  ['rediss+sentinel', { dialect: 'switchmaster', tls: true }],
  ['redis-sentinel', { dialect: 'lettuce', tls: false }],
  ['rediss-sentinel', { dialect: 'lettuce', tls: true }],
  ['sentinel', { dialect: 'celery', tls: false }],
  ['sentinels', { dialect: 'celery', tls: true }],
])

const SCHEME = /^([a-z][a-z0-9+.-]*):\/\//i
const BEFORE_NEXT_URL = /[;,\s](?=(?:rediss?|rediss?[+-]sentinel|sentinels?):\/\/)/i

/** A `redis://` URL names sentinels if a parameter names their master. */
const schemeByQuery = (scheme: string, url: string): SentinelScheme | undefined => {
  const keys = splitQuery(splitAt(url, '?')[1] ?? '').map(({ key }) => key)
  const tls = scheme === 'rediss'
  if (keys.includes('mastername')) return { dialect: 'go-redis', tls }
  return keys.includes('sentinelmasterid') ? { dialect: 'lettuce', tls } : undefined
}

const parseOne = (url: string, from: string): ParsedUrl => {
  const [prefix = '', typed = 'redis'] = SCHEME.exec(url) ?? []
  const scheme = typed.toLowerCase()
  if (!SENTINEL_SCHEMES.has(scheme) && scheme !== 'redis' && scheme !== 'rediss') {
    throw configError(
      `Unknown URL scheme '${typed}://' in ${from}: expected redis://, rediss://, redis+sentinel:// or rediss+sentinel://.`,
    )
  }
  // A stray quote or `REDIS_URL=` before the scheme would make it part of a host or user name.
  if (prefix === '' && /^[^?]*:\/\//.test(url))
    throw configError(`Expected nothing before the scheme of the URL in ${from}.`)
  const sentinel = SENTINEL_SCHEMES.get(scheme) ?? schemeByQuery(scheme, url)
  return sentinel ? parseSentinelUrl(url.slice(prefix.length), sentinel, from) : parsePlainUrl(url, from)
}

/** The one parser for a string passed to `new Redis()`, for `REDIS_URL` and for `--url`. `from` names it in errors. */
export const parseUrl = (text: string, from: string): ParsedUrl => {
  const urls = unquote(text)
    .split(BEFORE_NEXT_URL)
    .map((url, index, all) => parseOne(index < all.length - 1 ? url.trimEnd().replace(/[;,]$/, '') : url, from))
  const [first] = urls
  if (first && urls.length === 1) return first
  if (urls.every(({ values }) => values.sentinels)) return joinSentinelUrls(urls, from)
  throw configError(
    `Expected one URL in ${from}, got several: for sentinels, write redis+sentinel://host,host/master-name.`,
  )
}
