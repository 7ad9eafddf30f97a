import { expect, it } from 'vitest'
import type { Fault } from '../../../../src/faults/fault.js'
import { drawPlan } from '../../../../src/suites/explore/plan/draw.js'
import type { Plan } from '../../../../src/suites/explore/plan/plan.js'
import { shrink } from '../../../../src/suites/explore/shrink.js'

const faults: readonly Fault[] = [
  { kind: 'failover', by: 'sentinel-0' },
  { kind: 'block', forMs: 300 },
  { kind: 'rotate-password' },
  { kind: 'switchover', by: 'operator' },
]
const plan: Plan = { ...drawPlan(1), steps: faults.map((fault, index) => ({ atMs: index, fault })) }

const kindsOf = ({ steps }: Plan): readonly string[] => steps.map(({ fault }) => fault.kind)

it('leaves out what a failure does not take', async () => {
  const takes = ['failover', 'switchover']
  const smallest = await shrink(plan, async (smaller) => takes.every((kind) => kindsOf(smaller).includes(kind)))
  expect(kindsOf(smallest)).toEqual(takes)
})

it('tries twice what fails by chance', async () => {
  let plays = 0
  const smallest = await shrink(plan, async (smaller) => ++plays % 2 === 0 && kindsOf(smaller).includes('block'))
  expect(kindsOf(smallest)).toEqual(['block'])
})

it('keeps one fault at least', async () => {
  expect(kindsOf(await shrink(plan, async () => true))).toHaveLength(1)
})
