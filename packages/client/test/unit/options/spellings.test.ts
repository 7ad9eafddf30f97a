import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { formatAddress } from '../../../src/base/address.js'
import { Redis } from '../../../src/index.js'
import { discover } from '../../../src/options/discover.js'
import type { Resolved } from '../../../src/options/resolved.js'
import { PEM, plainIn, resolveIn, sentinelIn } from './support.js'

const SEEDED = { seed: 26, numRuns: 300 }

/** What the client acts on, without where each setting came from. */
const meaningOf = (resolved: Resolved) => {
  const { username, ...secrets } = resolved.readSecrets()
  const common = { kind: resolved.kind, db: Number(resolved.ioredis.db ?? 0), username, secrets }
  if (resolved.kind === 'plain') return { ...common, host: resolved.ioredis.host, port: resolved.ioredis.port }
  const { seeds, masterName, resend, reads, role, joinWrites } = resolved
  return { ...common, seeds, masterName, resend, reads, role, joinWrites }
}

const bothWays = (url: string) => [() => resolveIn({}, url), () => resolveIn({ env: { REDIS_URL: url } })]

const refusal = (message: string) =>
  expect.objectContaining({ code: 'CONFIG_INVALID', message: expect.stringContaining(message) })

describe('a URL', () => {
  it.each([
    ['REDISS://:pw@a:6380', 'rediss://:pw@a:6380'],
    ['redis://a?ssl=True', 'rediss://a'],
    ['redis://a?tls=true', 'rediss://a'],
    ['redis://a?tls=false&family=', 'redis://a'],
    ['redis://a?ssl=&sentinelPassword=', 'redis://a'],
    ['redis+sentinel://a/m?ssl=', 'redis+sentinel://a/m'],
    ['redis://:pw@a/2 # the cache', 'redis://:pw@a/2'],
    ['redis://a?password=x;y=z', 'redis://:x%3By%3Dz@a'],
    ['redis://app@a?password=p+w', 'redis://app:p%2Bw@a'],
    [' "redis://a/2/"\r\n', 'redis://a/2'],
    ["\uFEFF'redis+sentinel://a/m'", 'redis+sentinel://a/m'],
    ['redis+sentinel://a/m?SSL=1', 'rediss+sentinel://a/m'],
    ['redis+sentinel://a:1; b:2/m/', 'redis+sentinel://a:1,b:2/m'],
    ['redis+sentinel://a/3?master_name=m&sentinel_password=s', 'redis+sentinel://a/m/3?sentinelPassword=s'],
    ['redis-sentinel://pw@a,b/3?sentinelMasterId=m', 'redis+sentinel://:pw@a,b/m/3'],
    ['rediss-sentinel://u:pw@a?database=3#m', 'rediss+sentinel://u:pw@a/m/3'],
    ['sentinel://:pw@a:1/3;sentinel://:pw@b:2/3;', 'redis+sentinel://:pw@a:1,b:2/mymaster/3'],
    ['sentinels://a/m', 'rediss+sentinel://a/m'],
    ['rediss://:s@a:1/3?master_name=m&addr=b:2&password=pw', 'rediss+sentinel://:pw@a:1,b:2/m/3?sentinelPassword=s'],
  ])('%j means %s', (typed, clean) => {
    for (const read of bothWays(typed)) expect(meaningOf(read())).toEqual(meaningOf(resolveIn({}, clean)))
  })

  it('sets resend, readFrom and joinWrites from REDIS_URL too', () => {
    for (const read of bothWays('redis+sentinel://a/m?resend=none&readFrom=replica&joinWrites=false')) {
      expect(read()).toMatchObject({ resend: 'none', reads: { from: 'replica' }, joinWrites: false })
    }
    for (const read of bothWays('redis+sentinel://a/m?maxRetriesPerRequest=null&durable=false')) {
      expect(read()).toMatchObject({ resend: 'all' })
    }
  })

  it('of one node has typed parameters, and keeps the profiles of ioredis', () => {
    const { ioredis } = plainIn({}, 'redis://a?lazyConnect=false&commandTimeout=500&family=IPv6&tls=RedisCloudFixed')
    expect(ioredis).toMatchObject({ lazyConnect: false, commandTimeout: 500, family: 6, tls: 'RedisCloudFixed' })
    expect(sentinelIn({}, 'redis://a?name=m', { sentinels: [{ host: 's' }] }).masterName).toBe('m')
  })

  it.each([
    ['redis://a?colour=red', "Unknown parameter 'colour'"],
    ['redis+sentinel://a?socket_timeout=5', "did you mean 'socketTimeout', in milliseconds?"],
    ['rediss://a?ssl_cert_reqs=none', 'TLS is turned on by ssl=true'],
    ['redis://a?connectTimeout=5s', 'a number of milliseconds'],
    ['redis://a?readFrom=replica', 'no effect without sentinels'],
    ['redis+sentinel://a?port=1', 'no effect'],
    ['redis+sentinel://a/m?master_name=other', 'the name of the master twice'],
    ['rediss://a?ssl=false', 'turns it off'],
    ['sentinel://a;sentinels://b', 'tls twice'],
    ['redis+sentinel://a/m&ssl=true', 'after a ?'],
    ['redis+sentinel://a/m;password=hunter2', 'after a ?'],
    ['redis+sentinel://a/m"', 'a quote'],
    ['redis+sentinel://a/$(MASTER)', 'unexpanded variable'],
    ['redis-sentinel://a?sentinelMasterId=m;ssl=true', 'join parameters with &'],
    ['redis://a?password=hunter2?ssl=true', 'join parameters with &'],
    ['redis://a#ssl=true', '%23'],
    ['redis://a,b', 'several hosts'],
    ['redis://a:1,b:2', 'several hosts'],
    ['redis://a;redis://b', 'got several'],
    ['redis://a/main', 'a database number'],
    ['rediss:/a', 'Malformed'],
    ['"rediss://a', 'nothing before the scheme'],
    ['redis://user:12#hunter2@a:6379', '%23'],
    ['redis://user:12?hunter2@a:6379', '%3F'],
    ['redis://a?password=x#hunter2', '%23'],
    ['redis-sentinel://a?sentinelPassword=x#hunter2', '%23'],
    ['redis+sentinel://a?sentinelPassword=x&hunter2', '%26'],
    ['redis://:hunter2@a?password=hunter22', 'password twice'],
  ])('%s is refused: %s', (url, message) => {
    for (const read of bothWays(url)) {
      expect(read).toThrow(refusal(message))
      expect(read).not.toThrow('hunter2')
    }
  })
})

describe('the environment', () => {
  const list = { REDIS_SENTINELS: 'a' }

  it.each<[Record<string, string>, Record<string, string>]>([
    [{ REDIS_SENTINEL_SERVICE_HOST: 'a:7' }, { REDIS_SENTINELS: 'a:7' }],
    [{ REDIS_SENTINEL_SERVICE_HOST: '"a"', REDIS_SENTINEL_SERVICE_PORT: '"7"' }, { REDIS_SENTINELS: 'a:7' }],
    [
      { ...list, REDIS_USERNAME: 'u\r' },
      { ...list, REDIS_USERNAME: 'u' },
    ],
    [{ REDIS_SENTINELS: '""', REDIS_URL: 'sentinel://a' }, list],
    [
      { ...list, REDIS_SENTINEL_MASTER_NAME: '"m"\r', REDIS_USERNAME: "'u'", REDIS_ZONE: '"z"' },
      { ...list, REDIS_SENTINEL_MASTER_NAME: 'm', REDIS_USERNAME: 'u', REDIS_ZONE: 'z' },
    ],
    [
      { ...list, REDIS_TLS_CA: JSON.stringify(PEM) },
      { ...list, REDIS_TLS_CA: PEM },
    ],
  ])('%j means %j', (typed, clean) => {
    expect(meaningOf(resolveIn({ env: typed }))).toEqual(meaningOf(resolveIn({ env: clean })))
  })

  it.each<[Record<string, string>, string]>([
    [{ REDIS_SENTINELS: 'a 26379' }, "got '26379'"],
    [{ REDIS_SENTINELS: 'a - b' }, "got '-'"],
    [{ REDIS_SENTINELS: '$HOSTS' }, "got '$HOSTS'"],
    [{ REDIS_SENTINELS: 'a:1,password=x;hunter2' }, 'password=******'],
    [{ REDIS_SENTINELS: '[{"host":"a","tls":true}]' }, 'would not turn TLS on'],
    [{ REDIS_SENTINEL_SERVICE_HOST: 'a:1', REDIS_SENTINEL_SERVICE_PORT: '2' }, 'remove one of them'],
    [{ REDIS_URL: ' ' }, 'Expected a URL in REDIS_URL'],
  ])('%j is refused: %s', (env, message) => {
    expect(() => resolveIn({ env })).toThrow(refusal(message))
    expect(() => resolveIn({ env })).not.toThrow('hunter2')
  })

  it('names files in UTF-8, and no other encoding', () => {
    const folder = mkdtempSync(join(tmpdir(), 'spellings-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const passwordIn = (bytes: Buffer) => {
      writeFileSync(join(folder, 'password'), bytes)
      return discover({ env: { ...list, REDIS_PASSWORD_FILE: `"${folder}/password"` } }).readSecrets().password
    }
    expect(passwordIn(Buffer.from('\uFEFFpä\r\n'))).toBe('pä')
    for (const bytes of [Buffer.from('\uFEFFpw', 'utf16le'), Buffer.from('pw', 'utf16le'), Buffer.from('pä', 'latin1')])
      expect(() => passwordIn(bytes)).toThrow(refusal('Save it as UTF-8'))
  })
})

describe('a warning', () => {
  const sentinels = [{ host: 's' }]

  it.each<[Record<string, string>, unknown[], RegExp]>([
    [{}, ['rediss://a', { tls: false }], /turns it off/],
    [{ REDIS_SENTINEL_SERVICE_HOST: 'a', REDIS_URL: 'rediss+sentinel://a' }, [], /REDIS_URL asks for TLS/],
    [{ REDIS_SENTINELS: 'a', REDIS_SENTINEL_PASSWORD: 'pw\n' }, [], /REDIS_SENTINEL_PASSWORD .* white space/],
  ])('is given for %j %j', (env, args, warning) => {
    expect(resolveIn({ env }, ...args).warnings).toEqual([expect.stringMatching(warning)])
  })

  it('is not given where TLS is in use, or turned off by name', () => {
    for (const enableTLSForSentinelMode of [true, false]) {
      expect(resolveIn({}, { sentinels, tls: {}, enableTLSForSentinelMode }).warnings).toBeUndefined()
    }
  })

  it('is emitted once for all clients', () => {
    const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    onTestFinished(() => emit.mockRestore())
    for (const db of [1, 2]) new Redis('rediss://a', { db, tls: false, lazyConnect: true } as never).disconnect()
    expect(emit.mock.calls).toEqual([
      [expect.stringContaining('TLS'), expect.objectContaining({ code: 'SWITCHMASTER_SUSPECT_SETTING' })],
    ])
  })
})

describe('for any settings', () => {
  const host = fc.oneof(fc.constantFrom('a', 's-1.example', 'my_host', '::1', '2001:db8::2'), fc.ipV4())
  const seeds = fc.array(fc.record({ host, port: fc.integer({ min: 1, max: 65535 }) }), { minLength: 1, maxLength: 4 })
  const wrapping = fc.constantFrom(['', ''], ['"', '"'], ["'", "'"], ['\uFEFF', '\r\n'])
  const anyCase = (text: string) => fc.mixedCase(fc.constant(text))

  it('every spelling of a list gives the same sentinels', async () => {
    const separator = fc.constantFrom(',', ';', ' ', '\n', '\r\n', '\t', ' , ', '; ')
    await fc.assert(
      fc.property(seeds, separator, wrapping, (expected, between, [before, after]) => {
        const addresses = expected.map(formatAddress)
        for (const list of [
          `${before}${addresses.join(between)}${after}`,
          addresses.map((address) => `"${address}"`).join(between),
          `'${JSON.stringify(addresses)}'`,
          JSON.stringify(expected, null, 2),
          JSON.stringify(expected.map(({ host, port }) => [host, port])),
        ]) {
          expect(sentinelIn({ env: { REDIS_SENTINELS: list } }).seeds).toEqual(expected)
        }
      }),
      SEEDED,
    )
  })

  it('every spelling of a URL gives the same master, and TLS exactly if it is asked for', async () => {
    const scheme = fc
      .constantFrom('redis+sentinel', 'rediss+sentinel', 'redis-sentinel', 'rediss-sentinel', 'sentinel', 'sentinels')
      .chain(anyCase)
    const name = fc.constantFrom('name', 'master_name', 'sentinelMasterId').chain(anyCase)
    const tls = fc.constantFrom('', '&ssl=true', '&tls=1', '&ssl').chain(anyCase)
    await fc.assert(
      fc.property(seeds, scheme, name, tls, wrapping, (expected, start, parameter, flag, [before, after]) => {
        const url = `${before}${start}://:pw@${expected.map(formatAddress).join()}/2?${parameter}=Main${flag}${after}`
        const hasTls = flag !== '' || /^rediss|s$/i.test(start)
        const secrets = { password: 'pw', ...(hasTls && { tls: {}, sentinelTLS: {} }) }
        for (const read of bothWays(url)) {
          expect(read()).toMatchObject({ seeds: expected, masterName: 'Main', ioredis: { db: 2 } })
          expect(read().readSecrets()).toEqual(secrets)
        }
      }),
      SEEDED,
    )
  })

  it('an unencoded password is read as typed, or refused without being shown', async () => {
    const unit = fc.constantFrom('QX', '12', '+', '#', '/', '?', '&', '=', '@', ':', ';', ',', ' ', '"', '%Q')
    const password = fc.string({ unit, maxLength: 5 }).map((start) => `${start}ZJ`)
    const scheme = fc.constantFrom('redis', 'redis+sentinel', 'redis-sentinel', 'sentinel')
    await fc.assert(
      fc.property(scheme, password, (start, secret) => {
        for (const url of [`${start}://user:${secret}@a:1`, `${start}://a:1?password=${secret}`]) {
          let resolved: Resolved
          try {
            resolved = resolveIn({}, url)
          } catch (error) {
            expect(error).toEqual(refusal(''))
            expect((error as Error).message).not.toMatch(/QX|ZJ/)
            continue
          }
          expect(resolved.readSecrets().password).toBe(secret)
        }
      }),
      { ...SEEDED, numRuns: 1000 },
    )
  })
})
