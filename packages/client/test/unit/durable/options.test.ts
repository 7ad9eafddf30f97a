import { describe, expect, it } from 'vitest'
import { resolve } from '../../../src/options/resolve.js'
import { optionsFromEnv } from '../../../src/options/variables.js'

const sentinels = [{ host: 's1', port: 26379 }]
const resolved = (options: object) => resolve([{ sentinels, ...options }], {}, () => '')

describe('the options', () => {
  it("durable implies resend: 'once', also with maxRetriesPerRequest: null", () => {
    expect(resolved({ durable: { replicas: 'all' }, maxRetriesPerRequest: null })).toMatchObject({
      resend: 'once',
      once: { durable: { replicas: 'all', timeoutMs: 30_000 } },
    })
  })

  it('durable requires one replica unless it says otherwise', () => {
    const expected = { resend: 'once', once: { durable: { replicas: 1, timeoutMs: 30_000 } } }
    expect(resolved({ durable: true })).toMatchObject(expected)
    expect(resolve(['redis+sentinel://s1/main?durable=true'], {}, () => '')).toMatchObject(expected)
    expect(resolved({ durable: { timeoutMs: 5 } })).toMatchObject({ once: { durable: { replicas: 1, timeoutMs: 5 } } })
  })

  it.each([
    {},
    { maxRetriesPerRequest: null },
    { durable: 'preferred' },
    { marker: { ttlMs: 1000 } },
    { role: 'master' },
  ])("durable is 'preferred' with %j", (options) => {
    const once = { durable: { replicas: 1, timeoutMs: 30_000 }, isPreferred: true }
    expect(resolved(options)).toMatchObject({ resend: 'once', once })
    expect(resolved(options).warnings).toBeUndefined()
  })

  it('a URL and a variable can name the default', () => {
    const once = { isPreferred: true }
    expect(resolve(['redis+sentinel://s1?durable=preferred&resend=all'], {}, () => '')).toMatchObject({ once })
    expect(optionsFromEnv({ SWITCHMASTER_DURABLE: 'preferred' })).toEqual({ durable: 'preferred' })
  })

  it.each([
    [{ role: 'slave' }, 'safe'],
    [{ role: 'slave-master' }, 'safe'],
    [{ resend: 'safe' }, 'safe'],
    [{ resend: false }, 'none'],
    [{ resend: 'all' }, 'all'],
    [{ autoResendUnfulfilledCommands: false }, 'safe'],
    [{ failover: { isolation: 'serve' } }, 'safe'],
    [{ failover: { isolation: false }, maxRetriesPerRequest: null }, 'all'],
  ])('the default yields to %j', (options, resend) => {
    expect(resolved(options)).toMatchObject({ resend, once: undefined })
    expect(resolved(options).warnings).toBeUndefined()
  })

  it("the default yields to resend: 'once', and to a direct address", () => {
    expect(resolved({ resend: 'once' })).toMatchObject({ once: { durable: undefined, isPreferred: false } })
    expect(resolved({ sentinels: undefined, host: 'redis' })).toMatchObject({ kind: 'plain' })
  })

  it.each([
    [{ durable: true, resend: 'none' }, "resend: 'none'"],
    [{ durable: 'preferred', autoResendUnfulfilledCommands: false }, 'autoResendUnfulfilledCommands: false'],
    [{ joinWrites: false }, 'joinWrites: false'],
  ])('%j causes a warning', (options, option) => {
    expect(resolved(options).warnings).toEqual([
      `${option} has no effect on durable writes. Remove it, or set durable: false.`,
    ])
  })

  it('durable: false is off, also beside the marker that a duplicate inherits, and without sentinels', () => {
    expect(resolved({ durable: false, marker: { ttlMs: 1000 } })).toMatchObject({ resend: 'safe', once: undefined })
    expect(resolved({ durable: false, resend: 'once' })).toMatchObject({ once: { durable: undefined } })
    expect(resolved({ durable: false, sentinels: undefined, host: 'redis' })).toMatchObject({ kind: 'plain' })
  })

  it('a client of a replica uses no marker, and unrelated options still pass', () => {
    expect(resolved({ resend: 'once', role: 'slave', worker: 1, disable: false })).toMatchObject({ once: undefined })
  })

  it.each([
    [{ durable: 2 }, "Expected durable to be 'preferred', true, false or an object, such as { replicas: 1 }, got 2"],
    [{ durable: '' }, "Expected durable to be 'preferred', true, false or an object"],
    [{ durable: { replicas: 0 } }, "'majority' or 'all', such as 1, got 0"],
    [{ durable: { replicas: '1' } }, "'majority' or 'all', such as 1, got '1'"],
    [{ durable: { replicas: 1, timeoutMs: 0.5 } }, 'durable.timeoutMs'],
    [{ durable: { replica: 1 } }, "did you mean 'durable.replicas'"],
    [{ resend: 'once', marker: { prefix: '' } }, 'marker.prefix'],
    [{ resend: 'once', marker: { ttlMs: 1 } }, 'marker.ttlMs'],
    [{ marker: { ttlMs: 1000 }, sentinels: undefined, host: 'redis' }, 'no effect'],
    [{ resend: 'once', role: 'slave-master' }, 'slave-master'],
    [{ resend: 'once', sentinels: undefined, host: 'redis' }, 'requires sentinels'],
  ])('%j is refused', (options, message) => {
    const expected = { code: 'CONFIG_INVALID', message: expect.stringContaining(message) }
    expect(() => resolved(options)).toThrow(expect.objectContaining(expected))
  })
})
