import { AsyncResource } from 'node:async_hooks'
import type { TimerOptions } from 'node:timers'
import type { ScheduledTask } from '../scheduler.js'
import type { SimulatedProcess } from './process.js'

const MAX_DELAY_MS = 2 ** 31 - 1

export type TimerKind = 'timeout' | 'interval' | 'immediate'

/** What `setTimeout`, `setInterval` and `setImmediate` return in a simulated process. */
export class SimulatedTimer {
  readonly #owner: SimulatedProcess
  readonly #kind: TimerKind
  readonly #callback: () => void
  readonly #ms: number
  readonly #context = new AsyncResource('SimulatedTimer')
  #due: ScheduledTask | undefined
  #isActive = true

  constructor(owner: SimulatedProcess, kind: TimerKind, callback: () => void, ms = 1) {
    this.#owner = owner
    this.#kind = kind
    this.#callback = callback
    this.#ms = ms >= 1 && ms <= MAX_DELAY_MS ? Math.trunc(ms) : 1
    this.ref()
    if (kind === 'immediate') owner.post(this.#fire, 'check')
    else this.#schedule()
  }

  ref(): this {
    if (this.#isActive) this.#owner.resources.set(this, this.#kind === 'immediate' ? 'Immediate' : 'Timeout')
    return this
  }

  unref(): this {
    this.#owner.resources.delete(this)
    return this
  }

  close(): void {
    this.#isActive = false
    if (this.#due) this.#due.task = undefined
    this.unref()
  }

  #schedule(): void {
    const { scheduler } = this.#owner.world
    // Node.js counts from the last whole millisecond, so a timer can fire up to 1 ms early.
    this.#due = scheduler.at(Math.floor(scheduler.now) + this.#ms, () => this.#owner.post(this.#fire, 'timers'))
  }

  readonly #fire = (): void => {
    if (!this.#isActive) return
    if (this.#kind === 'interval') this.#schedule()
    else this.close()
    this.#context.runInAsyncScope(this.#callback)
  }
}

/** The timers of `node:timers/promises`. */
export const timerPromise = <T>(
  owner: SimulatedProcess,
  kind: TimerKind,
  ms: number | undefined,
  value: T,
  { signal, ref = true }: TimerOptions = {},
): Promise<T> =>
  new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    const abort = (): void => {
      timer.close()
      reject(signal?.reason)
    }
    const fire = (): void => {
      signal?.removeEventListener('abort', abort)
      resolve(value)
    }
    const timer = new SimulatedTimer(owner, kind, fire, ms)
    if (!ref) timer.unref()
    signal?.addEventListener('abort', abort, { once: true })
  })
