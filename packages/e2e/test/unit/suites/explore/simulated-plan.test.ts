import { expect, it } from 'vitest'
import { readOptions } from '../../../../src/suites/explore/options.js'
import { beyondSimulation, drawSimulatedPlan } from '../../../../src/suites/explore/plan/draw-simulated.js'
import { withDurability } from '../../../../src/suites/explore/plan/durable.js'
import { withPrograms } from '../../../../src/suites/explore/plan/programs.js'
import { checkPlan } from '../../../../src/suites/explore/plan/read-plan.js'

it('every simulated plan can be replayed from its file', () => {
  for (let seed = 1; seed <= 1000; seed++) {
    const drawn = drawSimulatedPlan(seed, seed % 2 === 0)
    for (const plan of [drawn, withDurability(drawn, true), withPrograms(withDurability(drawn, true))])
      expect(beyondSimulation(checkPlan(JSON.parse(JSON.stringify(plan)), `seed ${seed}`))).toEqual([])
  }
})

const trigger = { event: '+odown', afterMs: 0 }
const visit = { atMs: 0, fault: { kind: 'visit', workers: ['set'], forMs: 9, stop: 'quit', lagMs: 0 } }

it.each([
  ['checked only for durable clients', { steps: [visit] }],
  ['keep at most 15', { steps: Array(16).fill(visit) }],
  ['startsAt has no effect', { steps: [{ atMs: 0, fault: { kind: 'settle' }, startsAt: trigger }] }],
  ['endsAt has no effect', { steps: [{ atMs: 0, fault: { kind: 'block', forMs: 9 }, endsAt: trigger }] }],
  ['workers is empty', { traffic: { workers: [], calmRestMs: 0 } }],
])('a plan is refused if %s', (message, edit) => {
  expect(() => checkPlan({ ...drawSimulatedPlan(1, false), ...edit }, 'plan')).toThrow(message)
})

it.each([
  ['--trace', '--trace needs --simulate'],
  ['--class single', 'single needs --simulate'],
  ['--simulate --hooks --class scripts', 'scripts cannot be used with --simulate'],
])('explore refuses %s', (args, message) => {
  expect(() => readOptions(args.split(' '))).toThrow(message)
})
