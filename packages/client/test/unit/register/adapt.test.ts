import { expect, it } from 'vitest'
import { resolve } from '../../../src/options/resolve.js'
import { type Adapted, adapt, type Context } from '../../../src/register/adapt.js'

const sentinels = [{ host: 's1' }]

const attempt = (args: unknown[], defaults = {}, major: Context['major'] = 6) =>
  adapt(args, { defaults, major, parseUrl: () => ({ db: '9' }) })

const adapted = (...given: Parameters<typeof attempt>) => {
  const { args, ...rest } = attempt(...given) as Adapted
  return { ...resolve(args, {}, () => ''), ...rest }
}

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
  const given = [new Sentinel(5000), new Sentinel(Number.NaN), Object.create({ host: 's2', port: ' 5001' })]
  expect(adapted([{ sentinels: given }])).toMatchObject({
    seeds: [
      { host: 's1', port: 5000 },
      { host: 's1', port: 26379 },
      { host: 's2', port: 5001 },
    ],
    problems: [],
  })
})

it('drops the values that ioredis takes for unset', () => {
  const { ioredis, problems } = adapted([Number.NaN, '', { sentinels, db: '', password: false, keepAlive: 0 }])
  expect([ioredis.db, ioredis.password, ioredis.keepAlive, problems]).toEqual([undefined, undefined, 0, []])
})

it('leaves out a sentinel that cannot be used, and says which', () => {
  expect(adapted([{ sentinels: [...sentinels, { host: 's2', port: 'x' }] }])).toMatchObject({
    seeds: [{ host: 's1' }],
    problems: [expect.stringContaining('sentinels[1].port')],
  })
})

it.each([
  { sentinels: [] },
  { sentinels: [{ host: 's1', port: 'x' }] },
  { sentinels, db: -1 },
  { sentinels, password: {} },
])('leaves a client to its ioredis where leaving something out could reach other data: %j', (options) =>
  expect(attempt([options])).toMatch(/^Expected /),
)

it("uses the copy's parser for an address that ours refuses", () => {
  expect(adapted(['redis://h/3', { sentinels }]).ioredis.db).toBe(3)
  expect(adapted(['redis://h/3?foo=bar', { sentinels }]).ioredis.db).toBe(9)
})

it("applies the environment's marker only to the clients that use one", () => {
  const defaults = { resend: 'once', marker: { prefix: 'm:' } }
  expect(adapted([{ sentinels }], defaults)).toMatchObject({ once: { marker: { prefix: 'm:' } } })
  for (const given of [{ sentinels, resend: 'safe' }, 'redis+sentinel://s1/mymaster?resend=safe'])
    expect(adapted([given], defaults)).toMatchObject({ resend: 'safe', once: undefined, problems: [] })
  expect(adapted([{ sentinels, resend: 'safe', marker: { ttlMs: 500 } }], defaults).warnings).toEqual([
    expect.stringContaining('no effect'),
  ])
})

it('ignores the cache option of a client of ioredis 5, and says so', () => {
  const given = [{ sentinels, cache: true }]
  expect(adapted(given, {}, 5)).not.toHaveProperty('cache')
  expect(adapted(given, {}, 5).problems).toEqual([expect.stringContaining('RESP3')])
  expect(adapted(given).cache).toBeDefined()
})

it("lets the application's options win over the variables, one by one", () => {
  const defaults = { resend: 'safe', failover: { fence: 'all', promote: 'confirmed' }, durable: { replicas: 2 } }
  expect(adapted([{ sentinels, resend: 'none', failover: { fence: 'off' }, durable: true }], defaults)).toMatchObject({
    resend: 'none',
    failover: { fence: 'off', promote: 'confirmed' },
    once: { durable: { replicas: 2 } },
  })
})

it("keeps the variables where the application's option of that name means something else", () => {
  expect(
    adapted([{ sentinels, failover: { retries: 3 }, durable: 'disk' }], { failover: { fence: 'all' }, durable: true }),
  ).toMatchObject({
    failover: { fence: 'all' },
    once: { durable: { replicas: 1 } },
    foreign: { failover: { retries: 3 }, durable: 'disk' },
  })
})

it.each([
  [[{ sentinels }], {}, 'once'],
  [[{ sentinels, role: 'slave' }], {}, 'all'],
  [[{ sentinels }], { failover: { isolation: 'serve' } }, 'all'],
  [[{ sentinels }], { durable: { replicas: 1 } }, 'once'],
  [[{ sentinels, durable: { replicas: 1 } }], {}, 'once'],
  [['redis+sentinel://s1?durable=true'], {}, 'once'],
  [[{ sentinels, durable: false }], { durable: true }, 'all'],
])("defaults to resend: 'all' except beside durable: %j, %j", (args, defaults, resend) => {
  expect(adapted(args, defaults)).toMatchObject({ resend })
})

it("keeps the application's database 0 beside a variable", () => {
  expect(adapted([{ sentinels, db: 0 }], { db: 3 }).ioredis.db).toBe(0)
})

it.each([undefined, null, false, true])(
  'waits for the first master without a limit, unless one is set: timing %s',
  (timing) => {
    expect(adapted([{ sentinels, timing }])).toMatchObject({ timing: { discoveryTimeoutMs: Number.POSITIVE_INFINITY } })
    expect(adapted([{ sentinels }], { timing: { discoveryTimeoutMs: 5 } })).toMatchObject({
      timing: { discoveryTimeoutMs: 5 },
    })
  },
)

it.each([
  [{}, {}, true],
  [{ failover: { fence: 'all', restartScans: undefined } }, { failover: { promote: 'confirmed' } }, true],
  [{ failover: true }, {}, true],
  [{ failover: false }, {}, true],
  [{ failover: { restartScans: false } }, {}, false],
  [{}, { failover: { restartScans: false } }, false],
])('restarts scans unless that is turned off: %j, %j', (options, defaults, restartScans) => {
  expect(adapted([{ sentinels, ...options }], defaults)).toMatchObject({ restartScans })
})

it('reports a value of restartScans that is not a boolean', () => {
  expect(adapted([{ sentinels, failover: { restartScans: 'later' } }]).problems).toEqual([
    expect.stringContaining('failover.restartScans to be true or false'),
  ])
})

it("reads ioredis' own switches as ioredis does, and adds no default that conflicts with a URL", () => {
  expect(adapted([{ sentinels, lazyConnect: 'false', durable: 'false' }])).toMatchObject({
    ioredis: { lazyConnect: true },
    resend: 'once',
  })
  expect(adapted(['redis+sentinel://s1/main/3?resend=safe'], { db: 2 }).warnings).toBeUndefined()
})

it('does not leave a client to ioredis that would send a password unencrypted', () => {
  const given = [{ sentinels, tls: {}, sentinelPassword: 'secret' }]
  expect(() => adapted(given)).toThrow('Set the option sentinelTLS')
  expect(adapted(given, { plainSentinels: true }).readSecrets()).toEqual({ tls: {}, sentinelPassword: 'secret' })
})
