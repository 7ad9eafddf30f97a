import { configError } from '../base/errors.js'
import { type Check, type Group, group, milliseconds, wholeNumber } from './group.js'
import { parseList } from './list.js'
import type { ReadFrom } from './reads.js'
import { show } from './show.js'
import { isOff, parseBoolean } from './text.js'

/**
 * The limits of a client's cache. Beyond a size limit, it evicts the least recently used keys.
 *
 * @example
 * ```ts
 * new Redis({ cache: { maxEntries: 50_000, ttlMs: 10_000 } })
 * ```
 */
export interface CacheLimits {
  /**
   * The maximum number of cached keys. The replies of different commands for one key count once.
   * @default 10000
   */
  readonly maxEntries: number
  /**
   * The maximum size of the cached keys and replies, as an estimate of their memory.
   * @default 33554432 (32 MiB)
   */
  readonly maxBytes: number
  /**
   * How long a reply is cached at most, in milliseconds.
   * @default 60000
   */
  readonly ttlMs: number
}

/**
 * Which keys a client caches, by their prefixes. The prefixes follow `keyPrefix`, as keys do.
 *
 * @example
 * ```ts
 * new Redis({ cache: { include: ['user:', 'config:'], exclude: ['user:online:'] } })
 * ```
 */
export interface CacheKeys {
  /**
   * Only keys that start with one of these are cached.
   * @default every key
   */
  readonly include: readonly string[] | undefined
  /**
   * Keys that start with one of these are not cached, even if `include` covers them.
   * @default []
   */
  readonly exclude: readonly string[]
}

type CacheSettings = CacheLimits & CacheKeys

/** The option `cache`: `true` for the default settings, or the settings that differ. */
export type CacheOption = boolean | { readonly [K in keyof CacheSettings]?: CacheSettings[K] | undefined }

/** A client's resolved cache settings. */
export interface ResolvedCache extends CacheLimits, CacheKeys {
  /** How long after the server last confirmed the connection a cached reply may be served. */
  readonly leaseMs: number
}

/** A `Map` holds fewer than 2^24 keys. */
const MOST_ENTRIES = 10_000_000

/** These remain of a list in another form, a comment or an unexpanded variable, and would match no key. */
const NOT_A_PREFIX = /["'`\u2018-\u201D\uFF0C\uFF1B]|\\[nrt]|:\||^#|^-$|^\[[^\]]*$|^\$[({A-Z]|^[^[]*\]$|^[^{]*\}$/

/** Helm and shells write lists like this. */
const ENCLOSED = /^(\[[^\]]*\]|\([^)]*\))$/

const parsePrefixes = (text: string, what: string): unknown[] => {
  const readPrefix = (item: string): string => {
    if (!NOT_A_PREFIX.test(item) && !ENCLOSED.test(text) && parseBoolean(text) === undefined) return item
    throw configError(
      `Expected ${what} to be a list of key prefixes, such as user:,config:, got ${show(text)}. ` +
        'For a prefix with unusual characters, write a JSON array.',
    )
  }
  return parseList<unknown>(text, readPrefix, (entry) => entry)
}

/** A final `*` is almost certainly meant as a pattern, and would match no key. */
const prefixes: Check = {
  expected: "an array of key prefixes without a final *, such as ['user:']",
  parse: parsePrefixes,
  allows: (value) =>
    Array.isArray(value) && value.every((prefix) => typeof prefix === 'string' && !prefix.endsWith('*')),
}

export const CACHE: Group<CacheSettings> = group<CacheSettings>('cache', {
  maxEntries: [
    10_000,
    {
      expected: `a whole number from 1 to ${MOST_ENTRIES}`,
      allows: (value) => wholeNumber(1).allows(value) && Number(value) <= MOST_ENTRIES,
    },
  ],
  maxBytes: [32 * 1024 * 1024, wholeNumber(1)],
  ttlMs: [60_000, milliseconds],
  include: [undefined, prefixes],
  // Only this list can be off, because `include` of `none` could mean no key as well as every key.
  exclude: [[], { ...prefixes, parse: (text, what) => (isOff(text) ? undefined : parsePrefixes(text, what)) }],
})

/** The option `cache`, checked against the options that it depends on; `undefined` if it is off. */
export const resolveCache = (
  { cache, protocol }: { readonly cache?: unknown; readonly protocol?: unknown },
  readFrom: ReadFrom,
  leaseMs: number,
): ResolvedCache | undefined => {
  if (cache === undefined || cache === null || cache === false) return undefined
  if (cache !== true && typeof cache !== 'object') {
    throw configError(`Expected cache to be true, false or { ${CACHE.names.join(', ')} }, got ${show(cache)}.`)
  }
  const settings = CACHE.resolve(cache === true ? undefined : cache)
  if (protocol !== undefined && protocol !== 3) {
    throw configError(`The cache option requires protocol 3, got ${show(protocol)}: remove one of the two options.`)
  }
  if (readFrom !== 'master' && readFrom !== 'masterPreferred') {
    throw configError(
      `The cache holds only the master's replies, but readFrom: '${readFrom}' sends reads to replicas. Use ` +
        "'master' or 'masterPreferred', with from() for the reads that may go to a replica, or set cache: false.",
    )
  }
  return { ...settings, leaseMs }
}
