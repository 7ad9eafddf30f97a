import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { judge, type LocalCluster, readFinalState, startLocal, startWriters } from '../../src/index.js'

const SMALL = { replicas: 0, sentinels: 1, downAfterMs: 60_000 }

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ ...SMALL, network: 'proxied' })
})
afterAll(() => cluster?.close())
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it.each(['cluster', 'place'])("a %s's env overrides a cluster that the shell names", async (key) => {
  await using other = await startLocal(SMALL)
  const source = key === 'place' ? await cluster.place('app') : cluster
  vi.stubEnv('REDIS_SENTINELS', other.sentinelList)
  vi.stubEnv('CACHE_URL', `redis://${other.master.host}:${other.master.port}`)
  for (const [name, value] of Object.entries(source.env)) vi.stubEnv(name, value)
  await using discovered = new Redis()
  await using byUrl = new Redis(process.env.CACHE_URL as string)
  await using byEmptyUrl = new Redis(process.env.REDIS_URL as string)
  await Promise.all([discovered, byUrl, byEmptyUrl].map((redis) => redis.incr(key)))
  expect(await cluster.command(cluster.master, 'GET', key)).toBe('3')
  expect(await other.command(other.master, 'DBSIZE')).toBe(0)
})

it('each call warns once of an unknown option, and of no other', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  const typo: object = { timeout: 1 }
  await using own = await startLocal({ ...SMALL, network: 'proxied', ...typo })
  await own.waitHealthy({ hurry: true, ...typo })
  await own.findMaster(typo)
  await expect(own.failover({ timeoutMs: 1, ...typo })).rejects.toThrow()
  const writers = startWriters({ write: async () => undefined, ...typo })
  await writers.acknowledge(1, typo)
  const evidence = { history: await writers.stop(typo), final: await readFinalState(own, 'ids'), events: [] }
  judge({ scenario: 'none', driver: 'local', client: 'none' }, evidence, typo)
  await own.kill(own.master)
  await own.start(own.master, typo)
  await own.isolate(own.master, typo)
  await own.events.waitFor(() => true, typo)
  const calls = 'startLocal waitHealthy findMaster failover startWriters acknowledge stop judge start isolate waitFor'
  expect(warn.mock.calls.map(([message]) => String(message).split('.')[0])).toEqual(
    calls.split(' ').map((call) => `${call}() ignores the unknown option timeout`),
  )
})

it.each<object>([{ direction: 'inbound' }, { how: 'reject' }, { tls: 'mutal' }])('%j is refused', async (options) => {
  const call = 'tls' in options ? startLocal(options as object) : cluster.isolate(cluster.master, options)
  await expect(call).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
})

it("the client cannot take the harness's connections for an application's plain ioredis", async () => {
  const [channel, traced] = ['tracing:ioredis:connect:start', vi.fn()]
  subscribe(channel, traced)
  onTestFinished(() => void unsubscribe(channel, traced))
  await using own = await startLocal(SMALL)
  await own.findMaster()
  expect(traced).not.toHaveBeenCalled()
})
