// Plays random programs with `resend: 'once'` or `durable` in the simulation.
import { inspect } from 'node:util'
import { Trace } from '../../../clusters/simulated/network/trace.js'
import { Simulator } from '../../../clusters/simulated/simulator.js'
import { replayCommand } from '../../../reports/replay-command.js'
import { commandLine, listOf, readRange } from '../../../terminal/command-line.js'
import { runProgram } from '../../../terminal/program.js'
import { PROGRAMS_PER_SEED, playPrograms } from './play.js'
import { Violation } from './violation.js'

interface Options<Seeds = readonly number[]> {
  readonly seeds: Seeds
  readonly trace: boolean
  readonly bail: boolean
}

const COMMAND_LINE = commandLine<Options<string>>('main.js', (command) =>
  command
    .option('--seeds <a-b>', 'the seeds to run: 17, 1-20 or 3,7,10-12', '1-10')
    .option('--trace', 'print every step and packet', false)
    .option('--bail', 'stop at the first failure', false),
)

const readOptions = (args: readonly string[]): Options | undefined => {
  const values = COMMAND_LINE.parse(args)?.values
  return values && { ...values, seeds: listOf(values.seeds).flatMap(readRange) }
}

const covered = new Set<string>()

const show = (data: unknown): string =>
  JSON.stringify(data, (_, value: unknown) =>
    value instanceof Error ? `${value.message.slice(0, 120)} (${Reflect.get(value, 'outcome') ?? 'error'})` : value,
  ) ?? ''

/** Returns the failure of a seed, if it has one. */
const play = async (simulator: Simulator, seed: number, hasTrace: boolean): Promise<string | undefined> => {
  const trace = hasTrace ? new Trace() : undefined
  try {
    await simulator.run({ seed, trace, patchesClient: true }, (harness) =>
      playPrograms(harness, {
        note: (event, data) => trace?.entries.push([harness.world.scheduler.now, ` ${event} ${show(data)}`]),
        count: (event) => covered.add(event),
      }),
    )
    return undefined
  } catch (error) {
    return error instanceof Violation ? error.message : `no exception: ${inspect(error)}`
  } finally {
    if (trace) console.log(trace.toString())
  }
}

const action = async ({ seeds, trace, bail }: Options, signal: AbortSignal): Promise<void> => {
  await using simulator = await Simulator.open()
  let passed = 0
  for (const seed of seeds) {
    signal.throwIfAborted()
    const failure = await play(simulator, seed, trace)
    if (failure === undefined) passed++
    else {
      console.log(`Seed ${seed} breaks ${failure}\nReplay it with: ${replayCommand(['--seeds', String(seed)])}`)
      process.exitCode = 1
      if (bail) break
    }
  }
  console.log(`Covered: ${[...covered].sort().join(', ')}`)
  console.log(`${passed} of ${seeds.length} seeds passed, with ${PROGRAMS_PER_SEED} programs each.`)
}

const code = await runProgram(
  { name: 'The exactly-once test', usage: COMMAND_LINE.usage, readOptions, action },
  process.argv.slice(2),
)
process.exitCode ||= code
