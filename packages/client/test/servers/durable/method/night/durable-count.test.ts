import { type Options, Redis } from '@switchmaster/client'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, type LocalOptions, startLocal } from '../../../../../../e2e/src/index.js'
import { ready } from '../../../delivery/staged.js'
import { deadPort, errorsOf, optionsFor, rejection } from '../../../support.js'
import { result, Stage } from '../../stage.js'

let cluster: LocalCluster
const clients: Redis[] = []
afterEach(async () => {
  vi.restoreAllMocks()
  await Promise.all(clients.splice(0).map((redis) => redis.close({ drainMs: 0 })))
  await cluster?.close()
})

const start = async (options: LocalOptions): Promise<[LocalNode, LocalNode]> => {
  cluster = await startLocal({ sentinels: 1, downAfterMs: 60_000, ...options })
  await ready(cluster)
  return cluster.replicas as [LocalNode, LocalNode]
}

const configure = (node: LocalNode, name: string, value: string | number) =>
  cluster.command(node, 'CONFIG', 'SET', name, value)

const sentinelLists = (what: string, holds: (listing: string) => boolean) =>
  until(
    async () =>
      holds(`${await cluster.command(cluster.sentinels[0] as LocalNode, 'SENTINEL', 'REPLICAS', 'mymaster')}`) ||
      undefined,
    { timeoutMs: 25_000, what: `the sentinel to list ${what}` },
  )

const connect = async (options: Options): Promise<Redis> => {
  const redis = new Redis(optionsFor(cluster, options))
  clients.push(redis)
  errorsOf(redis)
  await redis.ping()
  return redis
}

type Replicas = number | 'all'

/** The option and the method, each with a write that may take `timeoutMs`. */
const writers = async (replicas: Replicas, timeoutMs: number, options: Options = {}) => {
  const option = await connect({ ...options, durable: { replicas, timeoutMs } })
  const method = (await connect(options)).durable({ replicas, timeoutMs })
  return [() => option.set('k', 'v'), () => method.set('k', 'v')]
}

const confirms = async (replicas: Replicas, options?: Options) => {
  for (const write of await writers(replicas, 5000, options)) expect(await write()).toBe('OK')
}

/** A new connection with the option keeps its first write back, so the two codes differ. */
const misses = async (replicas: Replicas, expected: object, options?: Options) => {
  for (const write of await writers(replicas, 400, options)) expect(await rejection(write())).toMatchObject(expected)
}

const calls = async (command: string) =>
  Number(
    new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(`${await cluster.command(cluster.master, 'INFO', 'all')}`)?.[1],
  )

it.each(['listed', 'hidden'])(
  'a %s backup replica neither stands in for another, nor holds up a write',
  async (kind) => {
    const [backup, promotable] = await start({ replicas: 2 })
    await configure(backup, 'replica-priority', 0)
    if (kind === 'hidden') await configure(backup, 'replica-announced', 'no')
    await sentinelLists('the change', (listing) =>
      kind === 'hidden' ? !listing.includes(`port,${backup.port}`) : listing.includes('slave-priority,0'),
    )
    await confirms('all', { protocol: 2, stringNumbers: true })

    await cluster.pause(promotable)
    await cluster.command(cluster.master, 'CONFIG', 'RESETSTAT')
    const message = expect.stringContaining(`${backup.port} has replica-priority 0 and cannot stand in for`)
    await misses(1, { asked: 1, reached: 0, message })
    // Two writes have waited for 400 ms each, in slices of 100 ms.
    expect(await calls('wait')).toBeLessThan(30)
    await misses('all', { asked: 1, reached: 0 })
    await cluster.resume(promotable)

    await cluster.pause(backup)
    await confirms(1)
    await confirms('all')
  },
)

it("'all' does not shrink for a new client right after SENTINEL RESET", async () => {
  const [frozen] = await start({ replicas: 2 })
  const sentinel = cluster.sentinels[0] as LocalNode
  // Without INFO the sentinel cannot find the replicas again.
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'default', '-info')
  await cluster.command(sentinel, 'SENTINEL', 'RESET', '*')
  const redis = await connect({ durable: { replicas: 'all', timeoutMs: 2000 }, failover: { reportLoss: false } })
  expect([await redis.set('k', 'v'), redis.topology.replicas]).toEqual(['OK', []])
  await cluster.pause(frozen)
  expect(await rejection(redis.set('k', 'w'))).toMatchObject({ code: 'DURABILITY_NOT_REACHED', asked: 2, reached: 1 })
})

it('a replica that the master and the sentinels name differently counts once, even if it cannot be asked', async () => {
  const [renamed] = await start({ replicas: 2, sentinelConfig: { 'sentinel resolve-hostnames': 'yes' } })
  await configure(renamed, 'replica-announce-ip', 'localhost')
  await cluster.command(renamed, 'CLIENT', 'KILL', 'TYPE', 'master')
  const isRenamed = async () => `${await cluster.command(cluster.master, 'ROLE')}`.includes('localhost') || undefined
  await until(isRenamed, { timeoutMs: 10_000, what: 'the replica to announce its name' })
  const unreachable = { natMap: { [`localhost:${renamed.port}`]: { host: '127.0.0.1', port: await deadPort() } } }
  for (const options of [{}, unreachable]) {
    await confirms('all', options)
    await cluster.pause(renamed)
    await misses('all', { asked: 2, reached: 1 }, options)
    await cluster.resume(renamed)
  }
})

it('a user who may not call ROLE counts every replica, and is warned once', async () => {
  const [frozen] = await start({ replicas: 2 })
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'plain', 'on', '>pw', '~*', '&*', '+@all', '-role')
  const user = { username: 'plain', password: 'pw' }
  await confirms('all', user)
  await cluster.pause(frozen)
  await misses('all', { asked: 2, reached: 1 }, user)
  expect(warn.mock.calls.filter(([message]) => `${message}`.includes('may not call ROLE'))).toHaveLength(1)
})

it('durable() calls a write without a reply executed only once the replicas have it', async () => {
  const stage = await Stage.start(1)
  onTestFinished(() => stage.close())
  cluster = stage.cluster
  await ready(cluster)
  await stage.ask(
    'FUNCTION',
    'LOAD',
    "#!lua name=l\nredis.register_function('bump', function(k) return redis.call('incr', k[1]) end)",
  )
  const redis = await stage.client()
  const bump = (timeoutMs: number) => result(redis.durable({ replicas: 1, timeoutMs }).fcall('bump', 1, 'n'))
  expect(await bump(5000)).toBe(1)
  const withoutReply = async (timeoutMs: number) => {
    const before = await stage.ask('GET', 'n')
    stage.relay.deafen()
    const outcome = bump(timeoutMs)
    await stage.until('the write to be executed', async () => (await stage.ask('GET', 'n')) !== before)
    stage.relay.cut()
    stage.relay.hear()
    return outcome
  }
  expect(await withoutReply(5000)).toBe('REPLY_LOST executed')
  await cluster.pause(cluster.replicas[0] as LocalNode)
  expect(await withoutReply(300)).toBe('DURABILITY_NOT_REACHED unknown')
})
