import { describe, expect, it } from 'vitest'
import type { Flags } from '../../../cli/flags.js'
import { settle } from '../../../cli/settings.js'
import { PEM, resolveIn, sentinelIn, shownFor, sourceOf } from './support.js'

const SENTINELS = { REDIS_SENTINELS: 's1' }

describe('TLS of the environment', () => {
  it('is on for both sides', () => {
    const env = { ...SENTINELS, REDIS_TLS_CA: PEM }
    const resolved = sentinelIn({ env })
    expect(resolved.readSecrets()).toEqual({ tls: { ca: PEM }, sentinelTLS: { ca: PEM } })
    expect(resolved.ioredis).toMatchObject({ tls: { ca: PEM }, enableTLSForSentinelMode: true })
    expect(shownFor(resolved, 'tls')).toBe('on (ca)')
    expect(sourceOf(resolved, 'sentinelTLS')).toBe('REDIS_TLS_CA')
  })

  it('takes a client certificate, from files that may be renewed', () => {
    const env = { ...SENTINELS, REDIS_TLS_CERT_FILE: '/c', REDIS_TLS_KEY_FILE: '/k', REDIS_TLS_CA_FILE: '/a' }
    const resolved = sentinelIn({ env, files: { '/a': `${PEM}\n`, '/c': PEM, '/k': PEM } })
    expect(resolved.readSecrets().tls).toEqual({ ca: PEM, cert: PEM, key: PEM })
  })

  it('gives way to the options of each side', () => {
    const env = { ...SENTINELS, REDIS_TLS_CA: PEM }
    const tls = { servername: 'x' }
    expect(sentinelIn({ env }, { tls }).readSecrets()).toEqual({ tls, sentinelTLS: { ca: PEM } })
    expect(sentinelIn({ env }, { sentinelTLS: tls }).readSecrets()).toEqual({ tls: { ca: PEM }, sentinelTLS: tls })
    expect(sentinelIn({ env }, { enableTLSForSentinelMode: false }).readSecrets()).toEqual({ sentinelTLS: { ca: PEM } })
  })

  it('completes a rediss+sentinel:// URL', () => {
    const env = { REDIS_URL: 'rediss+sentinel://s1', REDIS_TLS_CA: PEM }
    expect(sentinelIn({ env }).readSecrets()).toEqual({ tls: { ca: PEM }, sentinelTLS: { ca: PEM } })
    expect(sentinelIn({ env: { REDIS_URL: 'rediss+sentinel://s1' } }).readSecrets()).toEqual({
      tls: {},
      sentinelTLS: {},
    })
  })

  it('is refused by halves', () => {
    const invalid = (message: RegExp) =>
      expect.objectContaining({ code: 'CONFIG_INVALID', message: expect.stringMatching(message) })
    expect(() => resolveIn({ env: { ...SENTINELS, REDIS_TLS_CERT: PEM } })).toThrow(invalid(/without REDIS_TLS_KEY/))
    expect(() => resolveIn({ env: { ...SENTINELS, REDIS_TLS_KEY: PEM } })).toThrow(invalid(/without REDIS_TLS_CERT/))
    expect(() => resolveIn({ env: { ...SENTINELS, REDIS_TLS_CA: '/etc/ca.crt' } })).toThrow(
      invalid(/PEM.*REDIS_TLS_CA_FILE/),
    )
  })
})

describe('TLS of the options', () => {
  const sentinels = [{ host: 's1' }]

  const tls = { servername: 'x' }
  const login = { password: 'a', sentinelPassword: 'b' }
  const provider = () => ({ password: 'a' })
  const refusal = (text: string) =>
    expect.objectContaining({ code: 'CONFIG_INVALID', message: expect.stringContaining(text) })

  it.each<[unknown[], object]>([
    [[{ sentinels, tls, password: 'a' }], { tls }],
    [[{ sentinels, tls, sentinelTLS: tls, ...login }], { tls, sentinelTLS: tls }],
    [[{ sentinels, enableTLSForSentinelMode: true }], { tls: {} }],
    [['redis+sentinel://s1?enableTLSForSentinelMode=true'], { tls: {} }],
    [['rediss://a', { sentinels }], { tls: {} }],
    [['rediss://a', { tls: null }], { tls: {} }],
    [[{ sentinels, sentinelTLS: tls, sentinelPassword: 'b' }], { sentinelTLS: tls }],
    [[{ sentinels, tls, sentinelTLS: false, ...login }], { tls }],
    [[{ sentinels, tls, plainSentinels: true, ...login }], { tls }],
    [['rediss+sentinel://s1?plainSentinels=true', login], { tls: {} }],
    [[{ sentinels, tls: false, sentinelTLS: tls, ...login }], { sentinelTLS: tls }],
    [[{ sentinels, tls, sentinelTLS: tls, enableTLSForSentinelMode: false, ...login }], { sentinelTLS: tls }],
    [[{ sentinels, tls: false, enableTLSForSentinelMode: true, ...login }], {}],
  ])('%j encrypts with %j', (args, expected) => {
    const resolved = resolveIn({}, ...args)
    const { password: _, sentinelPassword: __, ...sides } = resolved.readSecrets()
    expect([sides, resolved.warnings]).toEqual([expected, undefined])
  })

  it.each<[object, string]>([
    [{ tls, sentinelPassword: 'b' }, 'plainSentinels: true'],
    [{ tls, sentinelTLS: null, sentinelCredentials: provider }, 'plainSentinels: true'],
    [{ enableTLSForSentinelMode: true, ...login }, 'plainSentinels: true'],
    [{ sentinelTLS: tls, password: 'a' }, 'enableTLSForSentinelMode: false'],
    [{ tls, enableTLSForSentinelMode: false, sentinelPassword: 'a' }, 'plainSentinels'],
    [{ sentinels: [{ host: 's1', tls }], sentinelPassword: 'a' }, 'sentinelTLS'],
    [{ sentinelTLS: tls, credentials: provider }, 'enableTLSForSentinelMode: false'],
  ])('%j is refused, because the other side has a password', (options, advice) => {
    expect(() => resolveIn({}, { sentinels, ...options })).toThrow(refusal(advice))
  })

  it('protects a password of the environment too, even while its file is empty', () => {
    const env = { ...SENTINELS, REDIS_SENTINEL_PASSWORD_FILE: '/p' }
    expect(() => resolveIn({ env, files: { '/p': '' } }, { tls })).toThrow(refusal('sentinelTLS'))
  })

  it('refuses a password if another address displaces a REDIS_URL with TLS', () => {
    const env = { REDIS_URL: 'rediss+sentinel://s1', REDIS_PASSWORD: 'a' }
    expect(() => resolveIn({ env: { ...env, REDIS_SENTINEL_SERVICE_HOST: 's1' } })).toThrow(refusal('unencrypted'))
    expect(() => settle({ sentinels: 's2' } as Flags, { env, readFile: () => '' })).toThrow(refusal('--url'))
  })
})
