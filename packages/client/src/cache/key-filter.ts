import type { CacheKeys } from '../options/cache.js'
import { argumentOf, nameOf } from './values.js'

const matcherOf = (prefixes: readonly string[], keyPrefix: string | Buffer): ((key: string) => boolean) => {
  const buffers = prefixes.map((prefix) => Buffer.concat([Buffer.from(keyPrefix), Buffer.from(prefix)]))
  const names = buffers.map(nameOf)
  return (key) => {
    const bytes = argumentOf(key)
    if (typeof bytes === 'string') return names.some((name) => key.startsWith(name))
    return buffers.some((prefix) => prefix.equals(bytes.subarray(0, prefix.length)))
  }
}

/** Returns a test of whether a key is cached. It takes the name of the key as the server knows it. */
export const keyFilter = ({ include, exclude }: CacheKeys, keyPrefix?: string | Buffer): ((key: string) => boolean) => {
  const isIncluded = include ? matcherOf(include, keyPrefix ?? '') : () => true
  const isExcluded = exclude.length > 0 ? matcherOf(exclude, keyPrefix ?? '') : () => false
  return (key) => isIncluded(key) && !isExcluded(key)
}
