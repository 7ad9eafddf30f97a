import type { Plan } from './plan/plan.js'

const without = (plan: Plan, index: number): Plan => ({ ...plan, steps: plan.steps.filter((_, at) => at !== index) })

/**
 * Leaves out the faults of a failing plan, one after the other, while it still fails; the last ones first, because they
 * are seldom the cause. `fails` plays a plan. At least one fault stays. Then it does the same with the workers that the
 * plan names. A smaller plan gets several `tries`, because what fails by chance does not always fail.
 */
export const shrink = async (
  plan: Plan,
  fails: (smaller: Plan) => Promise<boolean>,
  tries: number = 2,
): Promise<Plan> => {
  let smallest = plan
  const failsOnce = async (smaller: Plan): Promise<boolean> => {
    for (let attempt = 0; attempt < tries; attempt++) if (await fails(smaller)) return true
    return false
  }
  for (let index = plan.steps.length - 1; index >= 0; index--) {
    if (smallest.steps.length === 1) break
    const smaller = without(smallest, index)
    if (await failsOnce(smaller)) smallest = smaller
  }
  for (const worker of plan.traffic?.workers ?? []) {
    const { traffic } = smallest
    if (traffic === undefined || traffic.workers.length === 1) break
    const smaller = {
      ...smallest,
      traffic: { ...traffic, workers: traffic.workers.filter((other) => other !== worker) },
    }
    if (await failsOnce(smaller)) smallest = smaller
  }
  return smallest
}
