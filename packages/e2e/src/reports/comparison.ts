import type { ScenarioRun, ScenarioVerdict } from '../checks/scenario/record.js'
import { count, duration } from '../terminal/format.js'
import { wordOf } from './scenario-verdict.js'

/** A run that was judged, with the folder that it is kept in. */
export interface JudgedRun {
  readonly folder: string
  readonly run: ScenarioRun
  readonly verdict: ScenarioVerdict
}

/** One client in one scenario: the worst of its runs, and how many there were. */
export interface Entry {
  readonly worst: JudgedRun
  readonly runs: number
}

/** Clients side by side. */
export interface Comparison {
  readonly scenarios: readonly string[]
  readonly clients: readonly { readonly name: string; readonly entries: ReadonlyMap<string, Entry> }[]
}

const RANK = { failed: 2, passed: 1, 'no verdict': 0 } as const

/** How much longer than it had to a client did not write, in milliseconds. */
const overFloor = ({ figures: { longestGapMs, floorMs = 0 } }: ScenarioVerdict): number =>
  Math.max(0, longestGapMs - floorMs)

/** What failed is worse than what passed; then what lost more, then what took longer. What has no verdict says nothing. */
const isWorse = ({ verdict: one }: JudgedRun, { verdict: other }: JudgedRun): boolean => {
  const order = [
    RANK[wordOf(one)] - RANK[wordOf(other)],
    one.figures.lost - other.figures.lost,
    overFloor(one) - overFloor(other),
  ]
  return (order.find((difference) => difference !== 0) ?? 0) > 0
}

/** Sets runs side by side, in the order in which clients and scenarios are met first. */
export const compare = (runs: readonly JudgedRun[]): Comparison => {
  const byClient = Map.groupBy(runs, ({ run }) => [run.client, run.version ?? ''].join(' ').trim())
  return {
    scenarios: [...new Set(runs.map(({ run }) => run.scenario))],
    clients: [...byClient].map(([name, own]) => ({
      name,
      entries: new Map(
        [...Map.groupBy(own, ({ run }) => run.scenario)].map(([scenario, same]) => [
          scenario,
          { worst: same.reduce((worst, one) => (isWorse(one, worst) ? one : worst)), runs: same.length },
        ]),
      ),
    })),
  }
}

/** One entry in a few words: the gap over the floor, and what else there is to say. */
export const describeEntry = ({ worst: { verdict } }: Entry): string => {
  const { lost, repeated } = verdict.figures
  return [
    `+${duration(overFloor(verdict))}`,
    ...(lost > 0 ? [`${count(lost)} lost`] : []),
    ...(repeated > 0 ? [`${count(repeated)} executed twice`] : []),
  ].join(', ')
}
