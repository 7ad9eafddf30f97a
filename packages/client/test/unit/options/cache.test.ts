import { expect, it } from 'vitest'
import { resolve } from '../../../src/options/resolve.js'

const cacheOf = (options: object) => resolve([{ sentinels: [{ host: 's1' }], ...options }], {}, () => '').cache

it('fills in the limits, and takes the lease from the heartbeat interval', () => {
  expect(cacheOf({ cache: { ttlMs: 5 }, timing: { heartbeatIntervalMs: 200 } })).toEqual({
    maxEntries: 10_000,
    maxBytes: 2 ** 25,
    ttlMs: 5,
    exclude: [],
    leaseMs: 200,
  })
  expect([cacheOf({}), cacheOf({ cache: false, protocol: 2 })]).toEqual([undefined, undefined])
})

it.each([
  [{ cache: 'lru' }, 'Expected cache to be true, false or'],
  [{ cache: [] }, 'Expected cache to be an object'],
  [{ cache: { ttl: 5 } }, "'cache.ttl'"],
  [{ cache: { ttlMs: 0 } }, 'cache.ttlMs'],
  [{ cache: { maxEntries: 1e9 } }, 'cache.maxEntries'],
  [{ cache: { maxBytes: -1 } }, 'cache.maxBytes'],
  [
    { cache: { include: 'user:' } },
    "cache.include to be an array of key prefixes without a final *, such as ['user:']",
  ],
  [{ cache: { exclude: ['user:*'] } }, 'cache.exclude'],
  [{ cache: true, protocol: 2 }, 'requires protocol 3'],
  [{ cache: true, readFrom: 'replicaPreferred' }, "readFrom: 'replicaPreferred'"],
  [{ cache: true, sentinels: undefined, port: 1, enableAutoPipelining: true }, 'enableAutoPipelining'],
])('refuses %j', (options, message) => {
  expect(() => cacheOf(options)).toThrow(message)
})
