import { HarnessError } from '../../base/errors.js'
import { type Draw, simplerThan, unusualOptions } from './draw.js'
import type { Program } from './program.js'
import type { ProgramVerdict, Runner } from './runner.js'

const textOf = (program: Program): string =>
  program.readable(JSON.stringify(unusualOptions(program)) + program.steps.map(({ text }) => text).join('\n'))

const sizeOf = (program: Program): number => textOf(program).length + program.bulk

/** Whether the replies, the data or the events differ. Shrinking keeps to one, so as not to drift to another fault. */
const symptomOf = ({ difference }: ProgramVerdict): string | undefined => difference?.where.split('[')[0]

/** The untried variants that are smaller than the failing program, smallest first. */
const candidatesFor = (
  runner: Runner,
  { drawn, program }: ProgramVerdict,
  tried: ReadonlySet<string>,
): [string, Draw][] => {
  const size = sizeOf(program)
  const variants = simplerThan(drawn).map((variant) => {
    const compiled = runner.compile(variant)
    return { variant, text: textOf(compiled), size: sizeOf(compiled) }
  })
  const smaller = variants.filter((each) => each.size < size && !tried.has(each.text)).sort((a, b) => a.size - b.size)
  return [...new Map(smaller.map(({ text, variant }) => [text, variant]))]
}

/**
 * Finds a smaller program that also differs. A trial takes a whole switch, so only some of fast-check's candidates are
 * tried, spread over all sizes, and the smallest that fails is kept. No new switch starts after `limitMs`.
 */
export const shrink = async (
  runner: Runner,
  failure: ProgramVerdict,
  limitMs: number,
  signal: AbortSignal,
): Promise<ProgramVerdict> => {
  const deadline = performance.now() + limitMs
  const { candidates, atOnce } = runner.shrinking
  const tried = new Set<string>()
  let smallest = failure
  while (performance.now() < deadline) {
    signal.throwIfAborted()
    const all = candidatesFor(runner, smallest, tried)
    if (all.length === 0) break
    // The spread is denser among the small ones, which gain the most.
    const places = Array.from({ length: candidates }, (_, index) =>
      Math.max(index, Math.floor((index / candidates) ** 2 * all.length)),
    )
    const chosen = all.filter((_, index) => places.includes(index))
    let smaller: ProgramVerdict | undefined
    while (!smaller && chosen.length > 0 && performance.now() < deadline) {
      const round = chosen.splice(0, atOnce)
      for (const [text] of round) tried.add(text)
      const { verdicts } = await runner.run(
        failure.drawn.kind,
        round.map(([, variant]) => variant),
      )
      smaller = verdicts.find((verdict) => symptomOf(verdict) === symptomOf(failure))
    }
    smallest = smaller ?? smallest
  }
  return smallest
}

/** Repeats the steps by which a draw was shrunk, without running it. */
export const followPath = (runner: Pick<Runner, 'compile'>, first: Draw, path: readonly number[]): Draw =>
  path.reduce((drawn, index) => {
    runner.compile(drawn)
    const variant = simplerThan(drawn)[index]
    if (variant) return variant
    throw new HarnessError('OPTIONS_INVALID', `Seed ${first.seed} has no --path ${path.join(':')} in this mode.`)
  }, first)
