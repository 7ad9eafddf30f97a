import { expect, it } from 'vitest'
import { readOptions } from '../../../../src/suites/explore/options.js'
import { classOf } from '../../../../src/suites/explore/plan/draw.js'

const seedsOf = (...args: string[]): readonly number[] => {
  const options = readOptions(args, () => 1_000)
  return options?.choice.from === 'seeds' ? options.choice.seeds : []
}

it('plays twenty schedules that nobody has chosen', () => {
  expect(seedsOf()).toEqual(Array.from({ length: 20 }, (_, index) => 1_000 + index))
  expect(seedsOf('--times', '3')).toEqual([1_000, 1_001, 1_002])
})

it('plays the seeds that are named', () => {
  expect(seedsOf('--seeds', '7')).toEqual([7])
  expect(seedsOf('--seeds', '7-9')).toEqual([7, 8, 9])
  expect(seedsOf('--seeds', '3,7-8')).toEqual([3, 7, 8])
})

it('the client gets its default options only on request', () => {
  expect(readOptions(['--default-options'])?.choice).toMatchObject({ hasDefaultOptions: true })
  expect(readOptions([])?.choice).toMatchObject({ hasDefaultOptions: false })
})

it('a class picks the seeds that have it', () => {
  const seeds = seedsOf('--class', 'crash', '--times', '4')
  expect(seeds.map(classOf)).toEqual(['crash', 'crash', 'crash', 'crash'])
})

it('a plan is played once, or as often as it is said', () => {
  expect(readOptions(['--plan', 'plan.json'])?.choice).toEqual({ from: 'file', file: 'plan.json', times: 1 })
  expect(readOptions(['--plan', 'plan.json', '--times', '5', '--no-shrink'])).toMatchObject({
    choice: { times: 5 },
    shrink: false,
  })
})

it.each([
  [['--class', 'cras'], /--class.*cras/],
  [['--seeds', '9-7'], /--seeds.*9-7/],
  [['--durable', 'most'], /--durable.*true, all or 1.*most/],
  [['--durable', 'all', '--plan', 'plan.json'], /leave out --durable/],
  [['--default-options', '--plan', 'plan.json'], /leave out .*--default-options/],
  [['--hooks', '--plan', 'plan.json'], /leave out --hooks/],
  [['--slow-data', '--plan', 'plan.json'], /leave out --slow-data/],
  [['--down-after', '2500', '--plan', 'plan.json'], /leave out --down-after/],
  [['--down-after', '0'], /--down-after/],
  [['--slow-data', '--simulate'], /cannot be used with --simulate/],
  [['--class', 'scripts'], /needs --hooks/],
  [['--class', 'scripts', '--hooks', '--seeds', '30000000'], undefined],
  [['--jobs', '0'], /--jobs.*0/],
  [['--seeds', '1-2', '--class', 'crash', '--class', 'planned'], undefined],
  [['--seeds', '1', '--class', 'crash'], /None of the seeds 1/],
] as const)('%s', (args, message) => {
  const read = () => readOptions(args, () => 1)
  if (message === undefined) expect(read).not.toThrow()
  else expect(read).toThrow(message)
})
