import { describe, expect, it } from 'vitest'
import { resolve } from '../../../src/options/resolve.js'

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

  it('durable: false is off, also beside the marker that a duplicate inherits, and without sentinels', () => {
    expect(resolved({ durable: false, marker: { ttlMs: 1000 } })).toMatchObject({ resend: 'safe', once: undefined })
    expect(resolved({ durable: false, resend: 'once' })).toMatchObject({ once: { durable: undefined } })
    expect(resolved({ durable: false, sentinels: undefined, host: 'redis' })).toMatchObject({ kind: 'plain' })
  })

  it('a client of a replica uses no marker, and unrelated options still pass', () => {
    expect(resolved({ resend: 'once', role: 'slave', worker: 1, disable: false })).toMatchObject({ once: undefined })
  })

  it.each([
    [{ durable: 2 }, 'Expected durable to be true, false or an object, such as { replicas: 1 }, got 2'],
    [{ durable: '' }, 'Expected durable to be true, false or an object'],
    [{ durable: { replicas: 0 } }, "'majority' or 'all', such as 1, got 0"],
    [{ durable: { replicas: '1' } }, "'majority' or 'all', such as 1, got '1'"],
    [{ durable: { replicas: 1, timeoutMs: 0.5 } }, 'durable.timeoutMs'],
    [{ durable: { replica: 1 } }, "did you mean 'durable.replicas'"],
    [{ resend: 'once', marker: { prefix: '' } }, 'marker.prefix'],
    [{ resend: 'once', marker: { ttlMs: 1 } }, 'marker.ttlMs'],
    [{ marker: { ttlMs: 1000 } }, 'no effect'],
    [{ resend: 'once', role: 'slave-master' }, 'slave-master'],
    [{ resend: 'once', sentinels: undefined, host: 'redis' }, 'requires sentinels'],
  ])('%j is refused', (options, message) => {
    const expected = { code: 'CONFIG_INVALID', message: expect.stringContaining(message) }
    expect(() => resolved(options)).toThrow(expect.objectContaining(expected))
  })
})
