import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createPool, optionsFromEnv, Redis } from '../../../src/index.js'
import { PEM, resolveIn } from './support.js'

type Env = Record<string, string>

const sentinels = [{ host: 's' }]
const list = { REDIS_SENTINELS: 's' }
const pod = { REDIS_SENTINEL_SERVICE_HOST: '10.0.0.1', REDIS_SENTINEL_SERVICE_PORT: '26379', REDIS_PORT: 'tcp://a:1' }
const REDIS_URL = 'redis+sentinel://:hunter2@s/main/3?durable=true'
const files = { '/url': REDIS_URL, '/password': 'hunter2\n' }

const warningsOf = (env: Env, args: unknown[]) => resolveIn({ env, files }, ...args).warnings ?? []

describe('a setting that loses', () => {
  it.each<[Env, unknown[], RegExp]>([
    [{ ...pod, REDIS_URL }, [], /^REDIS_URL is ignored.* set REDIS_SENTINEL_SERVICE_HOST to an empty string/],
    [{ ...list, REDIS_URL_FILE: '/url' }, [], /^REDIS_URL_FILE is ignored.* unset REDIS_SENTINELS/],
    [{ ...list, REDIS_URL_FILE: '/missing' }, [], /^REDIS_URL_FILE is ignored/],
    [{ S_SERVICE_HOST: 'a', REDIS_URL }, [{ service: 's' }], /^REDIS_URL is ignored.* remove the option service/],
    [{ REDIS_URL, REDIS_PASSWORD: 'hunter22' }, [], /^password in REDIS_URL overrides REDIS_PASSWORD,/],
    [
      { REDIS_URL, REDIS_USERNAME: 'app' },
      [],
      /^REDIS_USERNAME is ignored.* REDIS_URL .*Put the user name into the URL/,
    ],
    [{}, [REDIS_URL, { username: 'app' }], /^The option username is ignored.*Put the user name into the URL/],
    [{ ...pod, ...list, REDIS_URL }, [], /unset REDIS_SENTINELS and set REDIS_SENTINEL_SERVICE_HOST to an empty/],
    [
      { ...pod, S_SERVICE_HOST: 'a', REDIS_URL },
      [{ service: 's' }],
      /remove the option service and set REDIS_SENTINEL_SERVICE_HOST to/,
    ],
    [{ REDIS_URL, REDIS_SENTINEL_MASTER_NAME: 'b' }, [], /^name in REDIS_URL overrides REDIS_SENTINEL_MASTER_NAME,/],
    [{ REDIS_URL }, [{ db: 0 }], /^The option db overrides db in REDIS_URL,/],
    [{ REDIS_URL }, [{ durable: false }], /^The option durable overrides durable in REDIS_URL,/],
    [{ ...list, REDIS_PASSWORD_FILE: '/password' }, [{ password: '' }], /password overrides REDIS_PASSWORD_FILE,/],
    [{ ...list, REDIS_PASSWORD: 'hunter2' }, [{ credentials: () => {} }], /credentials overrides REDIS_PASSWORD,/],
    [{ ...list, REDIS_NAT_MAP: 'a:1=b:2' }, [{ natMap: {} }], /natMap overrides REDIS_NAT_MAP,/],
    [{ ...list, REDIS_ZONE: 'a' }, [{ reads: { zone: 'b' } }], /reads.zone overrides REDIS_ZONE,/],
    [{ ...list, REDIS_TLS_CA: PEM }, [{ tls: { servername: 'a' } }], /^REDIS_TLS_CA is not merged into the option tls/],
    [{ ...list, REDIS_TLS_CA: PEM }, [{ tls: false }], /^REDIS_TLS_CA overrides the option tls,/],
    [{ REDIS_URL: 'redis://a?ssl=off', REDIS_TLS_CA: PEM }, [], /^REDIS_TLS_CA overrides tls in REDIS_URL,/],
    [{ REDIS_URL: 'redis://a', REDIS_SENTINEL_MASTER_NAME: 'b' }, [], /because REDIS_URL names a single server/],
    [{}, [REDIS_URL, { password: 'hunter22' }], /^password in the URL overrides the option password,/],
    [{}, [REDIS_URL, { durable: { replicas: 2 } }], /^durable in the URL overrides the option durable,/],
    [{}, ['redis://a?tls=false', { tls: {} }], /^The option tls overrides tls in the URL,/],
    [{}, [{ sentinels, service: 'cache' }], /^The option service is ignored/],
    [{ ...pod, REDIS_DB: '3' }, [], /^REDIS_DB is not read.* option db/],
    [{ ...pod, REDIS_TLS: 'true' }, [], /^REDIS_TLS is not read.* REDIS_TLS_CA/],
    [{ ...pod, REDIS_HOST: 'a' }, [], /^REDIS_HOST is not read.* REDIS_URL.* REDIS_SENTINEL_SERVICE_HOST to an empty/],
    [{ ...list, REDIS_DB: '3' }, [], /in REDIS_URL\. To use that URL, unset REDIS_SENTINELS\.$/],
    [{ REDIS_URL: 'redis://a', REDIS_DB: '3' }, [], /in REDIS_URL\.$/],
    [{ ...list, REDIS_PASWORD_FILE: '/password' }, [], /set REDIS_PASSWORD_FILE instead/],
    [{ ...list, redis_password: 'hunter2' }, [], /set REDIS_PASSWORD instead/],
    [{ ...list, REDIS_MASTER_NAME: 'b' }, [], /set REDIS_SENTINEL_MASTER_NAME instead/],
    [{ ...list, REDIS_SENTINEL_SERVICE_NAME: 'b' }, [], /set REDIS_SENTINEL_MASTER_NAME instead/],
    [{ ...list, REDIS_SENTINEL_SERVICE: 'b' }, [], /set REDIS_SENTINEL_MASTER_NAME instead/],
    [{ REDIS_SENTINELS: 'a,b', REDIS_SENTINEL_PORT: '27123' }, [], /^REDIS_SENTINEL_PORT is not read.* host:port/],
    [{ REDIS_URL: 'redis://a', REDIS_SENTINEL_HOSTS: 'b:1' }, [], /set REDIS_SENTINELS instead/],
  ])('has one warning without a secret: %j %j', (env, args, warning) => {
    expect(warningsOf(env, args)).toEqual([expect.stringMatching(warning)])
    expect(warningsOf(env, args).join()).not.toContain('hunter2')
  })

  it.each<[Env, unknown[]]>([
    [{ ...pod, ...list, REDIS_PASSWORD: 'a', REDIS_SENTINEL_PASSWORD: 'b', REDIS_TLS_CA: PEM, REDIS_TLS: 'true' }, []],
    [{ ...pod, REDIS_URL, REDIS_PASSWORD: 'a', REDIS_DB: '3' }, [{ sentinels, password: 'b' }]],
    [{ ...pod, REDIS_URL }, [REDIS_URL]],
    [{ ...list, REDIS_GROUP_NAME: 'consumers', REDIS_SERVICE_NAME: 'redis' }, []],
    [{ ...pod, REDIS_SENTINEL_PORT: 'tcp://10.0.0.1:26379' }, []],
    [{ REDIS_SENTINELS: 'a:27123', REDIS_SENTINEL_PORT: '27123' }, []],
    [{ REDIS_URL, REDIS_USERNAME: 'default' }, []],
    [{}, [REDIS_URL, { username: 'default' }]],
    [{ ...pod, REDIS_SENTINEL: 'true', REDIS_TLS_PORT: 'tcp://a:1', REDIS_PREFIX: 'bull' }, []],
    [{ ...pod, REDIS_SENTINEL_SERVICE_HOST: '', REDIS_URL }, []],
    [{ CACHE_SERVICE_HOST: 'a', REDIS_URL }, [{ service: 'cache' }]],
    [{ REDIS_URL, REDIS_PASSWORD_FILE: '/password', REDIS_HOST: 's' }, [{ db: '3', durable: { replicas: 2 } }]],
    [{ ...list, REDIS_DB: '3', REDIS_USER: 'app' }, [{ db: 3, username: 'app' }]],
    [{ ...list, REDIS_DB: '0', REDIS_TLS: 'false', REDIS_URL: '', REDIS_TTL: '5', REDIS_MASTER_NAME: 'mymaster' }, []],
    [{ ...list, REDIS_TLS_CA: PEM }, [{ tls: { ca: PEM } }]],
    [{}, ['redis://a:7000', { host: '127.0.0.1', port: 6379, password: null }]],
    [{}, ['rediss://a?lazyConnect=no', { tls: { servername: 'a' }, lazyConnect: 'off' }]],
  ])('has none if that is deliberate or changes nothing: %j %j', (env, args) => {
    expect(warningsOf(env, args)).toEqual([])
  })

  it('is named in the error if there is no address', () => {
    expect(() => resolveIn({ env: { REDIS_SENTINEL_HOSTS: 'a' } })).toThrow('REDIS_SENTINEL_HOSTS is not read')
  })
})

describe('the process warning', () => {
  const emittedIn = (env: Env): (() => unknown[]) => {
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
    const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    onTestFinished(() => {
      emit.mockRestore()
      vi.unstubAllEnvs()
    })
    return () => emit.mock.calls.map(([message]) => message)
  }

  it.each(['sentinel://s/3', 'redis://a/3'])('is not emitted for a duplicate or a pool of %s', async (url) => {
    const emitted = emittedIn({ REDIS_URL: url })
    new Redis({ lazyConnect: true }).duplicate({ db: 4 })
    await createPool().close()
    expect(emitted()).toEqual([])
  })

  it('names what overrides a SWITCHMASTER_* variable', () => {
    const emitted = emittedIn({ SWITCHMASTER_DB: '2' })
    new Redis('sentinel://s/3', { ...optionsFromEnv(), lazyConnect: true })
    expect(emitted()).toEqual([expect.stringContaining('db in the URL overrides SWITCHMASTER_DB')])
  })
})

it.each([
  ['redis+sentinel://s/mymaster', 0],
  ['redis+sentinel://t/mymaster', 1],
  ['redis+sentinel://s/mymaster/1', 1],
  ['redis+sentinel://:hunter2@s', 1],
  ['redis+sentinel://s?durable=true', 1],
  ['rediss+sentinel://s', 1],
])('an ignored REDIS_URL has a warning only if it differs: %s', (REDIS_URL, count) => {
  expect(warningsOf({ ...list, REDIS_URL }, [])).toHaveLength(count)
})

describe.each([
  ['durable', 'SWITCHMASTER_DURABLE', 'TIMEOUT_MS'],
  ['cache', 'SWITCHMASTER_CACHE', 'TTL_MS'],
])('%s=false in REDIS_URL', (option, variable, tuning) => {
  const env = { REDIS_URL: `redis+sentinel://s?${option}=off`, [`${variable}_${tuning}`]: '5000' }
  const valueIn = (env: Env, more = {}) =>
    Reflect.get(resolveIn({ env }, { ...optionsFromEnv(env), ...more }).ioredis, option)

  it('wins over a tuning variable', () => {
    expect(valueIn(env)).toBe(false)
    expect(valueIn({ ...env, REDIS_URL: `redis://a?${option}=false` })).toBe(false)
  })

  it('loses to an on switch, and does not reach a client with another address', () => {
    expect(valueIn({ ...env, [variable]: 'true' })).toBeTruthy()
    expect(valueIn(env, { [option]: {} })).toBeTruthy()
    expect(valueIn(env, { sentinels })).toBeTruthy()
    expect(valueIn({ ...env, ...list })).toBeTruthy()
  })
})
