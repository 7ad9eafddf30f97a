import type { Fault } from '../plan/fault.js'
import type { Step } from '../plan/plan.js'
import type { Schedule } from './play-steps.js'

/** Splits a schedule at its `settle` steps. The times of each round count from its own start. */
export const roundsOf = ({ steps, lastsMs }: Schedule<Fault>): readonly Schedule<Fault>[] => {
  const rounds: Schedule<Fault>[] = []
  let startMs = 0
  let round: Step[] = []
  for (const { atMs, fault } of steps) {
    if (fault.kind === 'settle') {
      rounds.push({ steps: round, lastsMs: atMs - startMs })
      startMs = atMs
      round = []
    } else round.push({ atMs: atMs - startMs, fault })
  }
  return [...rounds, { steps: round, lastsMs: lastsMs - startMs }]
}
