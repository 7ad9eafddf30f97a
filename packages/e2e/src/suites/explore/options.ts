import { Option } from 'commander'
import { ALL_CLASSES, CLASSES_WITH_HOOKS, type ScheduleClass } from '../../recording/format.js'
import { commandLine, readRange, repeatable, wholeNumber } from '../../terminal/command-line.js'
import { classOf, classWithHooksOf } from './plan/draw.js'
import { SIMULATED_CLASSES, simulatedClassOf } from './plan/draw-simulated.js'
import type { DurableChoice } from './plan/durable.js'

interface Values extends Partial<Readonly<Record<'times' | 'seeds' | 'plan' | 'durable' | 'downAfter', string>>> {
  readonly class?: readonly string[]
  readonly defaultOptions?: boolean
  readonly hooks?: boolean
  readonly slowData?: boolean
  readonly simulate?: boolean
  readonly trace?: boolean
  readonly jobs: string
  readonly report: string
  readonly shrink: boolean
}

const COMMAND_LINE = commandLine<Values>('switchmaster-e2e explore', (command) =>
  command
    .description(
      'Runs random fault schedules on real Redis and Sentinel processes while a client sends mixed traffic. Every lost ' +
        'write must be reported, and must lie within the documented loss window of a fault. A seed always generates the ' +
        'same plan.',
    )
    .option('--simulate', 'run on a virtual clock and network, where a seed always gives the same run (Linux and cc)')
    .option('--trace', 'with --simulate, keep every schedule with a trace of its calls and packets')
    .option('--times <n>', 'number of schedules to run (default: 20)')
    .option('--seeds <a-b>', 'run only these seeds: 17, 1-20 or 3,7,10-12')
    .addOption(repeatable('--class <name>', `run only this class: ${ALL_CLASSES.join(', ')}`))
    .option('--default-options', 'give the client its default options instead of random ones, apart from durable')
    .option('--hooks', 'run the servers with the failover hook and the supervisor, and add the class scripts')
    .option('--down-after <ms>', 'give every cluster this down-after-milliseconds instead of a drawn one')
    .option('--slow-data', 'inject the faults during slow snapshots, AOF rewrites, resyncs and loads')
    .option(
      '--durable <replicas>',
      'give the clients durable with all replicas or 1; true and preferred run one fault at a time',
    )
    .option('--plan <file>', 'run a saved plan.json, once or as often as --times specifies')
    .option('--jobs <n>', 'number of schedules to run in parallel', '1')
    .option('--report <dir>', 'folder for the failed schedules', 'explore-report')
    .addOption(new Option('--shrink').default(true).hideHelp())
    .option('--no-shrink', 'do not reduce a failed schedule to the faults that reproduce it'),
)

export const USAGE: string = COMMAND_LINE.usage

/** What to play. */
type Choice =
  | {
      readonly from: 'seeds'
      readonly seeds: readonly number[]
      readonly hasDefaultOptions: boolean
      readonly hasHooks: boolean
      readonly hasSlowData: boolean
      readonly durable?: DurableChoice
      readonly downAfterMs?: number
    }
  | { readonly from: 'file'; readonly file: string; readonly times: number }

export interface ExploreOptions {
  readonly choice: Choice
  readonly jobs: number
  readonly report: string
  readonly shrink: boolean
  /** Absent for a run in real time. */
  readonly simulation?: { readonly hasTrace: boolean }
}

const readClass = (name: string): ScheduleClass => {
  const known = ALL_CLASSES.find((candidate) => candidate === name)
  if (known) return known
  throw new Error(`Expected --class to be ${ALL_CLASSES.join(', ')}, got ${name}.`)
}

const readDurable = (text: string): DurableChoice => {
  if (text === 'all' || text === 'preferred') return text
  if (text === '1') return 1
  if (text === 'true') return true
  throw new Error(`Expected --durable to be preferred, true, all or 1, got ${text}.`)
}

/** So many seeds from `first` on that are wanted. */
const seedsFrom = (first: number, times: number, isWanted: (seed: number) => boolean): readonly number[] => {
  const seeds: number[] = []
  for (let seed = first; seeds.length < times; seed++) if (isWanted(seed)) seeds.push(seed)
  return seeds
}

/** Where the seeds begin that nobody has chosen: elsewhere each time, so that every run finds something new. */
const anywhere = (): number => Math.floor(Math.random() * 1e9)

/** Reads the command line; `undefined` where help is asked for. Invalid input throws a message for the user. */
export const readOptions = (args: readonly string[], start: () => number = anywhere): ExploreOptions | undefined => {
  const parsed = COMMAND_LINE.parse(args)
  if (parsed === undefined) return undefined
  const { values } = parsed
  const { plan, report, shrink, simulate } = values
  if (values.trace && !simulate) throw new Error('--trace needs --simulate.')
  const simulation = simulate && { simulation: { hasTrace: values.trace === true } }
  const shared = { jobs: wholeNumber('jobs', values.jobs), report, shrink, ...simulation }
  const times = values.times === undefined ? undefined : wholeNumber('times', values.times)
  if (plan !== undefined && (values.seeds ?? values.class) !== undefined) {
    throw new Error('--plan already specifies the schedule: leave out --seeds and --class.')
  }
  if (plan !== undefined && (values.durable ?? values.defaultOptions) !== undefined) {
    throw new Error("--plan already specifies the client's options: leave out --durable and --default-options.")
  }
  const hasHooks = values.hooks === true
  if (plan !== undefined && hasHooks)
    throw new Error('--plan already specifies the cluster: leave out --hooks, and set cluster.hooks in the file.')
  const hasSlowData = values.slowData === true
  if (plan !== undefined && hasSlowData)
    throw new Error(
      '--plan already specifies the cluster: leave out --slow-data, and set cluster.slowData in the file.',
    )
  if (plan !== undefined && values.downAfter !== undefined)
    throw new Error(
      '--plan already specifies the cluster: leave out --down-after, and set cluster.downAfterMs in the file.',
    )
  if (simulate && hasSlowData) throw new Error('--slow-data cannot be used with --simulate.')
  if (values.class?.includes('scripts') && !hasHooks) throw new Error('The class scripts needs --hooks.')
  if (plan !== undefined) return { ...shared, choice: { from: 'file', file: plan, times: times ?? 1 } }
  const classes = values.class?.map(readClass) ?? ALL_CLASSES
  const absent =
    values.class && classes.find((kind) => !(simulate ? SIMULATED_CLASSES : CLASSES_WITH_HOOKS).includes(kind))
  if (absent) throw new Error(`The class ${absent} ${simulate ? 'cannot be used with' : 'needs'} --simulate.`)
  const classOfSeed = simulate ? simulatedClassOf : hasHooks ? classWithHooksOf : classOf
  const isWanted = (seed: number): boolean => classes.includes(classOfSeed(seed))
  const named = values.seeds?.split(',').flatMap(readRange)
  const seeds = named?.filter(isWanted).slice(0, times) ?? seedsFrom(start(), times ?? 20, isWanted)
  if (seeds.length === 0) throw new Error(`None of the seeds ${values.seeds} is of the class ${classes.join(' or ')}.`)
  const durable = values.durable === undefined ? {} : { durable: readDurable(values.durable) }
  return {
    ...shared,
    choice: {
      from: 'seeds',
      seeds,
      hasDefaultOptions: values.defaultOptions === true,
      hasHooks,
      hasSlowData,
      ...durable,
      ...(values.downAfter !== undefined && { downAfterMs: wholeNumber('down-after', values.downAfter) }),
    },
  }
}
