import { configError } from '../base/errors.js'
import { parseAddressList } from './address.js'
import type { Values } from './layers.js'
import { combine, isSecret, parseQuery, splitQuery } from './query.js'
import type { Seed } from './resolved.js'
import { asksForTls, type ParsedUrl, percentDecode, splitAt, strayHash } from './url-parts.js'

/** Whose conventions a URL follows. They differ in what the user information, the path and the fragment mean. */
export type Dialect = 'switchmaster' | 'lettuce' | 'celery' | 'go-redis'

/** What the scheme of a URL that names sentinels implies. */
export interface SentinelScheme {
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
export const parseSentinelUrl = (rest: string, { dialect, tls: byScheme }: SentinelScheme, from: string): ParsedUrl => {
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
export const joinSentinelUrls = (urls: readonly ParsedUrl[], from: string): ParsedUrl => {
  const settings = urls.map(({ values: { sentinels: _, ...others }, tls }) => ({ ...others, tls }))
  const { tls, ...values } = combine(settings, from)
  const sentinels = urls.flatMap((url) => url.values.sentinels as Seed[])
  return { values: { ...values, sentinels }, tls: tls === true }
}
