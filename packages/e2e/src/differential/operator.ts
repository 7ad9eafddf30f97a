// The worker thread that replaces the master. It shares neither a topology nor an event loop with the clients under
// test, so they learn of a switch as the clients of another process would.
import { parentPort, workerData } from 'node:worker_threads'
import { type Options, Redis } from '@switchmaster/client'
import { messageOf } from '../errors.js'
import type { Moment } from './moments.js'

/** What the operator reports while it works. */
export type OperatorMessage = { readonly moment: Moment } | { readonly done: true } | { readonly error: string }

const STEPS: Readonly<Record<string, Moment>> = {
  planned: 'requested',
  paused: 'stopping',
  promoted: 'promoted',
  released: 'released',
}

const report = (message: OperatorMessage): void => parentPort?.postMessage(message)

const switchOver = async (): Promise<void> => {
  await using redis = new Redis(workerData as Options)
  redis.on('error', () => {})
  await redis.switchover({
    timeoutMs: 40_000,
    onProgress: ({ type }) => {
      const moment = STEPS[type]
      if (moment) report({ moment })
    },
  })
}

parentPort?.on('message', () =>
  switchOver().then(
    () => report({ done: true }),
    (error: unknown) => report({ error: messageOf(error) }),
  ),
)
