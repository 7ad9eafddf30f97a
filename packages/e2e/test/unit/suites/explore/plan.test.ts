import { expect, it } from 'vitest'
import { SHIPPED_DOWN_AFTER_MS, shippedMonitorConfig } from '../../../../src/clusters/local/server-scripts.js'
import type { Fault } from '../../../../src/faults/fault.js'
import { CLASSES } from '../../../../src/recording/format.js'
import { describePlan } from '../../../../src/suites/explore/plan/describe.js'
import { classOf, drawPlan } from '../../../../src/suites/explore/plan/draw.js'
import { TROUBLES } from '../../../../src/suites/explore/plan/faults-of-class.js'
import type { Plan } from '../../../../src/suites/explore/plan/plan.js'
import { checkPlan } from '../../../../src/suites/explore/plan/read-plan.js'
import { roundsOf } from '../../../../src/suites/explore/run-plan.js'

const plans: readonly Plan[] = Array.from({ length: 1_000 }, (_, index) => drawPlan(index + 1))

/** The classes that mix random faults. The others have a generator and a test of their own. */
const mixed = plans.filter((plan) => plan.class in TROUBLES)

const faultsOf = (kind: Plan['class']): readonly Fault[] =>
  plans.filter((plan) => plan.class === kind).flatMap(({ steps }) => steps.map(({ fault }) => fault))

it('a seed always makes the same plan, and another one a different plan', () => {
  for (const plan of plans.slice(0, 50)) expect(drawPlan(plan.seed)).toEqual(plan)
  expect(new Set(plans.map(({ steps }) => JSON.stringify(steps))).size).toBeGreaterThan(990)
})

it('a plan can have the shipped down-after, and keeps its other settings', () => {
  expect(String(SHIPPED_DOWN_AFTER_MS)).toBe(shippedMonitorConfig()['down-after-milliseconds'])
  for (const { seed, client, cluster } of plans.slice(0, 50)) {
    const expected = { client, cluster: { ...cluster, downAfterMs: SHIPPED_DOWN_AFTER_MS } }
    expect(drawPlan(seed, SHIPPED_DOWN_AFTER_MS)).toMatchObject(expected)
  }
})

it('the classes take turns, so that any few seeds in a row have all of them', () => {
  for (const first of [0, 17, 123_456]) {
    expect(new Set(CLASSES.map((_, index) => classOf(first + index)))).toEqual(new Set(CLASSES))
  }
})

it('steps are in the order of their times, and over before the schedule is', () => {
  for (const { steps, lastsMs } of mixed) {
    const times = steps.map(({ atMs }) => atMs)
    expect(times).toEqual([...times].sort((a, b) => a - b))
    expect(times.at(-1)).toBeLessThan(lastsMs)
    expect(lastsMs).toBeLessThanOrEqual(12_000)
  }
})

it('a planned schedule leaves every data node alone', () => {
  const servers = faultsOf('planned').flatMap((fault) => ('target' in fault ? [fault.target] : []))
  expect(servers.filter((target) => !/^(sentinel-\d|leader|client)$/.test(target))).toEqual([])
})

it('a schedule of replicas leaves masters alone', () => {
  const servers = faultsOf('replicas').flatMap((fault) => ('target' in fault ? [fault.target] : []))
  expect(servers).not.toContain('master')
  expect(servers).toContain('candidate')
})

it('failovers meet in the same second, and come in the wake of each other', () => {
  const pauses = mixed.flatMap(({ steps }) => {
    const times = steps.filter(({ fault }) => /over$/.test(fault.kind)).map(({ atMs }) => atMs)
    return times.slice(1).map((time, index) => time - (times[index] as number))
  })
  expect(pauses.filter((pause) => pause < 1_000).length).toBeGreaterThan(20)
  expect(pauses.filter((pause) => pause > 1_000 && pause < 10_000).length).toBeGreaterThan(100)
})

it('a plan is printed with a line for each fault', () => {
  for (const plan of plans.slice(0, 50)) expect(describePlan(plan)).toHaveLength(2 + plan.steps.length)
})

it('a healthy schedule stresses only the client, and settles the cluster between its failovers', () => {
  const healthy = plans.filter((plan) => plan.class === 'healthy')
  const faults = healthy.flatMap(({ steps }) => steps.map(({ fault }) => fault))
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(
    new Set(['failover', 'switchover', 'settle', 'block', 'freeze', 'busy', 'slow-script', 'batch']),
  )
  expect(faults.filter((fault) => 'target' in fault && fault.target !== 'client')).toEqual([])
  expect(Math.max(...faults.map((fault) => ('writes' in fault ? fault.writes : 0)))).toBe(300_000)
  for (const plan of healthy) {
    expect(checkPlan(plan, 'The plan')).toEqual(plan)
    for (const { steps } of roundsOf(plan)) {
      expect(steps.filter(({ fault }) => /over$/.test(fault.kind))).toHaveLength(1)
      expect(steps[0]?.atMs).toBeGreaterThanOrEqual(200)
    }
  }
})

it('lossy schedules are valid, with and without an append-only file', () => {
  const lossy = plans.filter((plan) => plan.class === 'lossy')
  for (const plan of lossy) expect(checkPlan(plan, 'The plan')).toEqual(plan)
  expect(new Set(lossy.map(({ cluster }) => cluster.persists)).size).toBe(2)
})

it('isolated schedules are valid, and most seeds have the lease', () => {
  const isolated = plans.filter((plan) => plan.class === 'isolated')
  for (const plan of isolated) expect(checkPlan(plan, 'The plan')).toEqual(plan)
  const sides = isolated.map(({ steps }) => new Set(steps.flatMap(({ fault }) => ('one' in fault ? fault.one : []))))
  expect(sides).toContainEqual(new Set(['master', 'client']))
  expect(sides).toContainEqual(new Set(['master', 'client', 'replica-0', 'sentinel-0']))
  const byIsolation = Map.groupBy(plans, ({ client }) => client.failover.isolation)
  expect(byIsolation.size).toBe(3)
  expect(byIsolation.get('lease')?.length).toBeGreaterThan(600)
})
