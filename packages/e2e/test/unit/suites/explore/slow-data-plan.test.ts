import { expect, it } from 'vitest'
import { ACTIVITIES } from '../../../../src/clusters/activity.js'
import { drawPlanWithHooks } from '../../../../src/suites/explore/plan/draw.js'
import { beyondSimulation } from '../../../../src/suites/explore/plan/draw-simulated.js'
import { withDurability } from '../../../../src/suites/explore/plan/durable.js'
import type { Plan } from '../../../../src/suites/explore/plan/plan.js'
import { checkPlan } from '../../../../src/suites/explore/plan/read-plan.js'
import { withSlowData } from '../../../../src/suites/explore/plan/slow-data.js'

const PLANS = Array.from({ length: 400 }, (_, index) => drawPlanWithHooks(30_000_001 + index))

it('a plan keeps its faults, and gets an activity at the start of each round', () => {
  const kindsOf = ({ steps }: Plan) => steps.map(({ fault }) => fault.kind).join()
  for (const plan of PLANS.flatMap((one) => [one, withDurability(one, true)])) {
    const slow = checkPlan(withSlowData(plan), 'plan.json')
    expect(kindsOf(slow)).toBe(`begin,${kindsOf(plan).replaceAll('settle', 'settle,begin')}`)
  }
})

it('every class meets every activity', () => {
  for (const plans of Map.groupBy(PLANS.map(withSlowData), (plan) => plan.class).values()) {
    const drawn = plans.flatMap(({ steps }) =>
      steps.flatMap(({ fault }) => (fault.kind === 'begin' ? fault.activity : [])),
    )
    expect(new Set(drawn)).toEqual(new Set(ACTIVITIES))
  }
})

it('a plan is refused if its data could not be slow', () => {
  const plan = withSlowData(PLANS[0] as Plan)
  for (const name of ['slowData', 'persists'])
    expect(() => checkPlan({ ...plan, cluster: { ...plan.cluster, [name]: false } }, 'plan.json')).toThrow(
      `set cluster.${name}`,
    )
  expect(beyondSimulation(plan)).toContainEqual(expect.stringContaining('cluster.slowData'))
})
