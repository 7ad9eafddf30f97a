import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { HarnessError, messageOf } from '../../base/errors.js'
import { warnOfUnknownOptions } from '../../base/option-checks.js'
import { sleepOrAbort } from '../../base/wait.js'
import type { History, Op } from './history.js'
import { outcomeOf } from './history.js'

/** Writers, where nobody says how many. Each waits for its answer: so many writes are under way at most. */
export const WRITERS: number = 20

/** Options for {@link startWriters}. */
export interface WritersOptions {
  /**
   * Performs one write and resolves on acknowledgement, with the server's `host:port` if known. Each worker has one
   * write in flight, unless `perSecond` is set.
   */
  readonly write: (id: string, worker: number) => Promise<string | undefined>
  /** Number of workers. Default: 20. */
  readonly count?: number
  /** The pause after each acknowledged write, in milliseconds. Default: 5. */
  readonly restMs?: number
  /**
   * The maximum backoff after consecutive failures, in milliseconds; it doubles from 1. A long backoff inflates the
   * measured downtime. Default: 20.
   */
  readonly maxRestMs?: number
  /**
   * Starts this many writes a second in an open loop, whether or not earlier ones have finished. Each write is then its
   * own worker. It excludes `count`, `restMs` and `maxRestMs`. Default: a closed loop.
   */
  readonly perSecond?: number
}

/** Running writers. */
export interface Writers {
  /** The writes done so far. It grows while the writers run. */
  readonly ops: readonly Op[]
  /**
   * Resolves once `count` more writes are acknowledged; rejects after `timeoutMs`. Use it to ensure traffic before a
   * fault.
   */
  acknowledge(count: number, options?: { readonly timeoutMs?: number }): Promise<void>
  /** Stops writing and waits `drainMs` (default: 2000) for writes in flight; the rest count as unknown. Idempotent. */
  stop(options?: { readonly drainMs?: number }): Promise<History>
}

interface Waiter {
  readonly at: number
  readonly resolve: () => void
}

const checkRate = ({ perSecond, count, restMs, maxRestMs }: WritersOptions): void => {
  if (perSecond === undefined) return
  if (!(Number.isFinite(perSecond) && perSecond > 0))
    throw new HarnessError('OPTIONS_INVALID', `Expected perSecond to be a number above 0, got ${perSecond}.`)
  if ((count ?? restMs ?? maxRestMs) !== undefined)
    throw new HarnessError('OPTIONS_INVALID', 'count, restMs and maxRestMs have no effect with perSecond. Remove them.')
}

/**
 * Starts workers that write unique ids, by default in a closed loop: each waits for a reply before its next write.
 *
 * @example
 * ```ts
 * const writers = startWriters({ write: async (id) => void (await redis.rpush('ids', id)) })
 * await writers.acknowledge(500)
 * await cluster.kill(cluster.master)
 * await cluster.events.waitFor(isPromotion)
 * await writers.acknowledge(500)
 * const history = await writers.stop()
 * ```
 */
export const startWriters = (options: WritersOptions): Writers => {
  warnOfUnknownOptions('startWriters()', options, {
    write: true,
    count: true,
    restMs: true,
    maxRestMs: true,
    perSecond: true,
  })
  checkRate(options)
  const { write, count = WRITERS, restMs = 5, maxRestMs = 20, perSecond } = options
  const startedAt = performance.now()
  const ops: Op[] = []
  const pending = new Map<number, { readonly id: string; readonly tInvoke: number }>()
  const stopping = new AbortController()
  // One for each worker that rests.
  setMaxListeners(count, stopping.signal)
  const waiters = new Set<Waiter>()
  let acks = 0

  const record = (op: Op): void => {
    ops.push(op)
    if (op.outcome !== 'ok') return
    acks++
    for (const waiter of waiters) if (acks >= waiter.at) waiter.resolve()
  }

  const attempt = async (worker: number, id: string): Promise<boolean> => {
    const tInvoke = performance.now()
    pending.set(worker, { id, tInvoke })
    const base = { worker, id, tInvoke }
    let op: Op
    try {
      const server = await write(id, worker)
      const tDone = performance.now()
      op = { ...base, tDone, outcome: 'ok', ...(server === undefined ? {} : { server }) }
    } catch (error) {
      op = { ...base, tDone: performance.now(), outcome: outcomeOf(error), error: messageOf(error) }
    }
    // Once the history is closed, a late answer is no part of it.
    if (pending.delete(worker)) record(op)
    return op.outcome === 'ok'
  }

  const work = async (worker: number): Promise<void> => {
    let failures = 0
    for (let sequence = 0; !stopping.signal.aborted; sequence++) {
      failures = (await attempt(worker, `${worker}-${sequence}`)) ? 0 : failures + 1
      const rest = failures === 0 ? restMs : Math.min(2 ** (failures - 1), maxRestMs)
      await sleep(rest, undefined, { signal: stopping.signal }).catch(() => {})
    }
  }

  const workAtRate = async (intervalMs: number): Promise<void> => {
    const attempts: Promise<boolean>[] = []
    while (!stopping.signal.aborted) {
      // A late timer starts all the writes that are due, so that a busy process keeps the rate.
      const due = (performance.now() - startedAt) / intervalMs
      for (let worker = attempts.length; worker <= due; worker++) attempts.push(attempt(worker, `${worker}-0`))
      await sleepOrAbort(intervalMs, stopping.signal)
    }
    await Promise.all(attempts)
  }

  const workers = perSecond
    ? workAtRate(1000 / perSecond)
    : Promise.all(Array.from({ length: count }, (_, worker) => work(worker)))

  const finish = async (drainMs: number): Promise<History> => {
    const stoppedAt = performance.now()
    stopping.abort()
    const drained = new AbortController()
    await Promise.race([workers, sleep(drainMs, undefined, { signal: drained.signal }).catch(() => {})])
    drained.abort()
    for (const [worker, { id, tInvoke }] of pending) {
      record({ worker, id, tInvoke, tDone: performance.now(), outcome: 'unknown', error: 'no reply received' })
    }
    pending.clear()
    return { startedAt, stoppedAt, ops }
  }
  let finished: Promise<History> | undefined

  return {
    ops,
    acknowledge: (more, wait = {}) =>
      new Promise((resolve, reject) => {
        warnOfUnknownOptions('acknowledge()', wait, { timeoutMs: true })
        const { timeoutMs = 30_000 } = wait
        const settle = (then: () => void) => () => {
          clearTimeout(timer)
          waiters.delete(waiter)
          then()
        }
        const waiter: Waiter = { at: acks + more, resolve: settle(resolve) }
        const tooFew = () => reject(new Error(`Fewer than ${more} writes were acknowledged within ${timeoutMs} ms.`))
        const timer = setTimeout(settle(tooFew), timeoutMs)
        waiters.add(waiter)
      }),
    stop: (wait = {}) => {
      warnOfUnknownOptions('stop()', wait, { drainMs: true })
      finished ??= finish(wait.drainMs ?? 2_000)
      return finished
    },
  }
}
