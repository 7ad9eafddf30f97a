import { Option } from 'commander'
import { HarnessError } from '../../base/errors.js'
import { commandLine, readRange, wholeNumber } from '../../terminal/command-line.js'
import { hasFaults, MODES, type Mode } from './draw.js'

interface Values {
  readonly seeds?: string
  readonly mode: Mode | 'harm'
  readonly jobs?: string
  readonly shrinkSeconds?: string
  readonly shrink: boolean
  readonly control?: true
  readonly hooks?: true
  readonly simulate?: true
  readonly trace?: true
  readonly path?: string
}

const COMMAND_LINE = commandLine<Values>('npm run differential --', (command) =>
  command
    .description(
      'Runs random programs on the client through planned failovers or faults, and on plain ioredis against a master ' +
        'that never changes. Every reply, every error and the final data must be equal. REDIS_SERVER_BIN selects the server.',
    )
    .option('--seeds <a-b>', 'the programs to run: 17, 1-20 or 3,7,10-12 (default: 60 from a random start)')
    .addOption(
      new Option(
        '--mode <name>',
        'the client option to turn on, or a random combination; faults is durable: true through crashes and cuts; ' +
          'relay is exactly-once writes with a refusal or cut between any two commands; ' +
          'harm is the client in services that stall, with a healthy master',
      )
        .choices([...MODES, 'harm'])
        .default('default'),
    )
    .option('--simulate', 'run on a virtual clock and network, where a seed always gives the same run (Linux and cc)')
    .option('--trace', 'with --simulate, print every step and packet, and do not shrink')
    .option('--path <a:b>', 'with --simulate and one seed, run the shrunk program that a failure has named')
    .option('--jobs <n>', 'number of programs that run through the same failover (default: 20), fault or layout (10)')
    .option('--hooks', 'run the servers with the server scripts (Linux; not with --mode harm)')
    .option('--control', "with --mode harm, turn the write lease off (isolation: 'serve')")
    .option('--shrink-seconds <n>', 'how long to shrink each of the first three failures (default: 60)')
    .addOption(new Option('--shrink').default(true).hideHelp())
    .option('--no-shrink', 'print only the first difference of each failure'),
)

export const USAGE: string = COMMAND_LINE.usage

export interface DifferentialOptions {
  readonly seeds: readonly number[]
  readonly mode: Mode | 'harm'
  readonly jobs: number
  /** 0 turns shrinking off. */
  readonly shrinkSeconds: number
  /** Whether the mode `harm` runs without the write lease. */
  readonly isControl: boolean
  /** Whether the cluster under test runs the server scripts. The reference never does. */
  readonly hasHooks: boolean
  /** Absent for a run in real time. */
  readonly simulation?: { readonly hasTrace: boolean; readonly path: readonly number[] }
}

/** Says why these options cannot be used together, if so. */
const conflictIn = (values: Values, seeds: readonly number[]): string | undefined => {
  const { mode, control, hooks, simulate, trace, path, jobs, shrinkSeconds } = values
  if (control && mode !== 'harm') return '--control needs --mode harm.'
  if (hooks && mode === 'harm')
    return '--hooks cannot be used with --mode harm, whose layouts define their own servers.'
  if (!simulate && mode === 'relay') return '--mode relay needs --simulate.'
  if (hooks && mode === 'relay') return '--hooks cannot be used with --mode relay, which has no failover.'
  if (!simulate) return trace || path !== undefined ? `--${trace ? 'trace' : 'path'} needs --simulate.` : undefined
  if (mode === 'harm') return '--simulate cannot be used with --mode harm, whose programs need real processes.'
  if (jobs !== undefined) return '--jobs cannot be used with --simulate, where each program has its own servers.'
  if (trace && shrinkSeconds !== undefined)
    return '--shrink-seconds cannot be used with --trace, which does not shrink.'
  if (path !== undefined && !(seeds.length === 1 && /^\d+(?::\d+)*$/.test(path)))
    return '--path needs one seed and numbers such as 4:0:12. Copy the command that the failure has printed.'
  return undefined
}

/** Reads the command line. Returns `undefined` for `--help`, and throws on bad input. */
export const readOptions = (args: readonly string[]): DifferentialOptions | undefined => {
  const first = 1 + Math.floor(Math.random() * 1_000_000)
  const parsed = COMMAND_LINE.parse(args)
  if (parsed === undefined) return undefined
  const { values } = parsed
  const seeds = [...new Set((values.seeds ?? `${first}-${first + 59}`).split(',').flatMap(readRange))]
  const conflict = conflictIn(values, seeds)
  if (conflict) throw new HarnessError('OPTIONS_INVALID', conflict)
  return {
    seeds,
    mode: values.mode,
    jobs: wholeNumber('jobs', values.jobs ?? (values.mode === 'harm' || hasFaults(values.mode) ? '10' : '20')),
    shrinkSeconds: values.shrink && !values.trace ? wholeNumber('shrink-seconds', values.shrinkSeconds ?? '60') : 0,
    isControl: values.control === true,
    hasHooks: values.hooks === true,
    ...(values.simulate && {
      jobs: 1,
      simulation: { hasTrace: values.trace === true, path: values.path?.split(':').map(Number) ?? [] },
    }),
  }
}
