import { join } from 'node:path'
import { sleepOrAbort } from '../../base/wait.js'
import type { FaultEffect } from '../../faults/context.js'
import type { FaultOf } from '../../faults/fault.js'
import type { ClientOptions } from '../../recording/format.js'
import type { WorkloadSettings } from '../../workloads/mixed/protocol.js'
import type { MixedProcess } from './runtime.js'

const CALM_REST_MS = 200

/** Runs the processes that start and stop during a schedule. */
export class Visitors {
  /** The name of each process so far, and its database. */
  readonly databases: Map<string, number> = new Map()
  readonly #start: (settings: WorkloadSettings) => MixedProcess
  readonly #options: ClientOptions
  readonly #folder: string
  readonly #signal: AbortSignal

  constructor(
    start: (settings: WorkloadSettings) => MixedProcess,
    options: ClientOptions,
    folder: string,
    signal: AbortSignal,
  ) {
    this.#start = start
    this.#options = options
    this.#folder = folder
    this.#signal = signal
  }

  async run({ workers, forMs, stop, lagMs }: FaultOf<'visit'>, over: AbortSignal): Promise<FaultEffect> {
    const db = this.databases.size + 1
    const name = `visitor-${db}`
    this.databases.set(name, db)
    const history = join(this.#folder, `${name}.jsonl`)
    const child = this.#start({ history, options: this.#options, db, traffic: { workers, calmRestMs: CALM_REST_MS } })
    try {
      child.send({ type: 'start' })
      await sleepOrAbort(forMs, over)
      child.send({ type: 'rush', ms: lagMs })
      await sleepOrAbort(lagMs, this.#signal)
      return { on: [name], exit: await child.stop(this.#signal, { type: 'stop', abruptly: stop }) }
    } finally {
      child.kill()
    }
  }
}
