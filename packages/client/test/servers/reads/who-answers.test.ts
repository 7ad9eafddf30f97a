import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { connectionsOf, optionsFor, reached } from '../support.js'
import { measured, namesOf, readsDuring } from './support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 1500 })
  await cluster.command(cluster.master, 'SET', 'key', 'value')
  await replicated(cluster)
})
afterAll(() => cluster?.close())

/** Those of our clients: the harness and the servers speak RESP2. */
const connections = async (): Promise<number[]> => {
  const lists = await Promise.all(cluster.nodes.map((node) => connectionsOf(cluster, node)))
  return lists.map((list) => list.filter(({ resp }) => resp === '3').length)
}
const nothingLeft = () =>
  until(async () => (await connections()).every((count) => count === 0) || undefined, {
    timeoutMs: 2000,
    what: 'all connections to be closed',
  })

const hundred = (read: () => Promise<unknown>) => Promise.all(Array.from({ length: 100 }, read))

it("by default the master answers, and there is no other connection than the client's own", async () => {
  await using redis = new Redis(optionsFor(cluster))
  await reached(redis, 'ready')
  expect(await readsDuring(cluster, () => hundred(() => redis.get('key')))).toEqual({ [cluster.master.name]: 100 })
  expect(await readsDuring(cluster, () => hundred(() => redis.from('master').get('key')))).toEqual({
    [cluster.master.name]: 100,
  })
  expect(await connections()).toEqual([1, 0, 0])
})

it("with readFrom 'replica' the first read opens the connections, and both replicas answer", async () => {
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replica' }))
  await reached(redis, 'ready')
  expect(await connections()).toEqual([1, 0, 0])
  expect(Object.keys(await readsDuring(cluster, () => redis.get('key')))).not.toContain(cluster.master.name)
  await measured(cluster, redis)
  const counts = await readsDuring(cluster, () => hundred(() => redis.get('key')))
  expect(Object.keys(counts)).toEqual(namesOf(cluster.replicas))
  // One at the master for the question how far it is.
  expect(await connections()).toEqual([2, 1, 1])
  expect(await redis.getBuffer('key')).toEqual(Buffer.from('value'))
  expect(await redis.call('GET', 'key')).toBe('value')
})

it('a call can have its own: the others stay with the master', async () => {
  await using redis = new Redis(optionsFor(cluster))
  await reached(redis, 'ready')
  await measured(cluster, redis)
  expect(Object.keys(await readsDuring(cluster, () => hundred(() => redis.from('replica').get('key'))))).toEqual(
    namesOf(cluster.replicas),
  )
  const near = await readsDuring(cluster, () => hundred(() => redis.from('nearest').get('key')))
  expect(Object.keys(near).length).toBeGreaterThan(0)
  expect(await readsDuring(cluster, () => hundred(() => redis.get('key')))).toEqual({ [cluster.master.name]: 100 })
})

it('what writes, and what is bound to one connection, stays with the master', async () => {
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replica' }))
  await reached(redis, 'ready')
  const master = { [cluster.master.name]: 1 }
  expect(await redis.set('written', '1')).toBe('OK')
  expect(await readsDuring(cluster, () => redis.eval("return redis.call('GET', KEYS[1])", 1, 'key'))).toEqual(master)
  expect(await readsDuring(cluster, () => redis.multi().get('key').exec())).toEqual(master)
  expect(await readsDuring(cluster, () => redis.pipeline().set('key', 'value').get('key').exec())).toEqual(master)
  expect(
    await readsDuring(cluster, async () => {
      await redis.watch('key')
      await redis.get('key')
      await redis.unwatch()
    }),
  ).toEqual(master)
  expect(
    await readsDuring(cluster, async () => {
      await redis.multi({ pipeline: false })
      await redis.get('key')
      expect(await redis.exec()).toEqual([[null, 'value']])
    }),
  ).toEqual(master)
  await redis.rpush('list', 'job')
  expect(await redis.blpop('list', 1)).toEqual(['list', 'job'])
  const [, keys] = await redis.scan(0, 'COUNT', 1000)
  expect(keys).toContain('key')
})

it('a pipeline that only reads goes to replicas, with its answers in order', async () => {
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replica' }))
  await reached(redis, 'ready')
  await redis.mset('a', '1', 'b', '2')
  await replicated(cluster)
  const counts = await readsDuring(cluster, async () => {
    expect(await redis.pipeline().get('a').get('b').strlen('b').exec()).toEqual([
      [null, '1'],
      [null, '2'],
      [null, 1],
    ])
  })
  expect(Object.keys(counts)).not.toContain(cluster.master.name)
})

it('the database that the client has selected is the one that is read', async () => {
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replica', db: 1 }))
  await reached(redis, 'ready')
  await redis.set('where', 'one')
  await redis.select(2)
  await redis.set('where', 'two')
  await replicated(cluster)
  expect(await redis.get('where')).toBe('two')
  await redis.select(1)
  expect(await redis.get('where')).toBe('one')
})

it.each([
  ['its own', (redis: Redis) => redis],
  ['of from()', (redis: Redis) => redis.from('nearest')],
  ['of with()', (redis: Redis) => redis.with({ resend: 'all' })],
])('a lazy client is connected by its first pipeline, %s, and once', async (_whose, commandsOf) => {
  const redis = new Redis(optionsFor(cluster, { lazyConnect: true, readFrom: 'nearest' }))
  expect(await commandsOf(redis).pipeline().get('key').exec()).toEqual([[null, 'value']])
  expect(redis.status).toBe('ready')
  await redis.close()
  await nothingLeft()
})

it.each(['close', 'quit', 'disconnect'] as const)('%s() leaves no connection', async (way) => {
  const redis = new Redis(optionsFor(cluster, { readFrom: 'replicaPreferred' }))
  await reached(redis, 'ready')
  await measured(cluster, redis)
  const read = redis.get('key').catch(() => {})
  await redis[way]()
  await read
  await reached(redis, 'end')
  await nothingLeft()
  await expect(redis.get('key')).rejects.toThrow('Connection is closed.')
})

it('after it was closed, a client that connects again reads from replicas again', async () => {
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replica' }))
  await reached(redis, 'ready')
  expect(await redis.get('key')).toBe('value')
  redis.disconnect()
  await reached(redis, 'end')
  await redis.connect()
  await measured(cluster, redis)
  expect(Object.keys(await readsDuring(cluster, () => hundred(() => redis.get('key'))))).toEqual(
    namesOf(cluster.replicas),
  )
})

it("without a replica 'replica' says so, and 'replicaPreferred' asks the master", async () => {
  await using lonely = await startLocal({ replicas: 0, sentinels: 1 })
  await using redis = new Redis(optionsFor(lonely, { timing: { discoveryTimeoutMs: 200 } }))
  await reached(redis, 'ready')
  expect(await redis.from('replicaPreferred').get('key')).toBeNull()
  await expect(redis.from('replica').get('key')).rejects.toMatchObject({ code: 'NO_REPLICA_AVAILABLE' })
})
