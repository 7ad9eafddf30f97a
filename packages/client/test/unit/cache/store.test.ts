import fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Entry, type Slot, Store } from '../../../src/cache/store.js'

const LIMITS = { maxEntries: 5000, maxBytes: 2 ** 30, ttlMs: 1000 }

const entry = (signature: string, bytes = 1, others?: Slot[]): Entry => ({
  signature,
  others,
  value: 1,
  bytes,
  expiresAt: 1,
})

it('does not store a reply whose key changed after the read was issued, even if it has been read again', () => {
  const store = new Store(LIMITS)
  const [a, b] = [store.reserve('a'), store.reserve('b')]
  store.delete('b')
  store.reserve('b')
  expect([store.put(b, entry('get')), store.put(a, entry('mget', 1, [b])), store.put(a, entry('get'))]).toEqual([
    false,
    false,
    true,
  ])
})

it('grows to maxEntries, and then evicts the key that was used longest ago', () => {
  const store = new Store(LIMITS)
  for (let key = 0; key <= 5000; key++) {
    store.put(store.reserve(String(key)), entry('get'))
    store.touch('0')
  }
  expect([store.size, ...['0', '1', '2'].map((key) => store.get(key, 'get', 0) !== undefined)]).toEqual([
    5000,
    true,
    false,
    true,
  ])
})

it('stays within maxBytes, and accounts for every byte', () => {
  const key = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'.repeat(3000))
  const step = fc.tuple(fc.constantFrom('put', 'put', 'delete'), key, fc.constantFrom('get', 'strlen'), fc.nat(2500))
  fc.assert(
    fc.property(fc.array(step, { size: 'medium' }), (steps) => {
      const store = new Store({ ...LIMITS, maxEntries: 4, maxBytes: 2000 })
      for (const [action, name, signature, bytes] of steps) {
        if (action === 'put') store.put(store.reserve(name), entry(signature, bytes))
        else store.delete(name)
        expect(store.bytes).toBeLessThanOrEqual(2000)
      }
      store.clear()
      expect(store.bytes).toBe(0)
    }),
  )
})
