import { describe, expect, it } from 'vitest'
import { plainIn, resolveIn, sentinelIn, shownFor } from './support.js'

const ON = { SWITCHMASTER_STANDALONE: 'true' }
const credentials = () => ({ password: 'secret' })

describe.each([
  ['', { durable: true }],
  ['', { resend: 'once', marker: { ttlMs: 1000 } }],
  ['', { credentials }],
  ['', { cache: true, enableAutoPipelining: true }],
  ['durable=true', {}],
  ['readFrom=replica&name=main&sentinelPassword=secret', {}],
])('one server with ?%s and %o', (query, options) => {
  const url = `redis://a?${query}`

  it('is refused with the name of the setting', () => {
    expect(() => resolveIn({}, url, options)).toThrow('SWITCHMASTER_STANDALONE')
    expect(() => resolveIn({ env: { SWITCHMASTER_STANDALONE: '0' } }, url, options)).toThrow('SWITCHMASTER_STANDALONE')
    expect(() => resolveIn({ env: ON }, url, { ...options, standalone: false })).toThrow('SWITCHMASTER_STANDALONE')
  })

  it('is accepted without a warning, wherever standalone is set', () => {
    for (const { standalone, warnings } of [
      plainIn({}, url, { ...options, standalone: true }),
      plainIn({}, `${url}&standalone`, options),
      plainIn({ env: { SWITCHMASTER_STANDALONE: '"Yes"' } }, url, options),
      plainIn({ env: { REDIS_URL: `${url}&standalone=1` } }, { ...options, service: 'cache' }),
      plainIn({ env: { ...ON, REDIS_URL: url, REDIS_SENTINEL_MASTER_NAME: 'main' } }, options),
    ])
      expect({ standalone, warnings }).toEqual({ standalone: expect.any(Object) })
  })
})

it.each([
  { durable: { replicas: 0 } },
  { durable: true, role: 'slave-master' },
  { cache: true, readFrom: 'replica' },
  { credentials: 'secret' },
  { sentinelCredentials: 'secret' },
  { role: 'replica' },
  { standalone: 'maybe' },
])('%o is refused as it is with sentinels', (options) => {
  for (const url of ['redis://a', 'redis+sentinel://a'])
    expect(() => resolveIn({ env: ON }, url, options)).toThrow(expect.objectContaining({ code: 'CONFIG_INVALID' }))
})

it('names a variable that is not a boolean', () => {
  expect(() => resolveIn({ env: { SWITCHMASTER_STANDALONE: 'ture' } }, 'redis://a')).toThrow(
    /SWITCHMASTER_STANDALONE.*'ture'/,
  )
})

it.each(['REDIS_SENTINELS', 'REDIS_SENTINEL_SERVICE_HOST', 'KUBERNETES_SERVICE_HOST'])(
  'weakens nothing beside %s, and warns',
  (name) => {
    expect(sentinelIn({ env: { ...ON, [name]: 'a' } }, { durable: true })).toMatchObject({
      once: { durable: { replicas: 1 } },
      warnings: [expect.stringContaining('ignores SWITCHMASTER_STANDALONE')],
    })
  },
)

it('does not let a Connector with sentinels drop durability', () => {
  const options = { sentinels: [{ host: 'a' }], Connector: class {}, durable: true }
  expect(() => resolveIn({ env: ON }, options)).toThrow('requires sentinels')
})

it('uses localhost only if no other address seems to be meant', () => {
  expect(shownFor(plainIn({ env: ON }, { durable: true }), 'address')).toBe('localhost:6379')
  expect(() => resolveIn({}, { durable: true })).toThrow('SWITCHMASTER_STANDALONE')
  expect(() => resolveIn({ env: { ...ON, REDIS_HOST: 'a' } })).toThrow('REDIS_HOST is not read')
  expect(() => resolveIn({ env: { ...ON, REDIS_SENTINELS: 'a' } }, { service: 'cache' })).toThrow('option service')
})
