import { configError } from '../base/errors.js'
import { parsePlainUrl } from './plain-url.js'
import { splitQuery } from './query.js'
import { joinSentinelUrls, parseSentinelUrl, type SentinelScheme } from './sentinel-url.js'
import { unquote } from './text.js'
import { type ParsedUrl, splitAt } from './url-parts.js'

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
