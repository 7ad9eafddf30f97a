import { isIP, isIPv6 } from 'node:net'
import { formatAddress } from '../base/address.js'
import { configError } from '../base/errors.js'
import { parseList } from './list.js'
import type { Seed } from './resolved.js'
import { show } from './show.js'
import { unquote } from './text.js'

/** The port that sentinels listen on, where nothing else is said. */
export const SENTINEL_PORT = 26379

/** Checks a port, given as number or as text. `what` names it in the error: "`port` in options". */
export const parsePort = (value: unknown, what: string, example: number = SENTINEL_PORT): number => {
  const port = typeof value === 'string' && /^\d{1,5}$/.test(value) ? Number(value) : value
  if (typeof port === 'number' && Number.isInteger(port) && port >= 1 && port <= 65535) return port
  throw configError(`Expected ${what} to be a whole number from 1 to 65535, such as ${example}, got ${show(value)}.`)
}

const ADDRESS = /^(?:\[(?<ipv6>[^\]]*)\]|(?<name>[^:[\]]*))(?::(?<port>.*))?$/
const withoutZone = (ip: string): string => ip.replace(/%.*$/, '')

// Digits alone are a port that has lost its host, as in `s1 26379`, and punctuation alone is a stray separator.
const NAME = /^(?!\d+$|[._-]+$)[\p{L}\p{M}\p{N}._-]+$/u

/** Whether a text can be the name or the address of a host: a URL, which may hold a password, cannot. */
export const isHost = (text: string): boolean => NAME.test(text) || isIPv6(withoutZone(text))

const notAnAddress = (text: string, from: string): Error =>
  configError(`Expected host:port or [IPv6]:port in ${from}, got ${show(text)}.`)

/** `host`, `host:port`, `[ipv6]` or `[ipv6]:port`. `from` names the place in errors. */
export const parseAddress = (text: string, from: string, defaultPort: number = SENTINEL_PORT): Seed => {
  const { ipv6, name = '', port } = ADDRESS.exec(text)?.groups ?? {}
  const isValid = ipv6 === undefined ? NAME.test(name) : isIPv6(withoutZone(ipv6))
  if (!isValid || /[@/]/.test(port ?? '')) throw notAnAddress(text, from)
  const host = ipv6 ?? name
  // In `user:password`, which lacks its host, the password stands where the port belongs.
  if (/\D/.test(port ?? ''))
    throw configError(
      `Expected the port of '${host}' in ${from} to be a whole number from 1 to 65535, such as ${defaultPort}.`,
    )
  return { host, port: port === undefined ? defaultPort : parsePort(port, `the port of '${host}' in ${from}`) }
}

/** An entry of a JSON list is `"host:port"`, `{ "host", "port" }` or, as in redis-py, `["host", port]`. */
const fromJson = (entry: unknown, index: number, from: string): Seed => {
  if (typeof entry === 'string') return parseAddress(entry.trim(), from)
  const fields: unknown = Array.isArray(entry) && entry.length === 2 ? { host: entry[0], port: entry[1] } : entry
  const where: Where = (part) => `sentinels[${index}]${part} (from ${from})`
  const seed = checkSeed(fields, where)
  const stray = Object.keys(fields as object).find((name) => !SEED_FIELDS.includes(name))
  if (stray === undefined) return seed
  throw configError(`Unknown field ${show(stray)} in ${where('')}: expected ${SEED_FIELDS.join(', ')}.`)
}

/** A list of addresses, in any form that {@link parseList} reads. No address at all is an error. */
export const parseAddressList = (text: string, from: string): Seed[] => {
  // Splitting a URL would show the pieces of its password.
  if (/[@=]/.test(text)) throw notAnAddress(unquote(text), from)
  const seeds = parseList(
    text,
    (item) => parseAddress(item, from),
    (entry, index) => fromJson(entry, index, from),
  )
  if (seeds.length > 0) return seeds
  throw configError(`Expected at least one sentinel, as host:port, in ${from}, got none.`)
}

const SEED_FIELDS: readonly string[] = ['host', 'port', 'family', 'servername']

const DEFAULT_HOST = '127.0.0.1'

/** Names a part of the list in errors: `sentinels[1].port (from options)`. */
type Where = (part: string) => string

const checkHost = (entry: Readonly<Record<string, unknown>>, where: Where): string => {
  const { host } = entry
  if (typeof host === 'string' && isHost(host)) return host
  if (host !== undefined)
    throw configError(`Expected ${where('.host')} to be a host name or an IP address, got ${show(host)}.`)
  // Without this, a sentinel under another name (`hostname`, `ip`, `url`) would be taken for one on this machine.
  const stray = Object.keys(entry).find((name) => !SEED_FIELDS.includes(name))
  if (stray !== undefined) throw configError(`Expected ${where('')} to have a host, got one with '${stray}' instead.`)
  return DEFAULT_HOST
}

const checkFamily = (family: unknown, where: Where): number => {
  if (family === 0 || family === 4 || family === 6) return family
  throw configError(`Expected ${where('.family')} to be 0, 4 or 6, got ${show(family)}.`)
}

const checkServername = (servername: unknown, where: Where): string => {
  if (typeof servername === 'string' && servername !== '' && isIP(servername) === 0) return servername
  throw configError(`Expected ${where('.servername')} to be the name in a certificate, got ${show(servername)}.`)
}

const checkSeed = (entry: unknown, where: Where): Seed => {
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry)) {
    throw configError(`Expected ${where('')} to be an object like { host: 's1', port: 26379 }, got ${show(entry)}.`)
  }
  const fields = entry as Readonly<Record<string, unknown>>
  const { port, family, servername } = fields
  if (fields.tls)
    throw configError(`${where('.tls')} would not turn TLS on. Set the option sentinelTLS, or REDIS_TLS_CA_FILE.`)
  return {
    host: checkHost(fields, where),
    port: port === undefined || port === null ? SENTINEL_PORT : parsePort(port, where('.port')),
    ...(family === undefined || family === null ? {} : { family: checkFamily(family, where) }),
    ...(servername === undefined || servername === null ? {} : { servername: checkServername(servername, where) }),
  }
}

/** Checks the `sentinels` option. A host or port that is left out has ioredis' default: 127.0.0.1 and 26379. */
export const checkSeeds = (given: unknown, source: string): Seed[] => {
  if (!Array.isArray(given)) {
    throw configError(`Expected sentinels (from ${source}) to be an array of { host, port }, got ${show(given)}.`)
  }
  if (given.length === 0) {
    throw configError(`Expected at least one sentinel in sentinels (from ${source}), got an empty array.`)
  }
  // Not map(), which would skip the holes of a sparse array.
  return Array.from(given, (entry, index) => checkSeed(entry, (part) => `sentinels[${index}]${part} (from ${source})`))
}

const PLACE = /^[^=]*:\d+$/

/**
 * `announced=reachable,...`, each `host:port`: what `REDIS_NAT_MAP` says, as ioredis' `natMap`. `from` names the place in
 * errors.
 */
export const parseNatMap = (text: string, from: string): Record<string, Seed> => {
  const read = (pair: unknown): [string, Seed] => {
    const [announced = '', reachable = '', ...others] = typeof pair === 'string' ? pair.split('=') : []
    if (others.length > 0 || !PLACE.test(announced) || !PLACE.test(reachable))
      throw configError(
        `Expected announced=reachable in ${from}, like 10.0.0.1:6379=127.0.0.1:7000, got ${show(pair)}.`,
      )
    return [formatAddress(parseAddress(announced, from)), parseAddress(reachable, from)]
  }
  return Object.fromEntries(parseList(text.replace(/\s*=\s*/g, '='), read, read))
}
