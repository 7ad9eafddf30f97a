import type { Clock } from '../../../../src/base/clock.js'
import type { VirtualTime } from './virtual-time.js'

/**
 * Something that can be stopped (what reaches it is lost) and frozen (what reaches it waits, timers included).
 */
export class Process {
  readonly name: string
  readonly #time: VirtualTime
  readonly #running: () => void
  #status: 'running' | 'frozen' | 'down' = 'running'
  #life = 0
  #inbox: Array<() => void> = []
  /** Timers that were due while it stood still. */
  #overdue: Array<() => void> = []
  /** When it went on after having been frozen. */
  thawedAt = Number.NEGATIVE_INFINITY

  /** `running` is called whenever it has something to do. */
  constructor(name: string, time: VirtualTime, running: () => void = () => {}) {
    this.name = name
    this.#time = time
    this.#running = running
  }

  get isRunning(): boolean {
    return this.#status === 'running'
  }

  get isDown(): boolean {
    return this.#status === 'down'
  }

  /** Its timers: those of an earlier life never fire. */
  readonly clock: Clock = {
    now: () => this.#time.now(),
    after: (ms, task) => {
      const life = this.#life
      let isDue = true
      const cancel = this.#time.after(ms, () => {
        if (life === this.#life) this.#do(() => isDue && task(), this.#overdue)
      })
      return () => {
        isDue = false
        cancel()
      }
    },
  }

  receive(task: () => void): void {
    this.#do(task, this.#inbox)
  }

  #do(task: () => void, later: Array<() => void>): void {
    if (this.#status === 'running') {
      this.#running()
      task()
    } else if (this.#status === 'frozen') later.push(task)
  }

  freeze(): void {
    if (this.#status === 'running') this.#status = 'frozen'
  }

  thaw(): void {
    if (this.#status !== 'frozen') return
    this.#status = 'running'
    this.thawedAt = this.#time.now()
    // A loop runs the timers that are due before it looks at its sockets.
    for (const waiting of [this.#overdue, this.#inbox])
      for (const task of waiting.splice(0)) this.#time.after(0, () => this.#do(task, waiting))
  }

  stop(): void {
    this.#status = 'down'
    this.#life++
    this.#inbox = []
    this.#overdue = []
  }

  start(): void {
    if (this.#status === 'down') this.#status = 'running'
  }
}
