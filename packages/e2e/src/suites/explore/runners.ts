import { messageOf } from '../../base/errors.js'
import { abortable } from '../../base/wait.js'
import { stopsClock } from '../../faults/fault.js'
import { RpcProcess } from '../../processes/rpc.js'
import { nodeCommand, Subprocess } from '../../processes/subprocess.js'
import { judgeRun, type Result } from './judge-run.js'
import type { Plan } from './plan/plan.js'
import type { SimulationApi } from './simulate-main.js'

/** Runs and judges one plan at a time, in another process. */
export interface Runner extends Disposable {
  /** How often a plan has to pass before it counts as passing. */
  readonly tries: number
  /** `folder` has the `plan.json`, and gets the evidence and the verdict. Rejects once `signal` is aborted. */
  run(plan: Plan, folder: string, signal: AbortSignal): Promise<Result>
}

/** This is longer than all limits together in a schedule of one round. */
const LIMIT_MS = 240_000

/** A step that waits for the cluster has its own limit of a minute. */
const limitOf = ({ steps }: Plan): number => LIMIT_MS + 60_000 * steps.filter(({ fault }) => stopsClock(fault)).length

export class RealTimeRunner implements Runner {
  readonly tries = 2

  async run(plan: Plan, folder: string, signal: AbortSignal): Promise<Result> {
    const command = nodeCommand(new URL('./run-plan-main.js', import.meta.url), [folder], ['--enable-source-maps'])
    const child = new Subprocess(command, { detached: true, outputLimit: 8_000 })
    const end = (): void => child.kill('SIGTERM')
    signal.addEventListener('abort', end, { once: true })
    const { code } = await child.waitOrKill(limitOf(plan))
    signal.removeEventListener('abort', end)
    signal.throwIfAborted()
    if (code === 0) return judgeRun(folder)
    return { outcome: 'unplayed', why: child.output.trim() || `the schedule's process exited with code ${code}` }
  }

  [Symbol.dispose](): void {}
}

export class SimulationRunner implements Runner {
  readonly tries = 1
  readonly #hasTrace: boolean
  #child: RpcProcess<SimulationApi> | undefined

  constructor(hasTrace: boolean) {
    this.#hasTrace = hasTrace
  }

  async run(plan: Plan, folder: string, signal: AbortSignal): Promise<Result> {
    if (this.#child === undefined) {
      this.#child = new RpcProcess(new URL('./simulate-main.js', import.meta.url))
      await abortable(this.#child.call('open'), signal)
    }
    // An endless loop in the client would stop the virtual clock too.
    const limit = setTimeout(() => this.#child?.kill(), LIMIT_MS)
    try {
      return await abortable(this.#child.call('simulate', plan, folder, this.#hasTrace), signal)
    } catch (error) {
      this[Symbol.dispose]()
      signal.throwIfAborted()
      return { outcome: 'unplayed', why: messageOf(error) }
    } finally {
      clearTimeout(limit)
    }
  }

  [Symbol.dispose](): void {
    this.#child?.kill()
    this.#child = undefined
  }
}
