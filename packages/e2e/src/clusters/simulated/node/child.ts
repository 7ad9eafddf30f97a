import { until } from '../../../base/wait.js'
import type { ExitStatus } from '../../../processes/subprocess.js'
import type { WorkloadChild } from '../../../processes/workload-process.js'
import { ELSEWHERE } from '../../local/network/network.js'
import { SOURCE_VARIABLE } from '../../local/network/source-address.js'
import { SimulatedProcess } from './process.js'

/** A simulated process that its parent controls like a `Subprocess`. */
export class SimulatedChild<Request> implements WorkloadChild {
  readonly output = ''
  readonly exited: Promise<ExitStatus>
  hasExited = false
  readonly #exit = Promise.withResolvers<ExitStatus>()
  readonly #process: SimulatedProcess
  #handle: ((request: Request) => unknown) | undefined

  /** `main` runs in the child, and returns the function that handles its input. */
  constructor(parent: SimulatedProcess, env: NodeJS.ProcessEnv, main: () => (request: Request) => unknown) {
    this.exited = this.#exit.promise
    this.#process = new SimulatedProcess(parent.world, env[SOURCE_VARIABLE] ?? ELSEWHERE, env)
    this.#process.post(() => {
      this.#handle = main()
    })
  }

  writeLine(request: unknown): void {
    this.#process.post(() => this.#handle?.(request as Request))
  }

  kill(signal: NodeJS.Signals = 'SIGKILL'): void {
    if (signal === 'SIGCONT') this.#process.resume()
    else if (signal === 'SIGSTOP') this.#process.pause()
    else this.#end({ code: null, signal })
  }

  async waitOrKill(timeoutMs: number): Promise<ExitStatus & { readonly timedOut: boolean }> {
    await until(() => this.#process.resources.size === 0 || undefined, { timeoutMs, what: 'the process to exit' }).then(
      () => this.#end({ code: 0, signal: null }),
      () => this.kill(),
    )
    const status = await this.exited
    return { ...status, timedOut: status.code === null }
  }

  #end(status: ExitStatus): void {
    this.#process.pause()
    this.hasExited = true
    this.#exit.resolve(status)
  }
}
