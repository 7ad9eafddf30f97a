// Simulates and judges one plan after another. Starting a process for each would take longer than the run.
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { Trace } from '../../clusters/simulated/network/trace.js'
import { Simulator } from '../../clusters/simulated/simulator.js'
import { serveRpc } from '../../processes/rpc-server.js'
import { judgeRun, type Result, writeTrace } from './judge-run.js'
import type { Plan } from './plan/plan.js'
import { runPlan } from './run-plan.js'
import { simulatedIn } from './runtime.js'

export type SimulationApi = {
  open(): Promise<void>
  simulate(plan: Plan, folder: string, hasTrace: boolean): Promise<Result>
}

let simulator: Simulator

serveRpc({
  async open() {
    simulator = await Simulator.open()
  },
  async simulate(plan, folder, hasTrace) {
    const trace = hasTrace ? new Trace() : undefined
    const { signal } = new AbortController()
    try {
      await simulator.run({ seed: plan.seed, trace }, (harness) => runPlan(plan, folder, signal, simulatedIn(harness)))
    } catch (error) {
      if (trace) await writeFile(join(folder, 'trace.txt'), trace.toString())
      // Only the message reaches the parent, and a replay has to show where the error came from.
      throw trace ? new Error(inspect(error)) : error
    }
    if (trace) await writeTrace(folder, trace.entries)
    return judgeRun(folder)
  },
} satisfies SimulationApi)
