import type { FieldEvidence, Observation, Resources, Round } from '../record.js'
import { observedIn, quietPartOf, type RoundCheck, TESTED } from './check.js'

const MIB = 2 ** 20

const MEASURES = ['heapBytes', 'sockets', 'timers', 'lookups'] as const

type Measure = (typeof MEASURES)[number]

export type Level = Readonly<Record<Measure, number>>

/** V8 gathers type feedback on each new fault and the journal fills, and a timer or two belong to commands in flight. */
const MARGINS: Level = { heapBytes: 6 * MIB, sockets: 0, timers: 4, lookups: 0 }

/** A long run has warmed up by its second third, so a smaller margin applies from then on. */
const GROWTH_MARGINS: Level = { ...MARGINS, heapBytes: 1.5 * MIB, timers: 2 }

const ROUNDS_FOR_GROWTH = 24

/** A value in flight exists as the argument, in the encoded command, and in the socket's buffer. */
const COPIES = 3

const describe = (measure: Measure, value: number): string =>
  measure === 'heapBytes' ? `${(value / MIB).toFixed(1)} MiB of heap` : `${value} ${measure}`

/** The lowest value of each measure, because work in flight only adds to it. */
export const levelOf = (samples: readonly Resources[]): Level => {
  const lowest = (measure: Measure): number => Math.min(...samples.map((sample) => sample[measure]))
  return {
    heapBytes: lowest('heapBytes'),
    sockets: lowest('sockets'),
    timers: lowest('timers'),
    lookups: lowest('lookups'),
  }
}

/** The level of a process in the quiet parts of these rounds. */
export const quietLevelOf = (observations: readonly Observation[], rounds: readonly Round[]): Level =>
  levelOf(rounds.flatMap((round) => observedIn(observations, 'resources', quietPartOf(round))))

export const describeLevel = (level: Level): string =>
  MEASURES.map((measure) => describe(measure, level[measure])).join(', ')

/** Describes the measures that exceed an earlier level. */
export const excessOf = (level: Level, before: Level, margins: Level = MARGINS): readonly string[] =>
  MEASURES.filter((measure) => level[measure] > before[measure] + margins[measure]).map(
    (measure) => `${describe(measure, level[measure])} instead of ${describe(measure, before[measure])}`,
  )

/** During a fault, the heap holds no more than the unsettled commands. One sample alone can catch a buffer not yet freed. */
const keptDuring = (samples: readonly Resources[], before: Level): readonly string[] => {
  const kept = samples.map(({ heapBytes, unsettledBytes }) => heapBytes - COPIES * unsettledBytes - before.heapBytes)
  const most = Math.max(...kept.slice(1).map((bytes, index) => Math.min(bytes, kept[index] ?? 0)))
  return most > MARGINS.heapBytes ? [`${describe('heapBytes', most)} kept for commands that have settled`] : []
}

/** The heap, sockets, timers and pending look-ups return to the level that they had after the start. */
export const resources: RoundCheck = ({ observations, rounds }, round) =>
  TESTED.flatMap((role) => {
    const samples = observedIn(observations[role], 'resources', quietPartOf(round))
    if (samples.length === 0) return [`${role}: no resources were recorded`]
    const before = quietLevelOf(observations[role], rounds.slice(0, 1))
    const during = round.fault === 'none' ? [] : observedIn(observations[role], 'resources', round)
    const left = excessOf(levelOf(samples), before).map((excess) => `${excess} afterwards`)
    return [...left, ...keptDuring(during, before)].map((line) => `${role}: ${line}`)
  })

/** The level in the last third of a long run is that of the second third. */
export const growth = ({ observations, rounds }: FieldEvidence): readonly string[] => {
  if (rounds.length < ROUNDS_FOR_GROWTH) return []
  const third = Math.floor(rounds.length / 3)
  return TESTED.flatMap((role) => {
    const earlier = quietLevelOf(observations[role], rounds.slice(-2 * third, -third))
    const later = quietLevelOf(observations[role], rounds.slice(-third))
    return excessOf(later, earlier, GROWTH_MARGINS).map((excess) => `${role}: grew to ${excess}`)
  })
}
