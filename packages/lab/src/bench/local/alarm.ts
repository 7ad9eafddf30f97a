import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { monotonicNow } from '../../harness.js'

/**
 * A timer that is accurate to about 0.1 ms, where `setTimeout` can be a whole millisecond late. Another thread does the
 * sleeping, so the event loop neither blocks nor spins.
 */
export interface Alarm extends Disposable {
  /** Resolves when `monotonicNow()` has reached this time. Only one call may be pending. */
  until(at: number): Promise<void>
}

/** The thread is given as source, so that it also starts from the TypeScript files in tests. */
const THREAD = `
  const { parentPort } = require('node:worker_threads')
  const cell = new Int32Array(new SharedArrayBuffer(4))
  parentPort.on('message', (at) => {
    Atomics.wait(cell, 0, 0, at - Number(process.hrtime.bigint()) / 1e6)
    parentPort.postMessage(0)
  })`

export const startAlarm = async (): Promise<Alarm> => {
  const thread = new Worker(THREAD, { eval: true })
  await once(thread, 'online')
  return {
    async until(at) {
      while (monotonicNow() < at) {
        thread.postMessage(at)
        await once(thread, 'message')
      }
    },
    [Symbol.dispose]: () => void thread.terminate(),
  }
}
