import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { checkServerIdentity, type PeerCertificate } from 'node:tls'
import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { certify, makeCertificates } from '../../../../e2e/src/clusters/certificates.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { codeOf, deadPort, errorsOf, failOver, optionsFor, placeOf, reached, rejection } from '../support.js'

let cluster: LocalCluster
let folder: string
let ca: string
let foreignCa: string
const secrets = { password: 'data-secret', sentinelPassword: 'watch-secret' }

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tls-'))
  const [started, foreign] = await Promise.all([
    startLocal({ replicas: 1, sentinels: 3, tls: true, ...secrets }),
    makeCertificates(folder, '127.0.0.1'),
  ])
  cluster = started
  ca = started.env.REDIS_TLS_CA as string
  foreignCa = foreign.ca
})
afterAll(async () => {
  await cluster?.close()
  await rm(folder, { recursive: true, force: true })
})

/** As docs/security.md has it. */
const byName =
  (names: Readonly<Record<string, string>>) =>
  (host: string, certificate: PeerCertificate): Error | undefined =>
    checkServerIdentity(names[host] ?? host, certificate)

const options = (more: Options): Options => optionsFor(cluster, { ...secrets, lazyConnect: true, ...more })

it('sentinelTLS is for the sentinels, tls with enableTLSForSentinelMode for the data nodes', async () => {
  await using redis = new Redis(options({ sentinelTLS: { ca }, tls: { ca }, enableTLSForSentinelMode: true }))
  expect(await redis.set('key', '1')).toBe('OK')
  expect(redis.stream).toHaveProperty('encrypted', true)
})

it('tls encrypts every connection to the data nodes, without enableTLSForSentinelMode', async () => {
  const secure = options({ sentinelTLS: { ca }, tls: { ca } })
  await using redis = new Redis(secure)
  await using subscriber = redis.duplicate()
  await using pool = createPool(secure)
  // The servers have no other port than that for TLS.
  expect(await redis.durable({ replicas: 1, timeoutMs: 20_000 }).set('key', '2')).toBe('OK')
  expect(await redis.from('replica').get('key')).toBe('2')
  expect(await subscriber.subscribe('news')).toBe(1)
  expect(await pool.use((one) => one.ping())).toBe('PONG')
})

it('a copy of a client without TLS can turn it on with tls', async () => {
  await using plain = new Redis(options({}))
  const more = { sentinelTLS: { ca }, tls: { ca } }
  await using duplicate = plain.duplicate(more)
  await using copy = new Redis({ ...plain.options, ...more } as Options)
  expect([await duplicate.ping(), await copy.ping()]).toEqual(['PONG', 'PONG'])
})

it("a duplicate with its own address keeps the environment's TLS for the passwords that it inherits", async () => {
  vi.stubEnv('REDIS_SENTINELS', cluster.sentinelList)
  vi.stubEnv('REDIS_TLS_CA', ca)
  onTestFinished(() => void vi.unstubAllEnvs())
  await using redis = new Redis({ ...secrets, lazyConnect: true })
  await using duplicate = redis.duplicate({ sentinels: cluster.sentinels.map(placeOf) })
  expect(await duplicate.ping()).toBe('PONG')
})

it('a data node without TLS gets no password, and the error names the option that declares it plain', async () => {
  await using open = await startLocal({ replicas: 0, sentinels: 1, password: 'data-secret' })
  const given = optionsFor(open, { password: 'data-secret', tls: {}, lazyConnect: true, connectTimeout: 500 })
  await using redis = new Redis(given)
  errorsOf(redis)
  expect(String(await rejection(redis.connect()))).toContain('set enableTLSForSentinelMode: false')
  await using plain = new Redis({ ...given, enableTLSForSentinelMode: false, connectTimeout: 10_000 })
  expect(await plain.ping()).toBe('PONG')
})

it('TLS at the sentinels, and none at the data nodes', async () => {
  const { host, port } = cluster.master
  const plain = await deadPort()
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'port', plain)
  try {
    await using redis = new Redis(
      options({
        sentinelTLS: { ca },
        enableTLSForSentinelMode: false,
        natMap: { [`${host}:${port}`]: { host, port: plain } },
      }),
    )
    expect(await redis.ping()).toBe('PONG')
    expect(redis.stream).not.toHaveProperty('encrypted')
  } finally {
    await cluster.command(cluster.master, 'CONFIG', 'SET', 'port', 0)
  }
})

it('TLS at the data nodes, and none at the sentinels', async () => {
  await using open = await startLocal({ replicas: 0, sentinels: 1 })
  const { host, port } = open.master
  const encrypted = await deadPort()
  const { caFile, certFile, keyFile, ca: authority } = await makeCertificates(join(folder, 'data'), host)
  const files = ['tls-ca-cert-file', caFile, 'tls-cert-file', certFile, 'tls-key-file', keyFile]
  await open.command(open.master, 'CONFIG', 'SET', ...files, 'tls-auth-clients', 'no', 'tls-port', encrypted)
  const natMap = { [`${host}:${port}`]: { host, port: encrypted } }
  const tls = { ca: authority }
  await using redis = new Redis(optionsFor(open, { tls, enableTLSForSentinelMode: true, natMap }))
  expect(await redis.ping()).toBe('PONG')
  expect(redis.stream).toHaveProperty('encrypted', true)
})

it('with plainSentinels, no sentinel that speaks TLS can be used', async () => {
  await using redis = new Redis(options({ tls: { ca }, plainSentinels: true }))
  errorsOf(redis)
  expect(codeOf(await rejection(redis.connect()))).toBe('SENTINEL_UNREACHABLE')
})

it('a rediss+sentinel:// URL means TLS on both sides', async () => {
  const url = `rediss+sentinel://:data-secret@${cluster.sentinelList}/${cluster.masterName}`
  await using redis = new Redis(url, { sentinelPassword: 'watch-secret', tls: { ca } })
  expect(await redis.ping()).toBe('PONG')
})

it.each([
  ['the sentinels', () => ({ sentinelTLS: { ca: foreignCa }, tls: { ca }, enableTLSForSentinelMode: true })],
  ['the data nodes', () => ({ sentinelTLS: { ca }, tls: { ca: foreignCa }, enableTLSForSentinelMode: true })],
])('a CA that has not signed the certificates of %s is TLS_FAILED', async (_, tls) => {
  await using redis = new Redis(options(tls()))
  const errors = errorsOf(redis)
  const error = await rejection(redis.connect(), 1500)
  expect(codeOf(error)).toBe('TLS_FAILED')
  expect(error).toMatchObject({ retryable: false })
  expect(errors.map(codeOf)).toContain('TLS_FAILED')
})

it('a seed that is a name is verified as that name, everybody else by address', async () => {
  const [first] = cluster.sentinels
  const asked: string[] = []
  const verify = (host: string, certificate: PeerCertificate): Error | undefined => {
    asked.push(host)
    return checkServerIdentity(host, certificate)
  }
  const sentinels = [{ host: 'localhost', port: first?.port as number, family: 4 }]
  const sentinelTLS = { ca, checkServerIdentity: verify }
  await using redis = new Redis(options({ sentinels, sentinelTLS, tls: { ca }, enableTLSForSentinelMode: true }))
  await redis.connect()
  await until(() => redis.topology.quorum.reachable === 3 || undefined, { timeoutMs: 5000, what: 'three sentinels' })
  expect(asked.sort()).toEqual(['127.0.0.1', '127.0.0.1', 'localhost'])
})

it('a certificate for another name is TLS_FAILED', async () => {
  const tls = { ca, servername: 'other.example' }
  await using redis = new Redis(options({ sentinelTLS: { ca }, tls, enableTLSForSentinelMode: true }))
  errorsOf(redis)
  expect(codeOf(await rejection(redis.connect()))).toBe('TLS_FAILED')
})

it('nodes whose certificates hold a name of their own each are verified by it', async () => {
  await using named = await startLocal({ replicas: 1, sentinels: 1, tls: true })
  const { master } = named
  const [replica] = named.replicas as [LocalNode]
  const [, file] = (await named.command(master, 'CONFIG', 'GET', 'tls-ca-cert-file')) as [string, string]
  const certificates = dirname(file)
  for (const [node, host] of [
    [master, 'localhost'],
    [replica, 'redis-1.example'],
  ] as const) {
    await certify(certificates, node.name, host)
    const [certificate, key] = [join(certificates, `${node.name}.crt`), join(certificates, `${node.name}.key`)]
    await named.command(node, 'CONFIG', 'SET', 'tls-cert-file', certificate, 'tls-key-file', key)
  }
  const trusted = { ca: named.env.REDIS_TLS_CA as string }
  const tls = { ...trusted, checkServerIdentity: byName({ '127.0.0.1': 'redis-1.example' }) }
  const natMap = { [`${master.host}:${master.port}`]: { host: 'localhost', port: master.port } }
  const both = optionsFor(named, { sentinelTLS: trusted, enableTLSForSentinelMode: true, natMap, family: 4 })
  await using redis = new Redis({ ...both, tls })
  expect(await redis.ping()).toBe('PONG')
  expect(redis.stream).toHaveProperty('servername', 'localhost')
  expect(await redis.from('replica').get('key')).toBeNull()
  await using unnamed = new Redis({ ...both, tls: trusted, role: 'slave', lazyConnect: true })
  errorsOf(unnamed)
  expect(codeOf(await rejection(unnamed.connect()))).toBe('TLS_FAILED')
})

it('the environment of a pod is enough, client certificate included, and survives a failover', async () => {
  await using mutual = await startLocal({ replicas: 1, sentinels: 3, tls: 'mutual', ...secrets })
  for (const [name, value] of Object.entries(mutual.env)) vi.stubEnv(name, value)
  try {
    await using redis = new Redis()
    await using copy = redis.duplicate()
    await Promise.all([redis.set('before', '1'), reached(copy, 'ready')])
    await failOver(mutual, redis)
    expect(await redis.set('after', '1')).toBe('OK')
    expect(await copy.get('after')).toBe('1')
  } finally {
    vi.unstubAllEnvs()
  }
})
