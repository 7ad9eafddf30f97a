import { expect, it } from 'vitest'
import { resolve } from '../../../src/options/resolve.js'
import { route } from '../../../src/register/routing.js'

const sentinels = [{ host: 's1' }]

const resolved = (...given: Parameters<typeof route>) => resolve(route(...given).args, {}, () => '')

it('keeps the address of a sentinel whose fields are getters or inherited', () => {
  class Sentinel {
    readonly #port: number
    constructor(port: number) {
      this.#port = port
    }
    get host(): string {
      return 's1'
    }
    get port(): number {
      return this.#port
    }
  }
  const given = [new Sentinel(5000), new Sentinel(Number.NaN), Object.create({ host: 's2', port: 5001 })]
  expect(resolved([{ sentinels: given }], {}, {})).toMatchObject({
    seeds: [
      { host: 's1', port: 5000 },
      { host: 's1', port: 26379 },
      { host: 's2', port: 5001 },
    ],
  })
})

it("applies the environment's marker only to the clients that use one", () => {
  const defaults = { resend: 'once', marker: { prefix: 'm:' } }
  expect(resolved([{ sentinels }], defaults, {})).toMatchObject({ once: { marker: { prefix: 'm:' } } })
  for (const given of [{ sentinels, resend: 'safe' }, 'redis+sentinel://s1/mymaster?resend=safe'])
    expect(resolved([given], defaults, {})).toMatchObject({ resend: 'safe', once: undefined })
  expect(() => resolved([{ sentinels, resend: 'safe', marker: { ttlMs: 500 } }], defaults, {})).toThrow(/no effect/)
})

it('ignores the cache option of a client of ioredis 5, and says so', () => {
  const given = [{ sentinels, cache: true }]
  expect(resolved(given, {}, { protocol: 2 }).cache).toBeUndefined()
  expect(route(given, {}, { protocol: 2 }).ignored.get('cache')).toContain('RESP3')
  expect(resolved(given, {}, {}).cache).toBeDefined()
})
