// The worker thread that replaces the master in real time.
import { parentPort, workerData } from 'node:worker_threads'
import type { Options } from '@switchmaster/client'
import type { Moment } from './moments.js'
import { switchOver } from './operator.js'

/** What the operator reports while it works. At `stopping`, it goes on once `resume` is set to 1. */
export type OperatorMessage =
  { readonly moment: Moment; readonly resume: Int32Array } | { readonly error: string | undefined }

const report = (message: OperatorMessage): void => parentPort?.postMessage(message)

/** This is well below the time after which the master's pause ends by itself. */
const MAX_WAIT_MS = 1500

/**
 * Only what is sent between the pause and the sentinels' choice gets paused. That takes about 100 ms, so programs on a
 * busy machine would miss it if the operator did not wait for them.
 */
const reach = (moment: Moment): void => {
  const resume = new Int32Array(new SharedArrayBuffer(4))
  report({ moment, resume })
  if (workerData.awaitsPrograms && moment === 'stopping') Atomics.wait(resume, 0, 0, MAX_WAIT_MS)
}

parentPort?.on('message', async (address: Options) => report({ error: await switchOver(address, reach) }))
