import { readFileSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HarnessError } from '../../base/errors.js'
import { Reaper } from '../../processes/reaper.js'
import { findRedisServer, isRedis6 } from '../local/binary.js'
import { ELSEWHERE } from '../local/network/network.js'
import { buildPreload } from '../local/preload.js'
import type { Trace } from './network/trace.js'
import { installGlobals } from './node/globals.js'
import type { ModuleCopy } from './node/modules.js'
import { SimulatedProcess } from './node/process.js'
import { Launcher } from './server/launcher.js'
import { SHIM } from './server/shim.js'
import { World } from './world.js'

/** This is longer than all the limits within a run together. */
const MAX_VIRTUAL_MS = 900_000

/** How many simulated callbacks share a turn of the real event loop. */
const CALLBACKS_PER_TURN = 200

const PROCESS_EVENTS = ['exit', 'uncaughtException', 'unhandledRejection']

export interface RunOptions {
  readonly seed: number
  readonly trace?: Trace | undefined
  readonly signal?: AbortSignal
}

/** The main program of a run. It is given the process that it runs in. */
export type Main<T> = (harness: SimulatedProcess) => Promise<T>

/** Runs the servers and the network until a simulated process has run one callback. */
const advance = ({ scheduler }: World): void => {
  while (SimulatedProcess.current === undefined) {
    if (!scheduler.runNext() || scheduler.now > MAX_VIRTUAL_MS)
      throw new HarnessError('TIMED_OUT', 'The simulated run waits for something that never happens.')
  }
}

/** Each callback gets a real immediate of its own, after which Node.js runs its ticks and microtasks. */
const drive = <T>(harness: SimulatedProcess, main: Main<T>, signal: AbortSignal | undefined): Promise<T> =>
  new Promise((resolve, reject) => {
    let settle: (() => void) | undefined
    const fail = (error: unknown): void => {
      settle ??= () => reject(error)
    }
    const succeed = (result: T): void => {
      settle ??= () => resolve(result)
    }
    const step = (): void => {
      SimulatedProcess.current?.finishCallback()
      if (settle === undefined) advance(harness.world)
    }
    const turn = (): void => {
      SimulatedProcess.current?.finishCallback()
      if (signal?.aborted) fail(signal.reason)
      if (settle) return void settle()
      for (let count = 0; count < CALLBACKS_PER_TURN; count++) setImmediate(step)
      setImmediate(turn)
    }
    for (const event of ['uncaughtException', 'unhandledRejection']) {
      const others = process.listenerCount(event)
      // A workload that listens too records the error of a process, and its checks then fail the run.
      process.on(event, (error) => {
        if (SimulatedProcess.current === undefined || process.listenerCount(event) === others + 1) fail(error)
      })
    }
    harness.post(() => void main(harness).then(succeed, fail))
    turn()
  })

/** Returns the server to simulate, or throws with what this machine lacks. */
export const findSimulatedServer = (platform: string, env: NodeJS.ProcessEnv): string => {
  const refuse = (need: string): HarnessError =>
    new HarnessError('OPTIONS_INVALID', `The simulation needs ${need}. Leave out --simulate to run in real time.`)
  if (platform !== 'linux') throw refuse('Linux and a C compiler (cc)')
  const redisServer = findRedisServer(undefined, env)
  // The child of Redis 6 talks with its parent while it rewrites the append-only file.
  if (isRedis6(redisServer)) throw refuse('Redis 7.0 or later, or Valkey')
  if (readFileSync(redisServer).toString('latin1', 0, 2) === '#!')
    throw refuse(`the server itself, but ${redisServer} is a script`)
  return redisServer
}

/** Runs programs with real servers on a virtual clock and network, one at a time. A seed always gives the same run. */
export class Simulator implements AsyncDisposable {
  readonly #launcher: Launcher
  readonly #reapers: readonly Reaper[]
  readonly #modules: ModuleCopy[] = []

  private constructor(launcher: Launcher, reapers: readonly Reaper[]) {
    this.#launcher = launcher
    this.#reapers = reapers
  }

  static async open(): Promise<Simulator> {
    const redisServer = findSimulatedServer(process.platform, process.env)
    const folder = await mkdtemp(join(tmpdir(), 'switchmaster-'))
    // The servers' files are faster in memory, but that file system often forbids loading a library.
    const inMemory = await mkdtemp('/dev/shm/switchmaster-').catch(() => folder)
    const reapers = [new Reaper(folder), new Reaper(inMemory)] as const
    const library = join(folder, 'shim.so')
    await buildPreload(SHIM, library, [redisServer])
    installGlobals()
    return new Simulator(new Launcher(redisServer, library, inMemory, reapers[1]), reapers)
  }

  /** Rejects with any exception or rejection that the program does not handle. */
  async run<T>({ seed, trace, signal }: RunOptions, main: Main<T>): Promise<T> {
    const emitter: NodeJS.EventEmitter = process
    const listeners = new Set(PROCESS_EVENTS.flatMap((event) => emitter.listeners(event)))
    const world = new World(seed, this.#launcher, trace?.add, this.#modules)
    try {
      return await drive(new SimulatedProcess(world, ELSEWHERE, { PATH: process.env.PATH }), main, signal)
    } finally {
      this.#launcher.reset()
      for (const cleanup of world.cleanups) cleanup()
      for (const event of PROCESS_EVENTS) {
        for (const listener of emitter.listeners(event))
          if (!listeners.has(listener)) emitter.off(event, listener as () => void)
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#reapers.map((reaper) => reaper.close()))
  }
}
