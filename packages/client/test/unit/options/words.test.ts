import { describe, expect, it } from 'vitest'
import { createPool, discover, optionsFromEnv, Redis } from '../../../src/index.js'
import { readVariables } from '../../../src/options/variables.js'
import { plainIn, resolveIn, sentinelIn } from './support.js'

const sentinels = [{ host: 's' }]

describe.each(['false', 'FALSE', '0', 'no', 'Off', 'disabled', 'None', '"false"', " 'off' "])('%s', (word) => {
  const OFF = {
    once: undefined,
    joinWrites: false,
    resend: 'none',
    reads: { from: 'master' },
    ioredis: {
      cache: false,
      commandTimeout: undefined,
      connectTimeout: 0,
      keepAlive: false,
      enableOfflineQueue: false,
    },
  }
  const names = ['durable', 'joinWrites', 'resend', 'readFrom', 'cache', 'commandTimeout', 'connectTimeout']
  const all = [...names, 'enableOfflineQueue', 'keepAlive']
  // 0 is a valid delay.
  const keepAlive = word === '0' ? { keepAlive: 0 } : {}

  it('turns an option off', () => {
    const options = Object.fromEntries([...all, 'tls', 'service', 'marker', 'timing'].map((name) => [name, word]))
    expect(sentinelIn({}, { sentinels, ...options })).toMatchObject(OFF)
    expect(plainIn({}, { host: 'a', tls: word }).readSecrets()).toEqual({})
    expect(sentinelIn({}, { sentinels, failover: { fence: word, journal: word } })).toMatchObject({
      failover: { fence: 'off' },
      loss: { journal: undefined },
    })
  })

  it('turns a parameter off, also against an option', () => {
    const query = [...all, 'tls'].map((name) => `${name}=${encodeURIComponent(word)}`).join('&')
    const resolved = sentinelIn({}, `redis+sentinel://s?${query}`, { commandTimeout: 5 })
    expect(resolved).toMatchObject({ ...OFF, ioredis: { ...OFF.ioredis, ...keepAlive } })
    expect(resolved.readSecrets()).toEqual({})
  })

  it('turns a variable off', () => {
    const groups = [
      'FAILOVER_FENCE',
      'FAILOVER_ISOLATION',
      'TIMING_DISCOVERY_TIMEOUT_MS',
      'READS_ZONE',
      'READS_MAX_LAG_MS',
    ]
    const plain = ['DURABLE', 'RESEND', 'READ_FROM', 'COMMAND_TIMEOUT', 'CACHE_EXCLUDE', 'LOG']
    const env = Object.fromEntries([...groups, ...plain].map((name) => [`SWITCHMASTER_${name}`, word]))
    const { options, log, warnings } = readVariables(env)
    expect([log, options.cache, options.commandTimeout, warnings]).toEqual(['off', undefined, undefined, []])
    expect(sentinelIn({}, { sentinels, ...options })).toMatchObject({
      once: undefined,
      resend: 'none',
      failover: { fence: 'off', isolation: 'serve' },
      timing: { discoveryTimeoutMs: Number.POSITIVE_INFINITY },
      reads: { from: 'master', zone: undefined, maxLagMs: undefined },
    })
  })

  it('is no address, map or zone', () => {
    const unset = { REDIS_SENTINELS: word, REDIS_SENTINEL_SERVICE_HOST: word, REDIS_URL: word }
    const env = { ...unset, REDIS_NAT_MAP: word, REDIS_ZONE: word, KUBERNETES_SERVICE_HOST: 'api' }
    const { seeds, reads, warnings } = sentinelIn({ env })
    expect([seeds[0]?.host, reads.zone, warnings]).toEqual(['redis-sentinel', undefined, undefined])
  })

  it('stays a key prefix, with a warning, and is refused where it is ambiguous', () => {
    expect(readVariables({ SWITCHMASTER_KEY_PREFIX: word }).warnings).toEqual([expect.stringContaining('as text')])
    expect(() => readVariables({ SWITCHMASTER_CACHE_INCLUDE: word })).toThrow('a list of key prefixes')
  })
})

it.each(['TRUE', '1', 'yes', 'On', 'enabled'])('%s turns a feature on everywhere', (word) => {
  const ways = [[`redis+sentinel://s?durable=${word}`], [{ sentinels, durable: word }]]
  for (const args of [...ways, [{ sentinels, ...optionsFromEnv({ SWITCHMASTER_DURABLE: word }) }]])
    expect(sentinelIn({}, ...args).once?.durable).toMatchObject({ replicas: 1 })
})

it('keeps a 0 that is a valid limit, and takes an empty parameter for unset', () => {
  expect(optionsFromEnv({ SWITCHMASTER_READS_MAX_LAG_BYTES: '0' })).toEqual({ reads: { maxLagBytes: 0 } })
  expect(sentinelIn({}, 'redis+sentinel://s?durable=').once?.isPreferred).toBe(true)
  expect(sentinelIn({}, 'redis+sentinel://s?durable').once?.isPreferred).toBe(false)
})

it('warns of a comment that has become part of a name', () => {
  const env = { REDIS_SENTINELS: 's', REDIS_ZONE: 'a # near', SWITCHMASTER_KEY_PREFIX: 'shop: # ours' }
  for (const { warnings } of [resolveIn({ env }), readVariables(env)])
    expect(warnings).toEqual([expect.stringContaining('contains a #')])
})

describe('a list', () => {
  const excluded = (text: string): unknown => optionsFromEnv({ SWITCHMASTER_CACHE_EXCLUDE: text }).cache

  it.each(['A,B', 'A B', 'A; B;', 'A\r\nB', '"A","B"', '"A,B"', '["A","B"]'])('can be written as %j', (form) => {
    const of = (a: string, b: string): string => form.replace('A', a).replace('B', b)
    expect(excluded(of('lock:', 'session:'))).toEqual({ exclude: ['lock:', 'session:'] })
    const env = { REDIS_SENTINELS: of('a:1', '[::1]:2'), REDIS_NAT_MAP: of('a:1=b:2', 'c:3=d:4') }
    expect(resolveIn({ env }).provenance.map(({ value }) => value)).toEqual(
      expect.arrayContaining(['a:1,[::1]:2', 'a:1=b:2,c:3=d:4']),
    )
  })

  it.each(["['A', 'B']", '[A B]', '[A]', '{A,B}', '(A B)', '- A\n- B', 'A，B'])('cannot be written as %j', (form) => {
    const of = (a: string, b: string): string => form.replace('A', a).replace('B', b)
    expect(() => excluded(of('lock:', 'session:'))).toThrow(/SWITCHMASTER_CACHE_EXCLUDE/)
    expect(() => resolveIn({ env: { REDIS_SENTINELS: of('a:1', 'b:2') } })).toThrow(/REDIS_SENTINELS/)
  })

  it.each([
    ['{user}', ['{user}']],
    ['{a},{b}', ['{a}', '{b}']],
    ['[a]:,[b]', ['[a]:', '[b]']],
    ['["my key:", "a,b"]', ['my key:', 'a,b']],
  ])('%s keeps the characters of its prefixes', (text, exclude) => expect(excluded(text)).toEqual({ exclude }))

  it.each(['["a:","b:"', '[a: b:', '"a b:","c:"', 'a:\\nb:', 'a:|b:', 'a: # comment', '$PREFIXES', 'a:*', '[1]'])(
    '%s is refused',
    (text) => expect(() => excluded(text)).toThrow(/SWITCHMASTER_CACHE_EXCLUDE/),
  )
})

it('takes null for no options', async () => {
  const none = null as never
  const groups = { timing: none, failover: none, reads: none, marker: none, cache: none, durable: none }
  const redis = new Redis({ sentinels, lazyConnect: true, ...groups })
  const pool = createPool({ sentinels, pool: none })
  expect([redis.duplicate(none), optionsFromEnv(none)]).not.toContain(undefined)
  expect(() => discover(none)).toThrow(expect.objectContaining({ code: 'SENTINELS_NOT_CONFIGURED' }))
  await Promise.all([redis.close(none), pool.close(none)])
  await expect(pool.use(() => 1, none)).rejects.toMatchObject({ code: 'POOL_CLOSED' })
})
