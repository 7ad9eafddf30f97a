import type { Sample } from '../../benchmark.js'
import { showValue } from '../../show-value.js'
import { summarize } from '../../statistics.js'
import { NONDURABLE, OURS } from '../setup/clients.js'
import { MACHINE_KINDS } from './scenarios.js'

/** The sum of the failed elections, which a median would hide. */
export const electionsOf = (values: readonly (number | null)[]): string =>
  `${values.reduce<number>((sum, value) => sum + (value ?? 0), 0)} in ${values.length} failovers`

/** What the table of figures cannot show: the sums of failed elections, and whether the scripts delay ten masters. */
export const machineSummary = (samples: readonly Sample[]): readonly string[] => {
  const valuesOf = (metric: string, client?: string): readonly (number | null)[] =>
    samples.filter((one) => one.metric === metric && one.client === client).map(({ value }) => value)
  const elections = MACHINE_KINDS.flatMap((kind) => {
    const values = valuesOf(`${kind}-elections`)
    return values.length === 0 ? [] : `Failed elections, ${kind}: ${electionsOf(values)}`
  })
  const verdicts = [OURS, NONDURABLE].flatMap((client) => {
    const scripts = summarize(valuesOf('ten-masters-scripts-downtime', client))
    const plain = summarize(valuesOf('ten-masters-plain-downtime', client))
    if (scripts.count === 0 || plain.count === 0) return []
    const isMet = scripts.median !== null && scripts.median <= (plain.median ?? Infinity)
    const medians = `${showValue(scripts.median, 'ms')} with the scripts, goal at most the ${showValue(plain.median, 'ms')} without`
    return `Ten masters, median downtime of ${client}: ${medians}: ${isMet ? 'met' : 'missed'}`
  })
  return [...elections, ...verdicts]
}
