import { connect } from 'node:net'
import { Redis } from '@switchmaster/client'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { optionsFor } from '../support.js'

const SLICE_MS = 60
const WRITES = 11

const cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 30_000 })
afterAll(() => cluster.close())

/** Blocks the event loop, and leaves the processor to the servers. */
const block = (ms = SLICE_MS): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

it.for([
  ['setImmediate', (work: () => void) => setImmediate(work)],
  ['a timer', (work: () => void) => setTimeout(work, 1)],
] as const)('a write takes one turn in a program that %s keeps busy in every turn', async ([, schedule]) => {
  const redis = new Redis(optionsFor(cluster))
  let turns = 0
  let isOver = false
  onTestFinished(() => {
    isOver = true
    redis.disconnect()
  })
  await redis.ping()
  const work = (): void => {
    if (isOver) return
    schedule(work)
    turns++
    block()
  }
  schedule(work)
  const taken: number[] = []
  while (taken.length < WRITES) {
    const before = turns
    await redis.incr('counter')
    taken.push(turns - before)
  }
  // The first writes find out that the program is busy.
  expect(taken.filter((each) => each <= 1).length, taken.join()).toBeGreaterThan(WRITES / 2)
})

it('acknowledges the writes from before a failover that takes place within one of many busy turns', async () => {
  const redis = new Redis(optionsFor(cluster))
  const sentinel = connect(cluster.sentinels[0].port, cluster.sentinels[0].host)
  const master = connect(cluster.master.port, cluster.master.host)
  onTestFinished(() => {
    master.destroy()
    sentinel.destroy()
    redis.disconnect()
  })
  await redis.ping()
  await cluster.waitHealthy({ hurry: true })
  const failOverUnseen = (): void => {
    sentinel.write(`SENTINEL FAILOVER ${cluster.masterName}\r\n`)
    block(1000)
    // With this write of another client, the offsets cannot show that ours have survived.
    master.write('INCR other\r\n')
    block()
  }
  const writes: Promise<unknown>[] = []
  await new Promise<void>((resolve) => {
    const work = (left: number): void => {
      setImmediate(() => (left > 0 ? work(left - 1) : resolve()))
      block()
      if (left === 0) failOverUnseen()
      writes.push(redis.incr('turns').catch(String))
    }
    setImmediate(work, WRITES)
  })
  expect(await Promise.all(writes)).toEqual(writes.map((_, index) => index + 1))
})
