import { setTimeout as elapse } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, reached } from '../support.js'
import { measured, readsDuring, startReaders } from './support.js'

let cluster: LocalCluster
let redis: Redis
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 5000, network: 'proxied' })
})
afterAll(() => cluster?.close())
beforeEach(async () => {
  redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await reached(redis, 'ready')
  await measured(cluster, redis)
})
afterEach(async () => {
  await redis.close()
  await cluster.heal()
  await cluster.waitHealthy({ hurry: true })
})

/** Writes the time again and again, and reads how old it is there. */
const agesWhile = async (maxLagMs: number, fault: () => Promise<void>): Promise<number[]> => {
  let isOver = false
  const writing = (async () => {
    while (!isOver) {
      await redis.set('time', performance.now())
      await elapse(2)
    }
  })()
  // What a replica has from before would look old, however new it was.
  await elapse(700)
  const commands = redis.from('replicaPreferred', { maxLagMs })
  const ages: number[] = []
  const readers = startReaders(5, async () => {
    const asked = performance.now()
    ages.push(asked - Number(await commands.get('time')))
  })
  await readers.answered(50)
  await fault()
  await readers.answered(300)
  await readers.stop()
  isOver = true
  await writing
  expect(readers.errors).toEqual([])
  return ages
}

/** How long a write takes on a busy machine: what is read says when it was begun. */
const TOLERANCE_MS = 150

it('a replica that is cut off from the master believes to be well, and is left within maxLagMs', async () => {
  const ages = await agesWhile(200, async () => {
    await cluster.isolate(cluster.replicas as LocalNode[], { from: cluster.master })
  })
  console.log(`oldest ${Math.round(Math.max(...ages))} ms`)
  expect(Math.max(...ages)).toBeLessThan(200 + TOLERANCE_MS)
})

it('a replica that lacks more than maxLagBytes is left', async () => {
  const [behind, other] = cluster.replicas as [LocalNode, LocalNode]
  await cluster.isolate(behind, { from: cluster.master })
  await redis.set('big', 'x'.repeat(100_000))
  await elapse(1100)
  const read = () => redis.from('replica', { maxLagBytes: 50_000 }).get('key')
  expect(await readsDuring(cluster, () => Promise.all(Array.from({ length: 50 }, read)))).toEqual({ [other.name]: 50 })
})

it('{ after } sees the write, from the master at first, and from the replicas that have it', async () => {
  await cluster.delay(cluster.master, cluster.replicas as LocalNode[], 100)
  for (let i = 0; i < 20; i++) {
    const write = redis.set('own', i)
    expect(await redis.from('replicaPreferred', { after: write }).get('own')).toBe(String(i))
    await write
    expect(await redis.from('replicaPreferred', { after: write }).get('own')).toBe(String(i))
  }
  const write = redis.set('own', 'last')
  const counts = await readsDuring(cluster, async () => {
    expect(await redis.from('replica', { after: write }).get('own')).toBe('last')
  })
  expect(counts).not.toHaveProperty(cluster.master.name)
})

// The last one goes last: what is under way for five seconds still comes in when the link is healed.
it.each([
  { delayMs: 50, maxLagMs: 500, who: 'replicas' },
  { delayMs: 500, maxLagMs: 200, who: 'the master' },
  { delayMs: 5000, maxLagMs: 200, who: 'the master' },
])('where replicas get everything $delayMs ms late, reads with maxLagMs $maxLagMs go to $who', async (row) => {
  const { delayMs, maxLagMs, who } = row
  await cluster.delay(cluster.master, cluster.replicas as LocalNode[], delayMs)
  const counts = await readsDuring(cluster, async () => {
    const oldest = Math.max(...(await agesWhile(maxLagMs, async () => {})))
    console.log(`oldest ${Math.round(oldest)} ms`)
    expect(oldest).toBeLessThan(maxLagMs + TOLERANCE_MS)
  })
  if (who === 'replicas')
    expect(Object.keys(counts)).toEqual(expect.arrayContaining(cluster.replicas.map(({ name }) => name)))
  else expect(Object.keys(counts)).toEqual([cluster.master.name])
})
