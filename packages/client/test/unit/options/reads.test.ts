import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { type FromOptions, type ReadFrom, resolveReads } from '../../../src/options/reads.js'

const invalid = (message: string) => expect.objectContaining({ code: 'CONFIG_INVALID', message })

it('all reads go to the master, unless something else is said', () => {
  expect(resolveReads({}, undefined)).toMatchObject({ from: 'master' })
  expect(resolveReads({ readFrom: 'nearest', reads: { maxLagMs: 20 } }, 'a')).toMatchObject({
    from: 'nearest',
    maxLagMs: 20,
    zone: 'a',
  })
  expect(resolveReads({ reads: { zone: 'b' } }, 'a').zone).toBe('b')
  expect(resolveReads({}, '').zone).toBeUndefined()
})

it.each([
  [
    { readFrom: 'slave' },
    "Expected readFrom to be 'master', 'masterPreferred', 'replica', 'replicaPreferred', 'nearest', got 'slave'.",
  ],
  [{ reads: 5 }, 'Expected reads to be an object, such as { maxLagMs: 500 }, got 5.'],
  [{ reads: { maxLagMs: 19 } }, 'Expected reads.maxLagMs to be false or a number, 20 or more, such as 500, got 19.'],
  [
    { reads: { maxLagBytes: -1 } },
    'Expected reads.maxLagBytes to be false or a number, 0 or more, such as 65536, got -1.',
  ],
  [{ reads: { zone: '' } }, "Expected reads.zone to be false or the name of a zone, such as 'eu-west-1a', got ''."],
  [{ reads: { maxLag: 100 } }, "Unknown option 'reads.maxLag': did you mean 'reads.maxLagMs'?"],
  [{ reads: { after: 1 } }, "Unknown option 'reads.after': valid options are maxLagMs, maxLagBytes, zone."],
  [
    { readFrom: 'nearest', role: 'slave' },
    "readFrom requires a connection to the master, but this client connects to a replica (role: 'slave').",
  ],
])('%j is refused at once', (given, message) => {
  expect(() => resolveReads(given, undefined)).toThrow(invalid(message))
})

it.each<[unknown, unknown, string]>([
  [
    'somebody',
    undefined,
    "Expected the first argument of from() to be 'master', 'masterPreferred', 'replica', 'replicaPreferred', 'nearest', got 'somebody'.",
  ],
  ['replica', { maxLagMs: '5' }, "Expected from().maxLagMs to be false or a number, 20 or more, such as 500, got '5'."],
  ['replica', { after: 5 }, 'Expected the after option of from() to be the promise returned by a command, got 5.'],
])('from(%j, %j) is refused at once', (nodes, options, message) => {
  const redis = new Redis({ sentinels: [{ host: '127.0.0.1', port: 1 }], lazyConnect: true })
  expect(() => redis.from(nodes as ReadFrom, options as FromOptions)).toThrow(invalid(message))
})

it("from() is refused where the client is a replica's", () => {
  const redis = new Redis({ sentinels: [{ host: '127.0.0.1', port: 1 }], role: 'slave', lazyConnect: true })
  expect(() => redis.from('replica')).toThrow(
    invalid("from() requires a connection to the master, but this client connects to a replica (role: 'slave')."),
  )
})
