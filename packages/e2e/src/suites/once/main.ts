// Plays random programs with `resend: 'once'` or `durable` in the simulation.
import { relative } from 'node:path'
import { inspect, parseArgs } from 'node:util'
import { Trace } from '../../clusters/simulated/network/trace.js'
import { Simulator } from '../../clusters/simulated/simulator.js'
import { listOf, readRange } from '../../terminal/command-line.js'
import { PROGRAMS_PER_SEED, playPrograms } from './play.js'
import { Violation } from './violation.js'

const { values } = parseArgs({
  options: { seeds: { type: 'string', default: '1-10' }, trace: { type: 'boolean' }, bail: { type: 'boolean' } },
})
const seeds = listOf(values.seeds).flatMap(readRange)
const covered = new Set<string>()

const show = (data: unknown): string =>
  JSON.stringify(data, (_, value: unknown) =>
    value instanceof Error ? `${value.message.slice(0, 120)} (${Reflect.get(value, 'outcome') ?? 'error'})` : value,
  ) ?? ''

const replayCommand = (seed: number): string => {
  const { REDIS_SERVER_BIN: server } = process.env
  return `${server ? `REDIS_SERVER_BIN=${server} ` : ''}node ${relative('.', import.meta.filename)} --seeds ${seed} --trace`
}

/** Returns the failure of a seed, if it has one. */
const play = async (simulator: Simulator, seed: number): Promise<string | undefined> => {
  const trace = values.trace ? new Trace() : undefined
  try {
    await simulator.run({ seed, trace }, (harness) =>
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

await using simulator = await Simulator.open()
let passed = 0
for (const seed of seeds) {
  const failure = await play(simulator, seed)
  if (failure === undefined) passed++
  else {
    console.log(`Seed ${seed} breaks ${failure}\nReplay it with: ${replayCommand(seed)}`)
    process.exitCode = 1
    if (values.bail) break
  }
}
console.log(`Covered: ${[...covered].sort().join(', ')}`)
console.log(`${passed} of ${seeds.length} seeds passed, with ${PROGRAMS_PER_SEED} programs each.`)
