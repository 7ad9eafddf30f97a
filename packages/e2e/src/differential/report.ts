import { inspect } from 'node:util'
import { unusualOptions } from './draw.js'
import type { Signal } from './program.js'
import type { Verdict } from './rig.js'
import { sumOf } from './side.js'

const SWITCHES = { switchover: 'switchover()', failover: 'SENTINEL FAILOVER' } as const

/** The first difference of a program, in four lines. */
export const describeDifference = (seed: number, { drawn, program, difference }: Verdict): string =>
  program.readable(
    [
      `seed ${seed} differs through ${SWITCHES[drawn.kind]}, options ${inspect(unusualOptions(program), { breakLength: 200 })}`,
      `  at       ${difference?.where}${difference?.step ? ` of ${difference.step.text}` : ''}`,
      `  client   ${difference?.actual}`,
      `  ioredis  ${difference?.expected}`,
    ].join('\n'),
  )

/** A program as source text, with the step that differs marked. */
export const describeProgram = ({ program, difference }: Verdict): string =>
  program.readable(program.steps.map((step) => `  ${step === difference?.step ? '>' : ' '} ${step.text}`).join('\n'))

/** Whether a switch has held, refused or cut off any command of a program. */
export const hasMetSwitch = ({ encounters: { held, refused, resent } }: Verdict): boolean => held + refused + resent > 0

/** What a run has covered. */
export const describeCoverage = (verdicts: readonly Verdict[]): string => {
  const { held, refused, resent } = sumOf(verdicts.map(({ encounters }) => encounters))
  const signals = verdicts.flatMap((verdict) => verdict.signals)
  const count = (signal: Signal): number => signals.filter((each) => each === signal).length
  return [
    `${verdicts.filter(hasMetSwitch).length} of ${verdicts.length} programs ran during a switch: ${held} commands held, ${refused} refused, ${resent} resent.`,
    `Documented signals: ${count('watch')} for WATCH, ${count('publish')} for PUBLISH, ${count('stale')} stale reads.`,
  ].join('\n')
}
