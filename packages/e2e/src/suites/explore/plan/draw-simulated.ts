import { Random } from '../../../base/random.js'
import { WORKER_NAMES } from '../../../base/worker-names.js'
import { awaitsChoice, type Fault, needsHooks } from '../../../faults/fault.js'
import { CLASSES, type ScheduleClass, type TrafficSettings } from '../../../recording/format.js'
import { drawPlanOfClass } from './draw.js'
import { drawTrigger } from './draw-single.js'
import { TROUBLES } from './faults-of-class.js'
import type { Plan, Step } from './plan.js'

/** The seeds take these in turn. */
export const SIMULATED_CLASSES: readonly ScheduleClass[] = [...CLASSES, ...Array<ScheduleClass>(5).fill('single')]

export const simulatedClassOf = (seed: number): ScheduleClass =>
  SIMULATED_CLASSES[seed % SIMULATED_CLASSES.length] as ScheduleClass

/** A larger batch tests the processor and the kernel's buffers, and the simulation has neither. */
const MAX_BATCH = 500

export const withSmallBatch = (step: Step): Step =>
  step.fault.kind === 'batch' ? { ...step, fault: { ...step.fault, writes: MAX_BATCH } } : step

/** Moves half of the faults to a step of the failover that the fault before them may cause. */
const withTriggers = (random: Random, steps: readonly Step[]): readonly Step[] => {
  let causeMs: number | undefined
  return steps.map((step) => {
    if (awaitsChoice(step.fault)) causeMs = undefined
    else if (causeMs !== undefined && random.chance(0.5))
      return { ...step, atMs: causeMs, startsAt: drawTrigger(random) }
    else causeMs = step.atMs
    return step
  })
}

/** Only durable plans get a reader. */
const DRAWN_WORKERS = WORKER_NAMES.filter((name) => name !== 'reader')

/** One kind of traffic can hide the faults of another, so each schedule has only a few kinds. */
const drawTraffic = (random: Random): TrafficSettings => ({
  workers: [...new Set(Array.from({ length: random.between(2, 4) }, () => random.pick(DRAWN_WORKERS)))],
  calmRestMs: random.pick([100, 300, 700]),
})

/** The plan of a seed in the simulation. */
export const drawSimulatedPlan = (seed: number, hasHooks: boolean, downAfterMs?: number): Plan => {
  const plan = drawPlanOfClass(seed, simulatedClassOf(seed), downAfterMs)
  const random = new Random(~seed)
  const traffic = drawTraffic(random)
  const steps = plan.class in TROUBLES ? withTriggers(random, plan.steps) : plan.steps.map(withSmallBatch)
  return { ...plan, cluster: { ...plan.cluster, ...(hasHooks && { hooks: true }) }, traffic, steps }
}

const needsRealTime = (fault: Fault): boolean => needsHooks(fault) || fault.kind === 'script'

/** Names the parts of a plan that the simulation cannot run. */
export const beyondSimulation = ({ cluster, steps }: Plan): readonly string[] =>
  [
    ...(cluster.slowDisk ? ['cluster.slowDisk'] : []),
    ...(cluster.slowData ? ['cluster.slowData'] : []),
    ...steps.flatMap(({ fault }, index) => (needsRealTime(fault) ? [`steps[${index}].fault`] : [])),
  ].map((path) => `${path} cannot be simulated: leave out --simulate`)
