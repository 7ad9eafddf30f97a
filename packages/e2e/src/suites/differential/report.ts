import { inspect } from 'node:util'
import { unusualOptions } from './draw.js'
import { type Caught, FAULTS } from './faults.js'
import { type FaultKind, isFault, type Kind } from './moments.js'
import type { Signal } from './program.js'
import type { ProgramVerdict } from './runner.js'
import { sumOf } from './side.js'

export const print = (text: string): boolean => process.stdout.write(`${text}\n`)

const SWITCHES = { switchover: 'switchover()', failover: 'SENTINEL FAILOVER' } as const

const titleOf = (kind: Kind): string => (isFault(kind) ? FAULTS[kind].title : SWITCHES[kind])

/** A program and its first difference, if it has one. */
export type Finding = Pick<ProgramVerdict, 'program' | 'difference'>

/** The first difference of a program, in four lines. */
export const describeFinding = (seed: number, circumstances: string, { program, difference }: Finding): string =>
  program.readable(
    [
      `seed ${seed} differs ${circumstances}, options ${inspect(unusualOptions(program), { breakLength: Number.POSITIVE_INFINITY, compact: true, depth: 3 })}`,
      `  at       ${difference?.where}${difference?.step ? ` of ${difference.step.text}` : ''}`,
      `  client   ${difference?.actual}`,
      `  ioredis  ${difference?.expected}`,
    ].join('\n'),
  )

export const describeDifference = (seed: number, verdict: ProgramVerdict): string =>
  describeFinding(seed, `through ${titleOf(verdict.drawn.kind)}`, verdict)

/** A program as source text, with the step that differs marked. */
export const describeProgram = ({ program, difference }: Finding): string =>
  program.readable(program.steps.map((step) => `  ${step === difference?.step ? '>' : ' '} ${step.text}`).join('\n'))

/** Whether a switch has held, refused or cut off any command of a program. */
export const hasMetSwitch = ({ encounters: { held, refused, resent } }: ProgramVerdict): boolean =>
  held + refused + resent > 0

/** What a run has covered. */
export const describeCoverage = (verdicts: readonly ProgramVerdict[]): string => {
  const { held, refused, resent } = sumOf(verdicts.map(({ encounters }) => encounters))
  const signals = verdicts.flatMap((verdict) => verdict.signals)
  const count = (signal: Signal): number => signals.filter((each) => each === signal).length
  const isPlanned = verdicts.every(({ program }) => !program.fault)
  const ofFaults = `, ${count('message')} subscribers with missed or repeated messages, ${count('reply')} lost replies, ${count('addition')} reads that saw later additions, ${count('gave up')} timeouts and aborts, ${count('failure')} other failures with a true outcome`
  return [
    `${verdicts.filter(hasMetSwitch).length} of ${verdicts.length} programs ran during a ${isPlanned ? 'switch' : 'fault'}: ${held} commands held, ${refused} refused, ${resent} resent.`,
    `Documented signals: ${count('watch')} for WATCH, ${count('publish')} for PUBLISH, ${count('stale')} stale reads${isPlanned ? '' : ofFaults}.`,
  ].join('\n')
}

/** Whether the faults of one kind have caught what they are meant to catch. */
export const isProof = (kind: FaultKind, caught: Caught): boolean =>
  caught.inFlight > 0 && caught[FAULTS[kind].proof] > 0

const COUNTS: Readonly<Record<keyof Caught, string>> = {
  inFlight: 'commands in flight',
  unanswered: 'changes made without a reply',
  late: 'connections replaced before their requests arrived',
  refused: 'refusals',
}

/** What the faults of one kind have caught. */
export const describeCaught = (kind: FaultKind, caught: Caught): string => {
  const counts = (['inFlight', FAULTS[kind].proof] as const).map((name) => `${caught[name]} ${COUNTS[name]}`)
  return `  ${kind.padEnd(10)}${counts.join(', ')}${isProof(kind, caught) ? '' : ', so this run proves nothing'}`
}
