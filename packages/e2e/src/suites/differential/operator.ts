// The worker thread that replaces the master. It shares neither a topology nor an event loop with the clients under
// test, so they learn of a switch as the clients of another process would.
import { parentPort, workerData } from 'node:worker_threads'
import { type Options, Redis } from '@switchmaster/client'
import { messageOf } from '../../base/errors.js'
import type { Moment } from './moments.js'

/** What the operator reports while it works. At `stopping`, it goes on once `resume` is set to 1. */
export type OperatorMessage =
  | { readonly moment: Moment; readonly resume: Int32Array }
  | { readonly done: true }
  | { readonly error: string }

const STEPS: Readonly<Record<string, Moment>> = {
  planned: 'requested',
  paused: 'stopping',
  promoted: 'promoted',
  released: 'released',
}

const report = (message: OperatorMessage): void => parentPort?.postMessage(message)

/** This is well below the time after which the master's pause ends by itself. */
const MAX_WAIT_MS = 1500

/**
 * Only what is sent between the pause and the sentinels' choice gets refused. That takes about 100 ms, so programs on a
 * busy machine would miss it if the operator did not wait for them.
 */
const reach = (moment: Moment, awaitsPrograms: boolean): void => {
  const resume = new Int32Array(new SharedArrayBuffer(4))
  report({ moment, resume })
  if (awaitsPrograms && moment === 'stopping') Atomics.wait(resume, 0, 0, MAX_WAIT_MS)
}

const switchOver = async (awaitsPrograms: boolean): Promise<void> => {
  await using redis = new Redis(workerData as Options)
  redis.on('error', () => {})
  await redis.switchover({
    timeoutMs: 40_000,
    onProgress: ({ type }) => {
      const moment = STEPS[type]
      if (moment) reach(moment, awaitsPrograms)
    },
  })
}

parentPort?.on('message', ({ awaitsPrograms }: { awaitsPrograms: boolean }) =>
  switchOver(awaitsPrograms).then(
    () => report({ done: true }),
    (error: unknown) => report({ error: messageOf(error) }),
  ),
)
