/** A condition of a template, and whether it has to hold or to fail. */
export interface Test {
  readonly condition: string
  readonly holds: boolean
}

/** Lines of a template that are written only if all tests pass. */
export interface Piece {
  readonly tests: readonly Test[]
  readonly text: string
}

const operand = (condition: string): string => (condition.includes(' ') ? `(${condition})` : condition)

const testText = ({ condition, holds }: Test): string => (holds ? condition : `not ${operand(condition)}`)

/** Joins conditions with `and`. */
const allOf = (conditions: readonly string[]): string =>
  conditions.length === 1 ? conditions.join() : `and ${conditions.map(operand).join(' ')}`

const sameTest = (a: Test | undefined, b: Test | undefined): boolean =>
  a?.condition === b?.condition && a?.holds === b?.holds

/** Splits pieces into runs of neighbours that start with the same test. */
const runsOf = (pieces: readonly Piece[]): Piece[][] => {
  const runs: Piece[][] = []
  for (const piece of pieces) {
    const last = runs.at(-1)
    if (last && sameTest(last[0]?.tests[0], piece.tests[0])) last.push(piece)
    else runs.push([piece])
  }
  return runs
}

const without = (pieces: readonly Piece[], count: number): Piece[] =>
  pieces.map(({ tests, text }) => ({ tests: tests.slice(count), text }))

/** The leading tests that all pieces share. */
const sharedTests = (pieces: readonly Piece[]): readonly Test[] => {
  const tests = pieces[0]?.tests ?? []
  const end = tests.findIndex((test, at) => pieces.some((piece) => !sameTest(piece.tests[at], test)))
  return end < 0 ? tests : tests.slice(0, end)
}

/** Writes pieces in order with as few `if`s as possible: neighbours share one, and opposite tests become `else`. */
export const conditionalText = (pieces: readonly Piece[], pad: string): string => {
  const [run, next = [], ...later] = runsOf(pieces)
  if (run === undefined) return ''
  const test = run[0]?.tests[0]
  const rest = (runs: readonly Piece[][]): string => conditionalText(runs.flat(), pad)
  if (test === undefined) return run.map(({ text }) => text).join('') + rest([next, ...later])
  const end = `${pad}{{- end }}\n`
  if (sameTest(next[0]?.tests[0], { ...test, holds: !test.holds })) {
    const [on, off] = (test.holds ? [run, next] : [next, run]).map((side) => rest([without(side, 1)]))
    return `${pad}{{- if ${test.condition} }}\n${on}${pad}{{- else }}\n${off}${end}${rest(later)}`
  }
  const shared = sharedTests(run)
  const body = rest([without(run, shared.length)])
  return `${pad}{{- if ${allOf(shared.map(testText))} }}\n${body}${end}${rest([next, ...later])}`
}
