import { LONGEST_TIMER_MS, type Timer, type TimerClock } from '../base/clock.js'

/** What can time out. */
export interface Expiring {
  reject(error: Error): void
}

/** One running time limit, linked to its neighbours so that it can be cancelled in any order. */
export class Timeout {
  readonly target: Expiring
  readonly deadline: number
  readonly createError: () => Error
  /** `undefined` once it has expired or has been cancelled. */
  list: List | undefined
  previous: Timeout | undefined
  next: Timeout | undefined

  constructor(target: Expiring, deadline: number, createError: () => Error, list: List) {
    this.target = target
    this.deadline = deadline
    this.createError = createError
    this.list = list
    this.previous = list.last
  }
}

/** The timeouts with one duration. They expire in the order of their start, so one timer serves them all. */
interface List {
  readonly ms: number
  first: Timeout | undefined
  last: Timeout | undefined
  timer: Timer | undefined
}

/** Time limits that share their timers. As with a timer of its own, a running limit keeps the process alive. */
export class Timeouts {
  readonly #clock: TimerClock
  readonly #lists = new Map<number, List>()

  constructor(clock: TimerClock) {
    this.#clock = clock
  }

  start(target: Expiring, ms: number, createError: () => Error): Timeout {
    const list = this.#lists.get(ms) ?? this.#addList(ms)
    const timeout = new Timeout(target, this.#clock.now() + ms, createError, list)
    const { previous } = timeout
    list.last = timeout
    if (previous) previous.next = timeout
    else {
      list.first = timeout
      list.timer?.ref()
    }
    return timeout
  }

  /** The timer runs on, because the next command usually needs it. */
  cancel(timeout: Timeout): void {
    const { list, previous, next } = timeout
    if (list === undefined) return
    timeout.list = timeout.previous = timeout.next = undefined
    if (previous) previous.next = next
    else list.first = next
    if (next) next.previous = previous
    else list.last = previous
    if (list.first === undefined) list.timer?.unref()
  }

  remainingMs({ deadline }: Timeout): number {
    return deadline - this.#clock.now()
  }

  #addList(ms: number): List {
    const list: List = { ms, first: undefined, last: undefined, timer: undefined }
    this.#lists.set(ms, list)
    this.#wait(list, ms)
    return list
  }

  #wait(list: List, ms: number): void {
    list.timer = this.#clock.timer(Math.min(Math.max(1, Math.ceil(ms)), LONGEST_TIMER_MS), () => this.#expire(list))
  }

  #expire(list: List): void {
    const now = this.#clock.now()
    try {
      for (let first = list.first; first && !(first.deadline > now); first = list.first) {
        this.cancel(first)
        first.target.reject(first.createError())
      }
    } finally {
      // A tracer that throws must not leave the other commands without their timer.
      if (list.first) this.#wait(list, this.remainingMs(list.first))
      else this.#lists.delete(list.ms)
    }
  }
}
