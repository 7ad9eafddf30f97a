import { Redis } from '@switchmaster/client'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { optionsFor } from '../support.js'

const SLICE_MS = 60
const WRITES = 11

const cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 30_000 })
afterAll(() => cluster.close())

/** Blocks the event loop, and leaves the processor to the servers. */
const block = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, SLICE_MS)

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
