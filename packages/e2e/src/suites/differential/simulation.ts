import { inspect } from 'node:util'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import { Trace } from '../../clusters/simulated/network/trace.js'
import { SimulatedProcess } from '../../clusters/simulated/node/process.js'
import { Simulator } from '../../clusters/simulated/simulator.js'
import { startSimulated } from '../../clusters/simulated/start.js'
import { plain, show } from './checks/compare.js'
import { configOf, slowLinks, unpauseWhenDemoted } from './circumstances.js'
import { circumstancesOf, compile, type Draw } from './draw.js'
import type { Perform } from './execute.js'
import { type SwitchOver, switchOver } from './operator.js'
import type { DifferentialOptions } from './options.js'
import type { Program } from './program.js'
import { startRelay } from './relay/relay.js'
import { print } from './report.js'
import { Comparison, type Round, type Runner } from './runner.js'
import { clusterOptions, REFERENCE_OPTIONS, serverOf } from './servers.js'
import { sumOf } from './side.js'

/** Adds a line to the trace, if there is one. */
type Note = (text: () => string) => void

const switchOverBeside =
  (harness: SimulatedProcess): SwitchOver =>
  (address, reach) =>
    new Promise((resolve) =>
      new SimulatedProcess(harness.world, 'operator', harness.env).post(async () => {
        const error = await switchOver(address, (moment) => harness.post(() => reach(moment)))
        harness.post(() => resolve(error))
      }),
    )

/** This also runs without a trace, so that a trace cannot change the order of microtasks. */
const noting =
  (note: Note): Perform =>
  ({ text }, _, run) => {
    note(() => `step    ${text}`)
    const result = run()
    const settled = (value: unknown): void => note(() => `result  ${text}  ${show(plain(value))}`)
    Promise.resolve(result).then(settled, settled)
    return result
  }

/** An error that ends a run counts as a difference, so that it is shrunk and can be replayed. */
const endedBy = (error: unknown, drawn: Draw, program: Program): Round => {
  const difference = { where: 'an error that ended the run', actual: inspect(error), expected: 'none' }
  return {
    verdicts: [{ drawn, program, difference, encounters: sumOf([]), cacheHits: 0, signals: [] }],
    caught: undefined,
  }
}

/** Runs one program at a time, each on simulated servers of its own. */
export const startSimulation = async (
  { hasHooks, simulation }: DifferentialOptions,
  signal: AbortSignal,
): Promise<Runner> => {
  const simulator = await Simulator.open()
  const { title, version } = await simulator.run({ seed: 0, signal }, (harness) =>
    startSimulated(harness, REFERENCE_OPTIONS).then(serverOf),
  )
  const compileAlone = (drawn: Draw): Program => compile(drawn, 'p1:', version)

  const simulate = async (harness: SimulatedProcess, drawn: Draw, program: Program, trace?: Trace): Promise<Round> => {
    const note: Note = (text) => trace?.entries.push([harness.world.scheduler.now, `  ${text()}`])
    const circumstances = circumstancesOf(drawn) ?? {}
    const cluster = await startSimulated(harness, clusterOptions(drawn.mode, hasHooks, configOf(circumstances)))
    const place = await cluster.place('clients')
    await slowLinks(circumstances, cluster, place)
    const { master } = cluster
    // A script that hides the refusal would reject, as documented.
    const unpausesEarly =
      drawn.seed % 2 === 0 &&
      !/careless|pcall/.test(inspect([circumstances, program], { depth: 6, maxArrayLength: null }))
    let reference: LocalCluster | undefined
    const comparison = new Comparison({
      cluster,
      place,
      relay: drawn.kind === 'relay' ? await startRelay(harness, cluster, circumstances) : undefined,
      leadMs: harness.random.between(0, 40),
      // Its servers have the same names as the cluster's, so they start when the faults are over.
      reference: async () => {
        note(() => 'plain ioredis runs the program on another redis-0')
        reference ??= await startSimulated(harness, REFERENCE_OPTIONS)
        return reference
      },
      version,
      compile: () => program,
      switchOver: (address, reach) =>
        switchOverBeside(harness)(address, (moment) => {
          reach(moment)
          if (moment === 'promoted' && unpausesEarly) void unpauseWhenDemoted(cluster, master)
        }),
      perform: noting(note),
      // The simulator ends an interrupted run, and a real signal must not call into a simulated process.
      signal: new AbortController().signal,
    })
    return comparison.run(drawn.kind, [drawn])
  }

  return {
    server: `simulated ${title}`,
    shrinking: { candidates: 6, atOnce: 1 },
    compile: compileAlone,
    async run(_, draws) {
      const [drawn] = draws as [Draw]
      const program = compileAlone(drawn)
      const trace = simulation?.hasTrace ? new Trace() : undefined
      try {
        const options = { seed: drawn.seed, trace, signal }
        return await simulator.run(options, (harness) => simulate(harness, drawn, program, trace))
      } catch (error) {
        signal.throwIfAborted()
        return endedBy(error, drawn, program)
      } finally {
        if (trace) print(`Trace of seed ${drawn.seed}:\n${trace}`)
      }
    },
    [Symbol.asyncDispose]: () => simulator[Symbol.asyncDispose](),
  }
}
