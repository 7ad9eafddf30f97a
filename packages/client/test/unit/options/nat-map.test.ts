import type { PeerCertificate } from 'node:tls'
import { describe, expect, it } from 'vitest'
import { resolveIn, sentinelIn, sourceOf } from './support.js'

const env = { REDIS_SENTINELS: 's1', REDIS_NAT_MAP: '10.0.0.1:6379=127.0.0.1:7000, [fd00::1]:6379=[::1]:7001,' }
const natMap = { '10.0.0.1:6379': { host: '127.0.0.1', port: 7000 }, '[fd00::1]:6379': { host: '::1', port: 7001 } }

describe('REDIS_NAT_MAP', () => {
  it('says where to reach what the sentinels announce', () => {
    const resolved = sentinelIn({ env })
    expect(resolved.ioredis.natMap).toEqual(natMap)
    expect(sourceOf(resolved, 'natMap')).toBe('REDIS_NAT_MAP')
  })

  it('gives way to the option, and says nothing of addresses that the program names itself', () => {
    const mine = { '10.0.0.1:6379': { host: 'h', port: 1 } }
    expect(sentinelIn({ env }, { natMap: mine }).ioredis.natMap).toEqual(mine)
    expect(sentinelIn({ env }, { sentinels: [{ host: 'x' }] }).ioredis.natMap).toBeUndefined()
  })

  it.each(['10.0.0.1:6379', '10.0.0.1=127.0.0.1:7000', 'a:1=b', 'a:1=b:2=c:3', '=', 'a:1=b:99999'])(
    'refuses %j',
    (map) => {
      expect(() => resolveIn({ env: { ...env, REDIS_NAT_MAP: map } })).toThrow(/REDIS_NAT_MAP/)
    },
  )
})

describe('with REDIS_NAT_MAP and TLS', () => {
  const tunnelled = {
    REDIS_SENTINELS: '127.0.0.1:7001',
    REDIS_NAT_MAP: 'redis-0.shop:6379=127.0.0.1:7000,redis-1.shop:6379=gateway:7000',
    REDIS_TLS_CA: '-----BEGIN CERTIFICATE-----',
  }

  it.each([
    ['127.0.0.1', 'redis-0.shop', true],
    ['gateway', 'gateway', true],
    ['127.0.0.1', 'redis-1.shop', false],
    ['127.0.0.1', 'stranger', false],
    ['elsewhere', 'redis-0.shop', false],
  ])('at %s, a certificate for %s is accepted: %s', (host, name, isAccepted) => {
    const { tls, sentinelTLS } = sentinelIn({ env: tunnelled }).readSecrets()
    const certificate = { subject: {}, subjectaltname: `DNS:${name}` } as PeerCertificate
    for (const side of [tls, sentinelTLS])
      expect(side?.checkServerIdentity?.(host, certificate)).toEqual(isAccepted ? undefined : expect.any(Error))
  })

  it("a program's own check wins", () => {
    const checkServerIdentity = (): undefined => undefined
    expect(sentinelIn({ env: tunnelled }, { tls: { checkServerIdentity } }).readSecrets().tls).toEqual({
      checkServerIdentity,
    })
  })
})
