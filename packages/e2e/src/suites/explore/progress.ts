import { describePrecision } from '../../checks/mixed/precision.js'
import { replayCommand } from '../../reports/replay-command.js'
import {
  describeActivityTotals,
  describeDurableTotals,
  describeFigures,
  describeLeaseTotals,
  describeNotes,
} from '../../reports/schedule-verdict.js'
import { printable, printableLine } from '../../terminal/escape.js'
import { duration, paint } from '../../terminal/format.js'
import type { Screen } from '../../terminal/screen.js'
import type { Result } from './judge-run.js'
import { describePlan, describeStep } from './plan/describe.js'
import type { Plan } from './plan/plan.js'

/** The verdict has the rest: stack traces, for one. */
const firstLine = (text: string): string => printable(text).split('\n', 1)[0] ?? ''

/** What is said while schedules are played, and in the end. */
export class Progress {
  readonly #screen: Screen
  readonly #total: number
  readonly #begunAt = performance.now()
  readonly #results: { readonly plan: Plan; readonly result: Result }[] = []
  readonly #running = new Set<Plan>()

  constructor(screen: Screen, total: number) {
    this.#screen = screen
    this.#total = total
  }

  get isClean(): boolean {
    return this.#results.length === this.#total && this.#results.every(({ result }) => result.outcome === 'right')
  }

  begins(plan: Plan): void {
    this.#running.add(plan)
    if (this.#total === 1) this.#screen.print(`seed ${plan.seed}, ${plan.class}`, ...describePlan(plan))
    this.#live()
  }

  ends(plan: Plan, result: Result, path: string): void {
    const folder = printableLine(path)
    this.#running.delete(plan)
    this.#results.push({ plan, result })
    const name = `seed ${plan.seed}  ${plan.class.padEnd(8)}`
    if (result.outcome === 'unplayed') {
      this.#screen.print(`${name}  ${paint('yellow', 'could not run')}  ${folder}`, `    ${printable(result.why)}`)
    } else {
      const { failures } = result.verdict
      const what = describeFigures(result.verdict)
      const notes = describeNotes(result.verdict).map((line) => `    ${printable(line)}`)
      if (result.outcome === 'right') {
        const verdict = result.verdict.unmet.length > 0 ? paint('yellow', 'condition not met') : paint('green', 'pass')
        this.#screen.print(`${name}  ${verdict}  ${what}`, ...notes)
      } else {
        this.#screen.print(
          `${name}  ${paint('red', 'fail')}  ${what}  ${folder}`,
          ...failures.map((failure) => `    ${paint('red', firstLine(failure))}`),
          ...notes,
          ...(this.#total === 1 ? [] : describePlan(plan).map((line) => `    ${line}`)),
        )
      }
    }
    this.#live()
  }

  shrunk(plan: Plan, smallest: Plan): void {
    if (smallest.steps.length === plan.steps.length) {
      this.#screen.print(`seed ${plan.seed}  did not reproduce with fewer faults`)
      return
    }
    this.#screen.print(
      `seed ${plan.seed}  reproduces with ${smallest.steps.length} of ${plan.steps.length} faults:`,
      ...smallest.steps.map((step) => `    ${describeStep(step)}`),
    )
  }

  traced(file: string): void {
    this.#screen.print(`    trace: ${printableLine(file)}`)
  }

  replayable({ seed }: Plan, file: string): void {
    this.#screen.print(
      `seed ${seed}  replay it with a trace:`,
      `    ${replayCommand(['explore', '--plan', file, '--simulate'])}`,
    )
  }

  summary(): void {
    this.#screen.live()
    const of = (outcome: Result['outcome']): number =>
      this.#results.filter(({ result }) => result.outcome === outcome).length
    const unmet = this.#results.filter(
      ({ result }) => result.outcome === 'right' && result.verdict.unmet.length > 0,
    ).length
    const parts = [
      `${of('right')} of ${this.#total} schedules passed`,
      `${of('wrong')} failed`,
      ...(of('unplayed') === 0 ? [] : [`${of('unplayed')} could not run`]),
      duration(performance.now() - this.#begunAt),
    ]
    const verdicts = this.#results.flatMap(({ result }) => ('verdict' in result ? [result.verdict] : []))
    const judged = this.#results.flatMap(({ plan, result }) =>
      'verdict' in result ? [{ seed: plan.seed, class: plan.class, figures: result.verdict.figures }] : [],
    )
    this.#screen.print(
      ...describeDurableTotals(verdicts),
      ...describeActivityTotals(verdicts),
      describeLeaseTotals(verdicts),
      ...describePrecision(judged),
      parts.join(', '),
      ...(unmet === 0 ? [] : [`Conditions not met: ${unmet}`]),
    )
  }

  #live(): void {
    const done = this.#results.length
    const failed = this.#results.filter(({ result }) => result.outcome !== 'right').length
    const seeds = [...this.#running].map(({ seed }) => seed).join(', ')
    const spentMs = performance.now() - this.#begunAt
    const left = done === 0 ? '' : `, ${duration((spentMs / done) * (this.#total - done))} left`
    this.#screen.live(`${done} of ${this.#total} done, ${failed} failed${left}; seed ${seeds}`)
  }
}
