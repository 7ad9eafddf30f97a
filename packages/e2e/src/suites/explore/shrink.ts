import type { Plan } from './plan/plan.js'

/** How often a smaller plan may be right before it is taken for too small: what fails by chance does not always fail. */
const TRIES = 2

const without = (plan: Plan, index: number): Plan => ({ ...plan, steps: plan.steps.filter((_, at) => at !== index) })

/**
 * Leaves out the faults of a failing plan, one after the other, while it still fails; the last ones first, because they
 * are seldom the cause. `fails` plays a plan. At least one fault stays.
 */
export const shrink = async (plan: Plan, fails: (smaller: Plan) => Promise<boolean>): Promise<Plan> => {
  let smallest = plan
  const failsOnce = async (smaller: Plan): Promise<boolean> => {
    for (let attempt = 0; attempt < TRIES; attempt++) if (await fails(smaller)) return true
    return false
  }
  for (let index = plan.steps.length - 1; index >= 0; index--) {
    if (smallest.steps.length === 1) break
    const smaller = without(smallest, index)
    if (await failsOnce(smaller)) smallest = smaller
  }
  return smallest
}
