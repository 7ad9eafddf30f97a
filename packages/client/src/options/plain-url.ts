import { configError } from '../base/errors.js'
import { CHECKED_NAMES, KIND_OF_OPTION } from './known-options.js'
import type { Values } from './layers.js'
import { combine, type Parameter, parseQuery, splitQuery } from './query.js'
import { asksForTls, type ParsedUrl, percentDecode, splitAt, strayHash } from './url-parts.js'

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
  (KIND_OF_OPTION[name] !== 'string' || CHECKED_NAMES.includes(name))

// ioredis ignores a fragment, such as a comment from an env file. One with these characters may hold settings.
const FRAGMENT = /\s*#[^@=]*$/

const fromQuery = (query: string, from: string): Values => {
  if (query.includes('#')) throw strayHash(from)
  const parameters = splitQuery(query).filter((parameter) => !isUnset(parameter))
  const { values, addresses } = parseQuery(parameters, from)
  if (addresses.length > 0) throw severalHosts(from)
  return values
}

const parse = (text: string, from: string): URL => {
  const complete = /^rediss?:\/\//i.test(text) ? text : text.startsWith('//') ? `redis:${text}` : `redis://${text}`
  try {
    return new URL(complete)
  } catch {
    // Without the cause: Node's error carries the whole URL, its password included.
    throw /:\d+[,;][^@]*$/.test(text) ? severalHosts(from) : malformed(from)
  }
}

const fromAddress = (text: string, from: string): Values => {
  if (text.includes('#')) throw strayHash(from)
  // With a mistyped `://`, the scheme would be taken for a host and the host for the path of a socket.
  if (/^rediss?(:\/(?!\/)|\/\/|:\\)/i.test(text)) throw malformed(from)
  const { username, password, hostname, port, pathname } = parse(text, from)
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
export const parsePlainUrl = (text: string, from: string): ParsedUrl => {
  if (isPort(text)) return { values: { port: text }, tls: false }
  const [address, query = ''] = splitAt(text, '?')
  const isSocket = address.startsWith('/') && !address.startsWith('//')
  const { tls, ...values } = combine(
    [
      isSocket ? { path: address } : fromAddress(text.includes('?') ? address : address.replace(FRAGMENT, ''), from),
      fromQuery(query, from),
    ],
    from,
  )
  return {
    values: typeof tls === 'string' ? { ...values, tls } : values,
    tls: asksForTls(/^rediss:\/\//i.test(text), tls, from),
  }
}
