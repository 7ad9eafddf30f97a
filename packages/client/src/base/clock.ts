import { performance } from 'node:perf_hooks'
import timers from 'node:timers'
import { outside } from './outside.js'

/** A fake has another name (node:test) or a `clock` (Jest, Vitest, Sinon). */
const isFake = (timerFunction: { readonly name: string }, name: string): boolean =>
  timerFunction.name !== name || 'clock' in timerFunction

/**
 * An application's tests may install fake timers. The servers keep real time, so the client keeps the real function once
 * it has seen it. It never keeps a fake.
 */
const real = <Args extends unknown[], Result>(name: string, lookUp: () => (...args: Args) => Result) => {
  let kept = lookUp()
  let isReal = !isFake(kept, name)
  return (...args: Args): Result => {
    if (!isReal) {
      kept = lookUp()
      isReal = !isFake(kept, name)
    }
    return kept(...args)
  }
}

const setTimeout = real<[() => void, number], NodeJS.Timeout>('setTimeout', () => timers.setTimeout)
const clearTimeout = real('clearTimeout', () => timers.clearTimeout)
const now = performance.now.bind(performance)

export const setImmediate: (task: () => void) => void = real('setImmediate', () => timers.setImmediate)
export const nextTick: (task: () => void) => void = real('nextTick', () => process.nextTick)
export const queueMicrotask: (task: () => void) => void = real('queueMicrotask', () => globalThis.queueMicrotask)

let realSetTimeout: unknown

/** Whether the application's tests have installed fake timers. */
export const hasFakeTimers = (): boolean => {
  const current = globalThis.setTimeout
  if (current !== realSetTimeout && !isFake(current, 'setTimeout')) realSetTimeout = current
  return current !== realSetTimeout
}

/** The only source of time in this package: tests put their own in its place. */
export interface Clock {
  /** Milliseconds since an arbitrary start; never goes back, whatever happens to the wall clock. */
  now(): number
  /** Calls `task` once after `ms` milliseconds. The returned function cancels it, and may be called at any time. */
  after(ms: number, task: () => void): () => void
  /** The same without keeping the process alive. */
  afterUnref?(ms: number, task: () => void): () => void
}

/** A timer that keeps the process alive only between `ref()` and `unref()`. It starts as after `ref()`. */
export interface Timer {
  ref(): void
  unref(): void
}

export interface TimerClock extends Pick<Clock, 'now'> {
  timer(ms: number, task: () => void): Timer
}

/** A clock for time limits on servers that may be far away. */
export interface Pace {
  readonly clock: Clock
  /** Extends a limit that suits a nearby server by the latency of the network. */
  readonly withLatency: (ms: number) => number
}

/** What a timer of Node.js can hold: anything longer fires at once. */
export const LONGEST_TIMER_MS: number = 2 ** 31 - 1

/**
 * The same for a limit on an answer: in a program that was busy for so long, the answer may lie in its socket still. What
 * has arrived is read between two timers.
 */
export const afterReading = (clock: Clock, ms: number, task: () => void): (() => void) => {
  let cancel = clock.after(ms, () => {
    cancel = clock.after(1, task)
  })
  return () => cancel()
}

/** How finely a program's own time is reckoned. */
const STEP_MS = 100

/**
 * The same for a limit on what takes many answers, one after the other. On a processor that a program is lent now and then,
 * each of them costs it a turn of its loop, however soon it came: a step counts as one, however long it took.
 */
export const afterSteps = (clock: Clock, ms: number, task: () => void): (() => void) => {
  let left = ms
  let cancel = (): void => {}
  const step = (): void => {
    const stepMs = Math.min(left, STEP_MS)
    left -= stepMs
    cancel = clock.after(stepMs, left > 0 ? step : task)
  }
  step()
  return () => cancel()
}

/** The time of day, in milliseconds since 1970: to be told, never to be reckoned with. */
export const timeOfDay = (): number => Date.now()

/** For how many milliseconds the event loop has waited for input so far. */
export const idleMs = (): number => performance.nodeTiming.idleTime

const startTimer = (ms: number, task: () => void): NodeJS.Timeout => outside(() => setTimeout(task, ms))

export const systemClock: Clock & TimerClock = {
  now,
  timer: startTimer,
  after: (ms, task) => {
    const timer = startTimer(ms, task)
    return () => clearTimeout(timer)
  },
  afterUnref: (ms, task) => {
    const timer = startTimer(ms, task).unref()
    return () => clearTimeout(timer)
  },
}
