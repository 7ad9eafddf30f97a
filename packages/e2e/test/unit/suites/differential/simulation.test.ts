import { expect, it } from 'vitest'
import { compile, type Draw, draw, unusualOptions } from '../../../../src/suites/differential/draw.js'
import { readOptions } from '../../../../src/suites/differential/options.js'
import type { ProgramVerdict, Runner } from '../../../../src/suites/differential/runner.js'
import { followPath, shrink } from '../../../../src/suites/differential/shrink.js'

it.each([
  ['--trace', '--trace needs --simulate'],
  ['--path 1', '--path needs --simulate'],
  ['--simulate --mode harm', 'cannot be used with --mode harm'],
  ['--mode relay', '--mode relay needs --simulate'],
  ['--simulate --mode relay --hooks', '--hooks cannot be used with --mode relay'],
  ['--simulate --jobs 2', '--jobs cannot be used'],
  ['--simulate --trace --shrink-seconds 5', '--shrink-seconds cannot be used'],
  ['--simulate --seeds 1-2 --path 1', '--path needs one seed'],
  ['--simulate --seeds 1 --path 1:x', '--path needs one seed and numbers'],
])('refuses %s', (args, message) => {
  expect(() => readOptions(args.split(' '))).toThrow(message)
})

/** A program differs if its servers need a replica. */
const judge = (drawn: Draw): ProgramVerdict => {
  const program = runner.compile(drawn)
  return {
    drawn,
    program,
    difference: drawn.circumstances?.value_.needsReplica && { where: 'reply' },
  } as ProgramVerdict
}

const runner: Runner = {
  server: 'none',
  shrinking: { candidates: 6, atOnce: 1 },
  compile: (drawn) => compile(drawn, 'p1:', 7),
  run: async (_, draws) => ({ verdicts: draws.map(judge), caught: undefined }),
  async [Symbol.asyncDispose]() {},
}

it('shrinks the circumstances too, and finds the result again by its path', async ({ signal }) => {
  const { drawn, program } = await shrink(runner, judge(draw(130, 'default', true)), Number.POSITIVE_INFINITY, signal)
  expect(unusualOptions(program)).toEqual({ needsReplica: true })
  const again = runner.compile(followPath(runner, draw(130, 'default', true), drawn.path))
  expect(unusualOptions(again)).toEqual({ needsReplica: true })
  expect(again.steps.map(({ text }) => text)).toEqual(program.steps.map(({ text }) => text))
})

it('refuses a path that the seed does not have', () => {
  expect(() => followPath(runner, draw(1, 'default', true), [99_999])).toThrow('Seed 1 has no --path 99999')
})
