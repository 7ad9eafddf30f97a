import { messageOf } from '../../base/errors.js'
import { replayCommand } from '../../reports/replay-command.js'
import { type Draw, draw, hasFaults } from './draw.js'
import { type Caught, totalOf } from './faults.js'
import { testForHarm } from './harm/harm.js'
import { FAULT_KINDS, type FaultKind, isFault } from './moments.js'
import type { DifferentialOptions } from './options.js'
import { startRealTime } from './real-time.js'
import {
  describeCaught,
  describeCoverage,
  describeDifference,
  describeProgram,
  hasMetSwitch,
  isProof,
  print,
} from './report.js'
import type { ProgramVerdict } from './runner.js'
import { followPath, shrink } from './shrink.js'
import { startSimulation } from './simulation.js'

/** How many failures of one run are shrunk. The others are printed with their first difference only. */
const SHRUNK_FAILURES = 3

const describeReplay = ({ seed, mode, path }: Draw, hasHooks: boolean): string => {
  const further = [...(path.length > 0 ? ['--path', path.join(':')] : []), ...(hasHooks ? ['--hooks'] : [])]
  return `  replay   ${replayCommand(['--mode', mode, '--seeds', String(seed), ...further, '--simulate'])}`
}

/** Runs the seeds and prints the result. Resolves with whether the run has passed. */
export const differential = async (options: DifferentialOptions, signal: AbortSignal): Promise<boolean> => {
  const { seeds, mode, jobs, shrinkSeconds, hasHooks, simulation } = options
  if (mode === 'harm') return testForHarm(options, signal)
  await using runner = await (simulation ? startSimulation(options, signal) : startRealTime(mode, hasHooks, signal))
  const verdicts = new Map<number, ProgramVerdict>()
  const draws = seeds.map((seed) => ({
    seed,
    drawn: followPath(runner, draw(seed, mode, simulation !== undefined), simulation?.path ?? []),
  }))
  const catches = new Map<FaultKind, Caught>()
  let switches = 0
  for (const kind of ['switchover', 'failover', ...FAULT_KINDS, 'relay'] as const) {
    const waiting = draws.filter(({ drawn }) => drawn.kind === kind)
    while (waiting.length > 0) {
      signal.throwIfAborted()
      const round = waiting.splice(0, jobs)
      const { verdicts: results, caught } = await runner.run(
        kind,
        round.map(({ drawn }) => drawn),
      )
      if (caught && isFault(kind)) catches.set(kind, totalOf([caught, catches.get(kind) ?? totalOf([])]))
      for (const [index, { seed }] of round.entries()) {
        const verdict = results[index] as ProgramVerdict
        verdicts.set(seed, verdict)
        if (verdict.difference) print(describeDifference(seed, verdict))
        if (verdict.difference && simulation) print(describeReplay(verdict.drawn, hasHooks))
      }
      print(
        `${isFault(kind) ? 'fault' : 'switch'} ${++switches} (${kind}): ${verdicts.size} of ${seeds.length} seeds done`,
      )
    }
  }
  const failures = [...verdicts].filter(([, { difference }]) => difference)
  for (const [seed, failure] of failures.slice(0, shrinkSeconds > 0 ? SHRUNK_FAILURES : 0)) {
    // Shrinking runs more programs at once and can overload the machine, which must not cost the summary.
    const smallest = await shrink(runner, failure, shrinkSeconds * 1000, signal).catch((error: unknown) => {
      signal.throwIfAborted()
      print(`\nSeed ${seed} could not be shrunk: ${messageOf(error)}`)
    })
    if (!smallest) break
    print(`\nShrunk from ${failure.program.steps.length} steps to ${smallest.program.steps.length}:`)
    print(`${describeDifference(seed, smallest)}\n${describeProgram(smallest)}`)
    if (simulation) print(describeReplay(smallest.drawn, hasHooks))
  }
  const scripts = hasHooks ? ` with ${simulation ? 'a model of the failover hook' : 'the server scripts'}` : ''
  const all = [...verdicts.values()]
  print(
    `\n${all.length - failures.length} of ${all.length} seeds equal on ${runner.server}${scripts}.\n${describeCoverage(all)}`,
  )
  for (const [kind, caught] of catches) print(describeCaught(kind, caught))
  if (failures.length > 0) print(`Seeds that differ: ${failures.map(([seed]) => seed).join(',')}`)
  const hasMet = hasFaults(mode) ? [...catches].every((each) => isProof(...each)) : all.some(hasMetSwitch)
  if (!hasMet && !hasFaults(mode)) print('No command ran during a switch, so this run proves nothing. Run more seeds.')
  const hits = all.reduce((sum, { cacheHits }) => sum + cacheHits, 0)
  const hasCache = all.some(({ program }) => program.options.cache)
  if (hasCache)
    print(
      hits > 0
        ? `${hits} reads were served from the cache.`
        : 'No read was served from the cache, so this run proves nothing.',
    )
  // A simulated seed cannot miss its switch by accident, and has to pass alone if it passes in a range.
  return failures.length === 0 && (simulation !== undefined || (hasMet && (!hasCache || hits > 0)))
}
