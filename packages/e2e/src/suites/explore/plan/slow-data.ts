import { Random } from '../../../base/random.js'
import { DEFAULT_WORKERS } from '../../../base/worker-names.js'
import { ACTIVITIES } from '../../../clusters/activity.js'
import type { FaultOf } from '../../../faults/fault.js'
import { withSmallBatch } from './draw-simulated.js'
import type { Plan, Step } from './plan.js'

/** Every write makes the loads longer, so the traffic has its full rate only around the faults. */
const TRAFFIC = { workers: DEFAULT_WORKERS, calmRestMs: 300 }

/** The replica that these steps hit first, so that faults also reach the node which loads or resyncs. */
const replicaIn = (steps: readonly Step[]): FaultOf<'begin'>['target'] =>
  steps
    .map(({ fault }) => ('target' in fault ? fault.target : ''))
    .find((target): target is `replica-${number}` => target.startsWith('replica-')) ?? 'replica-0'

/** The same plan with slow data. A snapshot, a rewrite, a resync or a load begins just before the first fault of each round. */
export const withSlowData = (plan: Plan): Plan => {
  const random = new Random(plan.seed ^ 0x5555_5555)
  const steps = plan.steps.map(withSmallBatch).flatMap((step, index, all): readonly Step[] => {
    const previous = all[index - 1]
    if (previous && previous.fault.kind !== 'settle') return [step]
    const atMs = Math.max(previous?.atMs ?? 0, step.atMs - random.between(100, 500))
    const activity = random.pick(ACTIVITIES)
    return [{ atMs, fault: { kind: 'begin', activity, target: replicaIn(all.slice(index)) } }, step]
  })
  return { ...plan, cluster: { ...plan.cluster, persists: true, slowData: true }, traffic: TRAFFIC, steps }
}
