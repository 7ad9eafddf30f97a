import type { Random } from '../../../base/random.js'
import type { ScheduledTask } from '../scheduler.js'
import type { World } from '../world.js'
import type { ModuleCopy } from './modules.js'

type Callback = () => void

/** What a callback costs, apart from its readings of the clock. */
const CALLBACK_MS = 0.005
const CLOCK_READ_MS = 0.001
/** A callback that reads the clock this often is waiting for it, so the clock then takes larger steps. */
const SPIN_READS = 20_000
const SPIN_READ_MS = 0.1

/**
 * A Node.js process with its own event loop, modules, environment and random numbers. All of them share the real thread,
 * so they must not share a promise: they talk through {@link post}.
 */
export class SimulatedProcess {
  /** The process whose callback, or a microtask of it, is running. */
  static current: SimulatedProcess | undefined

  readonly world: World
  /** The name by which network faults know it. */
  readonly host: string
  readonly env: NodeJS.ProcessEnv
  readonly random: Random
  /** The timers and sockets that keep it alive, with Node's names for them. */
  readonly resources: Map<object, string> = new Map()
  idleMs = 0
  /** The callbacks that are ready, by the phase of the event loop. */
  readonly #ready: Record<'timers' | 'poll' | 'check' | 'close', Callback[]> = {
    timers: [],
    poll: [],
    check: [],
    close: [],
  }
  readonly #loop = this.#turns()
  #wakeUp: ScheduledTask | undefined
  #modules: ModuleCopy | undefined
  #busyUntil = 0
  #clockReads = 0
  #isPaused = false
  #wasPaused = false

  constructor(world: World, host: string, env: NodeJS.ProcessEnv) {
    this.world = world
    this.host = host
    this.env = env
    this.random = world.randomFor(`process on ${host}`)
  }

  /** Loads a CommonJS module by its absolute path. */
  require(file: string): unknown {
    this.#modules ??= this.world.takeModules()
    return this.#modules.require(file)
  }

  /** Reading the clock takes time, so that a busy loop ends. */
  readClock(): number {
    this.world.scheduler.now += ++this.#clockReads > SPIN_READS ? SPIN_READ_MS : CLOCK_READ_MS
    return this.world.scheduler.now
  }

  /** Runs a callback in this process. */
  post(callback: Callback, phase: 'timers' | 'poll' | 'check' | 'close' = 'check'): void {
    this.#ready[phase].push(callback)
    if (SimulatedProcess.current !== this) this.#wake()
  }

  pause(): void {
    this.#isPaused = this.#wasPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#wake()
  }

  /** Must be called when the microtasks of the current callback have run. */
  finishCallback(): void {
    SimulatedProcess.current = undefined
    this.#busyUntil = this.world.scheduler.now + CALLBACK_MS
    this.#wake()
  }

  #wake(): void {
    const { scheduler } = this.world
    this.#wakeUp ??= scheduler.at(Math.max(scheduler.now, this.#busyUntil), this.#runCallback)
  }

  readonly #runCallback = (): void => {
    this.#wakeUp = undefined
    const callback = this.#isPaused ? undefined : this.#loop.next().value
    if (callback === undefined) return
    SimulatedProcess.current = this
    this.#clockReads = 0
    callback()
  };

  /** Yields the callbacks in libuv's order, and `undefined` where libuv would wait. */
  *#turns(): Generator<Callback | undefined, never> {
    const { timers, poll, check, close } = this.#ready
    while (true) {
      if (timers.length > 0) yield* timers.splice(0)
      this.#wasPaused = false
      if (timers.length + poll.length + check.length + close.length === 0) {
        const since = this.world.scheduler.now
        yield undefined
        this.idleMs += this.world.scheduler.now - since
        // SIGCONT interrupts the wait, so overdue timers run before the sockets are read.
        if (this.#wasPaused) continue
      }
      // The kernel promises no order among the sockets that are ready.
      for (let left = poll.length; left > 0; left--) yield poll.splice(this.random.between(0, left - 1), 1)[0]
      if (check.length > 0) yield* check.splice(0)
      if (close.length > 0) yield* close.splice(0)
    }
  }
}
