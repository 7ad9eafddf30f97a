import { expect, it } from 'vitest'
import { firstDifference } from '../../../../src/suites/differential/checks/compare.js'
import { COMBINATIONS, combinationOf, programOf } from '../../../../src/suites/differential/harm/draw.js'
import { readOptions } from '../../../../src/suites/differential/options.js'
import type { Outcome } from '../../../../src/suites/differential/program.js'

const linesOf = (seed: number) => programOf(seed, 7).steps.map(({ text }) => text)

it('draws every combination of habit, layout and user from consecutive seeds', () => {
  const drawn = Array.from({ length: COMBINATIONS }, (_, index) => combinationOf(1000 + index))
  const names = (list: typeof drawn) => list.map(({ habit, layout, grant }) => [habit.name, layout.name, grant].join())
  const drawnWith = (mode: unknown) => drawn.filter(({ durable }) => durable === mode)
  expect(new Set(names(drawnWith(false))).size).toBe(7 * 5 * 11)
  expect(drawnWith(true).map(({ layout }) => layout.name)).toEqual(
    expect.arrayContaining(['sentinels-down', 'slow-link']),
  )
  const pairs = drawnWith('preferred').flatMap(({ habit, layout, grant }) => [
    `${habit.name} on ${layout.name}`,
    `${grant} on ${layout.name}`,
    `${habit.name} as ${grant}`,
  ])
  expect(new Set(pairs).size).toBe(11 * 13 + 6 * 13 + 11 * 6)
})

it('draws the same program from a seed, and another one for its combination from a later seed', () => {
  expect(linesOf(1)).toEqual(linesOf(1))
  expect(linesOf(1 + COMBINATIONS).length).not.toBe(linesOf(1).length)
})

it.for([
  [5, 'redis.disconnect()'],
  [6, 'process.exit()'],
] as const)('ends seed %i with %s in the tick of a stall', ([seed, ending]) => {
  const [stall, last] = programOf(seed, 7).steps.slice(-2)
  expect(stall?.text).toMatch(/^stall/)
  expect(last?.text).toContain(ending)
  expect([stall?.awaits, last?.awaits]).toEqual([undefined, undefined])
})

it('takes a hold for a difference although all replies are equal', () => {
  const program = programOf(1, 7)
  const outcomes = new Map(program.steps.map((step) => [step, { value: 'OK' } as Outcome]))
  const result = { trace: { outcomes, data: {}, hasSubscriberMoved: false, hasPublisherMoved: false }, errorEvents: [] }
  expect(firstDifference(program, { ...result, holds: [] }, result)).toBeUndefined()
  expect(firstDifference(program, { ...result, holds: ['lease-expired: 1'] }, result)?.where).toBe('holds')
})

it('accepts --control only in the mode harm', () => {
  expect(readOptions(['--mode', 'harm', '--control'])?.isControl).toBe(true)
  expect(() => readOptions(['--control'])).toThrow('--control needs --mode harm')
})

it('takes --hooks in other modes, but not in the mode harm', () => {
  expect(readOptions([])?.hasHooks).toBe(false)
  expect(readOptions(['--hooks', '--mode', 'faults'])?.hasHooks).toBe(true)
  expect(() => readOptions(['--hooks', '--mode', 'harm'])).toThrow('--hooks cannot be used with --mode harm')
})
