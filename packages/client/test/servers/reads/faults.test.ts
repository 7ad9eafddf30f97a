import { Redis } from '@switchmaster/client'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { isPromotion, type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { codeOf, errorsOf, failOver, optionsFor, reached, rejection } from '../support.js'
import { measured, readsDuring, startReaders } from './support.js'

const POLICIES = ['masterPreferred', 'replica', 'replicaPreferred', 'nearest'] as const

let cluster: LocalCluster
let redis: Redis
beforeEach(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 1500 })
  redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await reached(redis, 'ready')
  await redis.set('key', 'value')
  await replicated(cluster)
  await measured(cluster, redis)
})
afterEach(async () => {
  await redis?.close()
  await cluster?.close()
})

/** Readers of every policy, none of whom may get an error, or anything but the value. */
const readAll = async (fault: (answered: (more: number) => Promise<void>) => Promise<void>) => {
  const readers = POLICIES.map((from) => startReaders(5, () => redis.from(from).get('key')))
  const answered = async (more: number) => {
    await Promise.all(readers.map((each) => each.answered(more)))
  }
  await answered(50)
  await fault(answered)
  await answered(50)
  await Promise.all(readers.map((each) => each.stop()))
  expect(readers.map(({ errors }) => errors)).toEqual([[], [], [], []])
  for (const { reads } of readers) expect(new Set(reads.map(({ value }) => value))).toEqual(new Set(['value']))
  const slowest = readers.map(({ reads }) => Math.round(Math.max(...reads.map(({ tookMs }) => tookMs))))
  console.log(POLICIES.map((from, index) => `${from} ${slowest[index]} ms`).join(', '))
  return Object.fromEntries(POLICIES.map((from, index) => [from, slowest[index] as number]))
}

it('kill -9 of a replica: no read fails, and it answers again when it is back', async () => {
  const [killed] = cluster.replicas as [LocalNode]
  await readAll(async (answered) => {
    await cluster.kill(killed)
    await answered(100)
  })
  await cluster.start(killed)
  await cluster.waitHealthy({ hurry: true })
  await measured(cluster, redis)
})

it("kill -9 of all replicas: 'replicaPreferred' goes on with the master, 'replica' when one is back", async () => {
  await using strict = new Redis(optionsFor(cluster, { readFrom: 'replica', timing: { discoveryTimeoutMs: 500 } }))
  await reached(strict, 'ready')
  await measured(cluster, strict)
  const readers = startReaders(5, () => redis.from('replicaPreferred').get('key'))
  await readers.answered(50)
  const [killed] = cluster.replicas as [LocalNode]
  await Promise.all(cluster.replicas.map((replica) => cluster.kill(replica)))
  expect(codeOf(await rejection(strict.get('key')))).toBe('NO_REPLICA_AVAILABLE')
  await readers.answered(100)
  await cluster.start(killed)
  expect(await until(() => strict.get('key'), { timeoutMs: 10_000, what: 'the replica to answer' })).toBe('value')
  await readers.stop()
  expect(readers.errors).toEqual([])
  expect(new Set(readers.reads.map(({ value }) => value))).toEqual(new Set(['value']))
  // After a second the master gets whatever waits for a replica: here nothing was to wait.
  expect(Math.max(...readers.reads.map(({ tookMs }) => tookMs))).toBeLessThan(1000)
})

it('kill -9 of the master: no read fails, and replicas answer before there is a new one', async () => {
  const since = performance.now()
  let isPromoted = false
  const slowest = await readAll(async (answered) => {
    const promotion = cluster.events.waitFor(isPromotion, { since }).then(() => {
      isPromoted = true
    })
    await cluster.kill(cluster.master)
    await answered(20)
    expect(isPromoted).toBe(false)
    await promotion
    await answered(100)
  })
  expect(slowest.replica).toBeLessThan(1000)
})

it('SENTINEL FAILOVER: no read fails, and the old replica that is master now answers no reads of replicas', async () => {
  await readAll(async () => {
    await failOver(cluster, redis)
  })
  await cluster.waitHealthy({ hurry: true })
  await measured(cluster, redis)
  const counts = await readsDuring(cluster, () =>
    Promise.all(Array.from({ length: 50 }, () => redis.from('replica').get('key'))),
  )
  expect(counts).not.toHaveProperty(cluster.master.name)
})

it('a frozen replica is left, and what it owes is asked of the others', async () => {
  const [frozen] = cluster.replicas as [LocalNode]
  const slowest = await readAll(async (answered) => {
    await cluster.pause(frozen)
    await answered(200)
  })
  // The next question how far it is, and the time that it has for its answer.
  expect(Math.max(...Object.values(slowest))).toBeLessThan(3000)
  await cluster.resume(frozen)
})

it('a replica that has to copy everything anew answers nothing before it has it, even where nobody else does', async () => {
  const [copying, other] = cluster.replicas as [LocalNode, LocalNode]
  await cluster.kill(copying)
  // More than the backlog holds.
  await Promise.all(Array.from({ length: 100 }, (_, index) => redis.set(`filling:${index}`, 'x'.repeat(1_000_000))))
  await redis.set('key', 'newer')
  await replicated(cluster)
  const readers = startReaders(20, () => redis.from('replica').get('key'))
  await readers.answered(20)
  // It is up for that long without its data.
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'repl-diskless-sync', 'yes', 'repl-diskless-sync-delay', 2)
  await cluster.kill(other)
  await cluster.start(copying)
  await readers.answered(40)
  await cluster.start(other)
  await cluster.waitHealthy({ hurry: true })
  await measured(cluster, redis)
  await readers.stop()
  expect(readers.errors).toEqual([])
  expect(new Set(readers.reads.map(({ value }) => value))).toEqual(new Set(['newer']))
})
