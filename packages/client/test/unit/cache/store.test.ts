import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Entry, Store, TOO_LARGE } from '../../../src/cache/store.js'
import { pack, unpack } from '../../../src/cache/values.js'

const LIMITS = { maxEntries: 5000, maxBytes: 2 ** 30, ttlMs: 1000 }

const reserve = (store: Store, keys: string[], signature = 'get', now = 0) =>
  store.reserve(keys, signature, now) as Entry

const fill = (store: Store, key: string, value: unknown = 'v', signature = 'get', now = 0): Entry => {
  const entry = reserve(store, [key], signature, now)
  store.put(entry, value, now)
  return entry
}

const has = (store: Store, key: string, now = 0, signature = 'get') => store.get(key, signature, now) !== undefined

it('does not store a reply whose key changed after the read was issued, even if it has been read again', () => {
  const store = new Store(LIMITS)
  const entries = [reserve(store, ['b']), reserve(store, ['a', 'b'], 'exists'), reserve(store, ['a'])]
  store.delete('b')
  reserve(store, ['b'])
  expect(entries.map((entry) => store.put(entry, 1, 0))).toEqual([false, false, true])
})

it('grows to maxEntries, and then evicts the key that was used longest ago', () => {
  const store = new Store(LIMITS)
  for (let key = 0; key <= 5000; key++) {
    fill(store, String(key))
    has(store, '0')
  }
  expect([store.size, store.evictions, ...['0', '1', '2'].map((key) => has(store, key))]).toEqual([
    5000,
    1,
    true,
    false,
    true,
  ])
})

it.each([{ maxEntries: 3 }, { maxBytes: 4500 }])('lets expired replies make room before it evicts: %o', (limit) => {
  const store = new Store({ ...LIMITS, ...limit })
  const value = 'x'.repeat(1000)
  fill(store, 'oldest', value)
  for (const key of ['a', 'b']) store.expire(fill(store, key, value), 10)
  fill(store, 'new', value, 'get', 20)
  expect([store.size, store.evictions, has(store, 'oldest', 20)]).toEqual([2, 0, true])
  store.sweep(2000)
  expect([store.size, store.bytes]).toEqual([0, 0])
})

it('keeps storing the replies of a key that fills the cache by itself', () => {
  const store = new Store({ ...LIMITS, maxBytes: 5000 })
  for (let field = 0; field < 100; field++) fill(store, 'hash', 'v', `hget ${field}`)
  expect([has(store, 'hash', 0, 'hget 99'), has(store, 'hash', 0, 'hget 1'), store.evictions]).toEqual([true, false, 0])
})

it('remembers a reply that is too large, and evicts nothing for it', () => {
  const store = new Store({ ...LIMITS, maxBytes: 2000 })
  fill(store, 'small')
  expect([fill(store, 'large', 'x'.repeat(2000)).value, has(store, 'small')]).toEqual([TOO_LARGE, true])
})

it('stays within maxBytes, and accounts for every byte', async () => {
  const key = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'.repeat(3000))
  const action = fc.constantFrom('put', 'put', 'reserve', 'discard', 'delete', 'sweep')
  const step = fc.tuple(
    action,
    fc.array(key, { minLength: 1, maxLength: 3 }),
    fc.constantFrom('get', 'strlen', 'type'),
    fc.nat(2500),
  )
  await fc.assert(
    fc.property(fc.array(step, { size: 'medium' }), (steps) => {
      const store = new Store({ ...LIMITS, maxEntries: 4, maxBytes: 2000 })
      for (const [index, [action, keys, signature, bytes]] of steps.entries()) {
        const now = index * 100
        if (action === 'delete') store.delete(keys[0] as string)
        else if (action === 'sweep') store.sweep(now)
        else {
          const entry = reserve(store, keys, signature, now)
          if (action === 'put') store.put(entry, 'x'.repeat(bytes), now)
          if (action === 'discard') store.discard(entry, now)
        }
        expect(store.bytes).toBeLessThanOrEqual(2000)
      }
      store.sweep(1e9)
      expect([store.size, store.bytes]).toEqual([0, 0])
    }),
  )
})

const buffers = (count: number, text: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => Buffer.from(text(index)))

const cutFromText = (word: string) =>
  Buffer.from(`${word} ${'€'.repeat(2000)}`)
    .toString()
    .slice(0, word.length)

type Reply = [keys: string[], signature: string, reply: unknown, asText: boolean]

it.each<[string, (id: string) => Reply]>([
  ['missing keys', (id) => [[id], 'get', null, true]],
  ['short strings', (id) => [[id], 'get', Buffer.from(id), true]],
  ['text with one wide character', (id) => [[id], 'get', Buffer.from(`€${'x'.repeat(1000)}`), true]],
  ['bytes that are read as text', (id) => [[id], 'get', Buffer.alloc(1000, 0xff), true]],
  ['small Buffers', (id) => [[id], 'hgetall 0 false', buffers(40, (n) => id + n), false]],
  ['nested lists', (id) => [[id], 'xrange', buffers(20, String).map((each) => [each, [each, 1.5]]), true]],
  [
    'maps with fields of their own',
    (id) => [[id], 'hgetall', Object.fromEntries(buffers(20, (n) => id + n).map((each) => [each, each])), true],
  ],
  [
    'keys and arguments that are cut from a text',
    (id) => [[cutFromText(`session:${id}:key`)], `hget ${cutFromText(`field:${id}:name`)}`, 1, true],
  ],
  ['many reads of few keys', (id) => [[id.slice(-1)], `hget ${id}`, Buffer.from('1'), true]],
  ['reads of several keys', (id) => [['a', 'b', 'c', 'd'].map((name) => name + id), `exists ${id}`, 4, true]],
])('takes about maxBytes of memory when it is full of %s', (_, replyOf) => {
  setFlagsFromString('--expose-gc')
  const gc = runInNewContext('gc')
  const used = () => {
    gc()
    gc()
    return process.memoryUsage().heapUsed
  }
  const maxBytes = 4 * 2 ** 20
  const before = used()
  const store = new Store({ maxEntries: 1e6, maxBytes, ttlMs: 1e9 })
  // The clock runs fast, so that every key is admitted.
  for (let index = 0; store.evictions < store.size + 5 && index < 60_000; index++) {
    const [keys, signature, reply, asText] = replyOf(String(1e6 + index))
    store.put(reserve(store, keys, signature, index * 10), pack(reply, asText), index * 10)
  }
  const factor = (used() - before) / maxBytes
  // The engine may keep this store alive until the next test has measured its start.
  store.clear()
  expect(factor).toBeGreaterThan(0.5)
  expect(factor).toBeLessThan(1.3)
})

it('gives back the reply that was packed', () => {
  const reply = [Buffer.from([0, 255]), 1.5, null, '7', Object.fromEntries([['__proto__', [Buffer.from('é')]]])]
  expect(unpack(pack(reply, false))).toEqual(reply)
})
