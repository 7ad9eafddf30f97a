import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { monotonicNow } from '@switchmaster/e2e/internal'

/**
 * A timer that is accurate to about 0.1 ms, where `setTimeout` can be a whole millisecond late. Another thread does the
 * sleeping, so the event loop stays free.
 */
export interface Alarm extends Disposable {
  /** Resolves when `monotonicNow()` has reached this time. Only one call may be pending. */
  until(at: number): Promise<void>
}

/** Waking both threads takes about this long. The sleep ends earlier by as much, and any remainder is a busy wait. */
const WAKE_UP_MS = 0.12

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
      if (monotonicNow() < at - WAKE_UP_MS) {
        thread.postMessage(at - WAKE_UP_MS)
        await once(thread, 'message')
      }
      while (monotonicNow() < at);
    },
    [Symbol.dispose]: () => void thread.terminate(),
  }
}
