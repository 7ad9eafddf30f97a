import { type Estimate, estimateOf } from '../../statistics.js'

/** The order of one round. It rotates and reverses, so that no contestant always has the same place or predecessor. */
export const orderOf = <T>(names: readonly T[], round: number): T[] => {
  const first = Math.floor(round / 2) % names.length
  const rotated = [...names.slice(first), ...names.slice(0, first)]
  return round % 2 === 0 ? rotated : rotated.reverse()
}

/**
 * Measures each contestant once per round. Results with the same index belong to the same round. `earlierRounds` continues
 * the order of an earlier call.
 */
export const interleave = async <Name extends string, Contestant, Result>(
  contestants: Readonly<Record<Name, Contestant>>,
  rounds: number,
  measure: (contestant: Contestant) => Promise<Result>,
  earlierRounds = 0,
): Promise<Record<Name, Result[]>> => {
  const names = Object.keys(contestants) as Name[]
  const results = Object.fromEntries(names.map((name) => [name, []])) as unknown as Record<Name, Result[]>
  // The first rounds are discarded, because they pay for the compiler.
  for (let round = -Math.ceil(rounds / 20); round < rounds; round++) {
    for (const name of orderOf(names, earlierRounds + Math.abs(round))) {
      const result = await measure(contestants[name])
      if (round >= 0) results[name].push(result)
    }
  }
  return results
}

/** Divides round by round, so that a slow phase of the machine affects both sides of each ratio. */
export const ratioOf = <Field extends string = 'opsPerSecond'>(
  own: readonly Readonly<Record<NoInfer<Field>, number>>[],
  reference: readonly Readonly<Record<NoInfer<Field>, number>>[],
  field: Field = 'opsPerSecond' as Field,
): Estimate => estimateOf(own.map((sample, round) => sample[field] / (reference[round]?.[field] ?? Number.NaN)))
