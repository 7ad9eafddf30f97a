import { wholeNumber } from '@switchmaster/e2e/internal'

/** What every benchmark can be told, for `parseArgs`. */
export const COMMON_FLAGS = {
  runs: { type: 'string', default: '10' },
  only: { type: 'string', multiple: true },
  json: { type: 'string' },
  help: { type: 'boolean', short: 'h', default: false },
} as const

/** What to measure, how often, and where to keep every value. */
export interface CommonOptions<Kind extends string> {
  readonly runs: number
  readonly kinds: readonly Kind[]
  readonly json: string | undefined
}

/** Scenarios that are published together, with their result file. */
export interface ScenarioSet<Kind extends string> {
  readonly file: string
  readonly kinds: readonly Kind[]
}

/** Reads what `COMMON_FLAGS` names. Invalid input throws a message for the user. */
export const readCommonOptions = <Kind extends string>(
  { runs, only, json }: { readonly runs: string; readonly only?: readonly string[]; readonly json?: string },
  kinds: readonly Kind[],
  sets: Readonly<Record<string, Pick<ScenarioSet<Kind>, 'kinds'>>>,
): CommonOptions<Kind> => {
  const measurable = (name: string): Kind => {
    const kind = kinds.find((candidate) => candidate === name)
    if (kind) return kind
    throw new Error(`Unknown scenario ${name}. Choose from: ${kinds.join(', ')}.`)
  }
  return {
    runs: wholeNumber('runs', runs),
    kinds: only ? only.flatMap((name) => sets[name]?.kinds ?? [measurable(name)]) : kinds,
    json,
  }
}
