import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { refuseProblems } from '../../base/json-file.js'
import type { ScheduleVerdict } from '../../checks/mixed/verdict.js'
import { findSimulatedServer } from '../../clusters/simulated/simulator.js'
import { DEFAULT_CLIENT } from '../../recording/client-options.js'
import { openScreen } from '../../terminal/screen.js'
import type { ExploreOptions } from './options.js'
import { drawPlan, drawPlanWithHooks } from './plan/draw.js'
import { beyondSimulation, drawSimulatedPlan } from './plan/draw-simulated.js'
import { withDurability } from './plan/durable.js'
import type { Plan } from './plan/plan.js'
import { withLeanCluster } from './plan/preferred.js'
import { withPrograms } from './plan/programs.js'
import { readPlan } from './plan/read-plan.js'
import { withSlowData } from './plan/slow-data.js'
import { Progress } from './progress.js'
import { playAndJudge, savePlan } from './result.js'
import { RealTimeRunner, type Runner, SimulationRunner } from './runners.js'
import { shrink } from './shrink.js'

/** What is to be played: each plan with the name of its folder. */
const plansOf = async ({ choice, simulation }: ExploreOptions): Promise<readonly (readonly [string, Plan])[]> => {
  if (choice.from === 'seeds') {
    const { seeds, hasDefaultOptions, hasHooks, hasSlowData, durable, downAfterMs } = choice
    return seeds.map((seed) => {
      const drawn = {
        ...(simulation
          ? drawSimulatedPlan(seed, hasHooks, downAfterMs)
          : (hasHooks ? drawPlanWithHooks : drawPlan)(seed, downAfterMs)),
        ...(hasDefaultOptions && { client: DEFAULT_CLIENT }),
      }
      const name = `seed-${seed}${simulation ? '-simulated' : ''}${hasHooks ? '-hooks' : ''}${hasDefaultOptions ? '-default' : ''}${durable ? `-durable-${durable}` : ''}`
      const lean = (plan: Plan): Plan => (durable === 'preferred' && simulation ? withLeanCluster(plan) : plan)
      const plan = durable ? lean(withDurability(drawn, durable)) : drawn
      if (simulation && durable) return [name, withPrograms(plan)]
      return hasSlowData ? [`${name}-slow-data`, withSlowData(plan)] : [name, plan]
    })
  }
  const plan = await readPlan(choice.file)
  if (simulation) refuseProblems(beyondSimulation(plan), choice.file)
  return Array.from({ length: choice.times }, (_, index) => [`seed-${plan.seed}-${index + 1}`, plan])
}

/**
 * Finds the faults that it takes to break one of the same rules, and leaves them beside the evidence as a plan of its own:
 * the smallest so far, where it is told to stop.
 */
const keepShrunk = async (
  runner: Runner,
  plan: Plan,
  { broken }: ScheduleVerdict,
  folder: string,
  signal: AbortSignal,
): Promise<Plan> => {
  const smaller = join(folder, 'smaller')
  const keep = (smallest: Plan): Promise<void> => savePlan(join(folder, 'shrunk.json'), smallest)
  try {
    await keep(plan)
    return await shrink(
      plan,
      async (candidate) => {
        const result = await playAndJudge(candidate, smaller, signal, runner)
        const isAlike = result.outcome === 'wrong' && result.verdict.broken.some((rule) => broken.includes(rule))
        if (isAlike) await keep(candidate)
        return isAlike
      },
      runner.tries,
    )
  } finally {
    await rm(smaller, { recursive: true, force: true })
  }
}

/** Such a batch takes the client many seconds of CPU time, and would outlast the workload's time limits beside other schedules. */
const needsProcessor = ({ steps }: Plan): boolean =>
  steps.some(({ fault }) => fault.kind === 'batch' && fault.writes > 100_000)

/** Plays all schedules, several at a time; resolves with whether all were right. What failed stays in its folder. */
export const explore = async (options: ExploreOptions, signal: AbortSignal): Promise<boolean> => {
  const { simulation } = options
  if (simulation) findSimulatedServer(process.platform, process.env)
  const plans = await plansOf(options)
  const progress = new Progress(openScreen(process.stdout, process.env), plans.length)
  const playOne = async (runner: Runner, plan: Plan, folder: string): Promise<void> => {
    progress.begins(plan)
    const result = await playAndJudge(plan, folder, signal, runner).catch(async (error) => {
      // Broken off: half a schedule proves nothing.
      await rm(folder, { recursive: true, force: true })
      throw error
    })
    progress.ends(plan, result, folder)
    if (simulation?.hasTrace) return progress.traced(join(folder, 'trace.txt'))
    if (result.outcome === 'right') return rm(folder, { recursive: true, force: true })
    const shrinks =
      result.outcome === 'wrong' && options.shrink && (plan.steps.length > 1 || plan.traffic !== undefined)
    if (shrinks) progress.shrunk(plan, await keepShrunk(runner, plan, result.verdict, folder, signal))
    if (simulation) progress.replayable(plan, join(folder, shrinks ? 'shrunk.json' : 'plan.json'))
  }
  const work = async (waiting: Iterable<readonly [string, Plan]>): Promise<void> => {
    using runner = simulation ? new SimulationRunner(simulation.hasTrace) : new RealTimeRunner()
    for (const [name, plan] of waiting) await playOne(runner, plan, join(options.report, name))
  }
  const parallel = plans.filter(([, plan]) => !needsProcessor(plan)).values()
  const workers = await Promise.allSettled(Array.from({ length: options.jobs }, () => work(parallel)))
  if (workers.every(({ status }) => status === 'fulfilled'))
    workers.push(...(await Promise.allSettled([work(plans.filter(([, plan]) => needsProcessor(plan)))])))
  progress.summary()
  for (const worker of workers) if (worker.status === 'rejected') throw worker.reason
  return progress.isClean
}
