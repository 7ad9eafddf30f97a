import dns from 'node:dns'
import { logTo, Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../../e2e/src/index.js'
import { Relay, Relays } from '../../relay.js'
import { deadPort, errorsOf, next, optionsFor, placeOf, rejection, told } from '../../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 1000 })
})
afterAll(() => cluster?.close())
afterEach(() => vi.restoreAllMocks())

const sentinel = () => placeOf(cluster.sentinels[0] as LocalCluster['master'])
const messageOf = async (redis: Redis) => ((await next(redis, 'error')) as Error).message

/** Every look-up of a name in `delays` takes that long, or never ends. */
const slowNames = (delays: Record<string, number>) => {
  const { lookup } = dns
  vi.spyOn(dns, 'lookup').mockImplementation(((host: string, options: object, done: () => void) => {
    const ms = delays[host]
    if (ms === undefined) lookup(host, options, done)
    else setTimeout(() => lookup('127.0.0.1', options, done), ms)
  }) as never)
}

it('connect() waits for a sentinel and a master that reply after more than a second', async () => {
  await using far = Object.assign(await Relay.to(sentinel()), { latencyMs: 1100 })
  await using relays = await Relays.before(cluster)
  relays.of(cluster.master).latencyMs = 1100
  await using redis = new Redis(
    optionsFor(cluster, { sentinels: [far.place], natMap: relays.natMap, lazyConnect: true }),
  )
  const errors = errorsOf(redis)
  await redis.connect()
  expect({ errors, attempts: [far.passed, relays.of(cluster.master).passed] }).toEqual({ errors: [], attempts: [1, 1] })
})

it('a commandTimeout below the round trip does not end the handshake', async () => {
  await using relays = await Relays.before(cluster)
  relays.of(cluster.master).latencyMs = 150
  await using redis = new Redis(optionsFor(cluster, { natMap: relays.natMap, commandTimeout: 50, lazyConnect: true }))
  await redis.connect()
  expect(await rejection(redis.get('a'))).toMatchObject({ code: 'COMMAND_TIMEOUT' })
})

it('connect() waits for a slow name, unless another seed leads to the master', async () => {
  slowNames({ 'slow.test': 900, 'slower.test': 2500 })
  const { port } = sentinel()
  const sentinels = ['slower.test', 'slow.test'].map((host) => ({ host, port }))
  await using redis = new Redis(optionsFor(cluster, { sentinels, lazyConnect: true, connectTimeout: 2000 }))
  const errors = errorsOf(redis)
  await redis.connect()
  expect(errors).toEqual([])
})

it('commands reject at discoveryTimeoutMs while connect() still waits', async () => {
  await using silent = await Relay.to(sentinel())
  silent.deafen()
  await using redis = new Redis(optionsFor(cluster, { sentinels: [silent.place], timing: { discoveryTimeoutMs: 600 } }))
  const errors = errorsOf(redis)
  expect(await rejection(redis.get('a'))).toMatchObject({ code: 'SENTINEL_UNREACHABLE' })
  expect(errors).toEqual([])
})

it('an address that was never reached gets advice about the network', async () => {
  const natMap = { [`${cluster.master.host}:${cluster.master.port}`]: { host: '127.0.0.1', port: await deadPort() } }
  await using redis = new Redis(optionsFor(cluster, { natMap }))
  errorsOf(redis)
  expect(await messageOf(redis)).toContain('this process needs a route to it, or natMap')
})

it('a master at maxclients is named as such', async () => {
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'maxclients', 1)
  try {
    await using redis = new Redis(optionsFor(cluster))
    errorsOf(redis)
    const message = await messageOf(redis)
    expect(message).toContain('maxclients')
    expect(message).not.toContain('reachable')
  } finally {
    await cluster.command(cluster.master, 'CONFIG', 'SET', 'maxclients', 1000)
  }
})

it('a crash gets no advice about the network, and TILT mode is named when it delays the failover', async () => {
  const [only] = cluster.sentinels as [LocalCluster['master']]
  await using redis = new Redis(optionsFor(cluster, { retryStrategy: () => 100 }))
  const errors = errorsOf(redis) as Error[]
  await redis.ping()
  const warnings: string[] = []
  const stop = logTo({ info: () => {}, warn: (line) => warnings.push(line) })
  await cluster.pause(only)
  // A sentinel enters TILT mode after it has stood still for two seconds.
  await new Promise((resolve) => setTimeout(resolve, 2200))
  await cluster.resume(only)
  await cluster.kill(cluster.master)
  await told(redis, 'sentinel-tilt').finally(stop)
  await until(() => errors.find(({ message }) => message.includes('TILT')), {
    timeoutMs: 5000,
    what: 'TILT in an error',
  })
  expect(warnings.filter((line) => line.includes('TILT'))).toHaveLength(1)
  expect(errors[0]?.message).toContain('until it returns or the sentinels replace it')
  expect(errors.filter(({ message }) => message.includes('reachable'))).toEqual([])
})
