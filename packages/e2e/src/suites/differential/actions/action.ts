import * as fc from 'fast-check'
import type { Moment } from '../moments.js'
import type { Program } from '../program.js'

/** A fast-check command that appends steps to a program, at a moment of the switch. */
export class Action implements fc.Command<Program, undefined> {
  readonly moment: Moment
  readonly #append: (program: Program) => void

  constructor(moment: Moment, append: (program: Program) => void) {
    this.moment = moment
    this.#append = append
  }

  check(program: Readonly<Program>): boolean {
    return !program.isClosed
  }

  run(program: Program): void {
    program.advanceTo(this.moment)
    this.#append(program)
  }
}

// Commands issued while the old master stops taking writes are the ones that are held or refused.
const anyMoment = fc.constantFrom<Moment[]>(
  ...(['start', 'start', 'requested', 'stopping', 'stopping', 'stopping', 'promoted', 'released', 'healthy'] as const),
)

/** Draws an action from its parameters. */
export const action = <T>(
  parameters: { readonly [K in keyof T]: fc.Arbitrary<T[K]> },
  append: (program: Program, drawn: T) => void,
  moments: fc.Arbitrary<Moment> = anyMoment,
): fc.Arbitrary<Action> =>
  fc
    .tuple(moments, fc.record<T>(parameters))
    .map(([moment, drawn]) => new Action(moment, (program) => append(program, drawn as T)))

/** By how many moments the switch goes on in the middle of an action. */
export const anyGap: fc.Arbitrary<number> = fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4)
