import { expect, it } from 'vitest'
import { disturbsCluster } from '../../../../src/faults/fault.js'
import { drawPlan } from '../../../../src/suites/explore/plan/draw.js'
import { withDurability } from '../../../../src/suites/explore/plan/durable.js'
import { checkPlan } from '../../../../src/suites/explore/plan/read-plan.js'
import { roundsOf } from '../../../../src/suites/explore/run-plan.js'

const PLANS = Array.from({ length: 600 }, (_, index) => drawPlan(index + 1))

it.each(['all', 1] as const)('plans that wait for %s are valid, so every killed data node persists', (replicas) => {
  for (const plan of PLANS.map((drawn) => withDurability(drawn, replicas))) {
    expect(checkPlan(JSON.parse(JSON.stringify(plan)), 'plan')).toEqual(plan)
    expect(plan.client).toMatchObject({ resend: 'once', durable: { replicas } })
  }
})

it('waiting for all replicas keeps every fault of a seed', () => {
  for (const plan of PLANS) expect(withDurability(plan, 'all').steps).toEqual(plan.steps)
})

it('with one replica, each class has plans that settle between faults and plans that do not', () => {
  // These two classes have one fault at a time in any case.
  const faulty = PLANS.filter((plan) => !['healthy', 'isolated'].includes(plan.class) && plan.steps.length > 3)
  const kinds = faulty.map(
    (plan) => `${plan.class} ${withDurability(plan, 1).steps.some(({ fault }) => fault.kind === 'settle')}`,
  )
  expect(new Set(kinds).size).toBe(12)
})

it('a durable plan that restarts a data node without its data is refused', () => {
  const plan = withDurability(drawPlan(8), 'all')
  const steps = [{ atMs: 0, fault: { kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: 100 } }]
  expect(() => checkPlan({ ...plan, steps }, 'plan')).toThrow(/steps\[0\].*cluster\.persists/)
})

it('with durable: true, every plan is valid and has one fault at a time', () => {
  for (const plan of PLANS.map((drawn) => withDurability(drawn, true))) {
    expect(checkPlan(JSON.parse(JSON.stringify(plan)), 'plan').client.durable).toBe(true)
    // The cuts of an isolated schedule make up one partition.
    if (plan.class === 'isolated') continue
    for (const { steps } of roundsOf(plan)) {
      const faults = steps.filter(({ fault }) =>
        disturbsCluster(fault.kind, 'target' in fault && fault.target === 'client'),
      )
      expect(faults.length).toBeLessThanOrEqual(1)
    }
  }
})
