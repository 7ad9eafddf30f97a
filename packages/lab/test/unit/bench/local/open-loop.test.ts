import { expect, it } from 'vitest'
import { startAlarm } from '../../../../src/bench/local/measuring/alarm.js'
import { callAtRate } from '../../../../src/bench/local/measuring/open-loop.js'

const LOAD = { perSecond: 1000, durationMs: 20, drainMs: 30 }

it('keeps offering requests that hang or fail, and ends without them', async () => {
  using alarm = await startAlarm()
  const request = async (index: number): Promise<void> => {
    if (index < 5) await new Promise(() => {})
    if (index < 10) throw new Error('rejected')
  }
  expect(await callAtRate(request, LOAD, alarm)).toMatchObject({ operations: 20, unserved: 10 })
})

it('counts the time for which a blocked event loop has kept a request from starting', async () => {
  using alarm = await startAlarm()
  const request = async (index: number): Promise<void> => {
    if (index === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50)
  }
  expect((await callAtRate(request, LOAD, alarm)).p50Ms).toBeGreaterThan(30)
})
