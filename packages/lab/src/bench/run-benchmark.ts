import { writeFile } from 'node:fs/promises'
import { runProgram } from '@switchmaster/e2e/internal'
import type { Benchmark, Sample } from './benchmark.js'
import type { CommonOptions } from './common-options.js'
import { figuresOf } from './figures.js'
import { report } from './report.js'

/** What came of a benchmark. */
export interface Results {
  /** What the figures are worth nothing without: the machine, the versions, the load. */
  readonly where: readonly string[]
  readonly samples: readonly Sample[]
  /** What is told below the figures: each a block of lines, none where there is none. */
  readonly below?: readonly (readonly string[])[]
  /** What is kept beside the figures, for `--json`. */
  readonly details: object
}

/** A benchmark as a command. */
interface BenchmarkProgram<Options extends CommonOptions<string>> extends Benchmark {
  readonly usage: string
  /** `undefined` where help is asked for. */
  readonly readOptions: (args: readonly string[]) => Options | undefined
  readonly measure: (options: Options, say: (line: string) => void, signal: AbortSignal) => Promise<Results>
}

/** One line for each run and figure keeps a file small enough to commit. */
const toJson = (results: object): string => {
  const line = (value: unknown): string =>
    JSON.stringify(value, (_, field) => (typeof field === 'number' ? Number(field.toFixed(4)) : field))
  const fields = Object.entries(results).map(
    ([key, value]) => `${line(key)}: ${Array.isArray(value) ? `[\n${value.map(line).join(',\n')}\n]` : line(value)}`,
  )
  return `{\n${fields.join(',\n')}\n}\n`
}

/** Measures, prints the figures, keeps them where that is asked for, and ends the process. */
export const runBenchmark = async <Options extends CommonOptions<string>>(
  program: BenchmarkProgram<Options>,
): Promise<never> => {
  const say = (line: string): void => void process.stderr.write(`${line}\n`)
  const action = async (options: Options, signal: AbortSignal): Promise<void> => {
    const { where, samples, below = [], details } = await program.measure(options, say, signal)
    const figures = figuresOf(samples, program)
    const blocks = [where, report(figures, program.metrics), ...below].filter((lines) => lines.length > 0)
    process.stdout.write(`${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`)
    const { json, ...plan } = options
    if (json) await writeFile(json, toJson({ ...plan, ...details, figures }))
  }
  const { usage, readOptions } = program
  process.exit(await runProgram({ name: 'The benchmark', usage, readOptions, action }, process.argv.slice(2)))
}
