import { draw } from './draw.js'
import type { DifferentialOptions } from './options.js'
import { describeCoverage, describeDifference, describeProgram, hasMetSwitch } from './report.js'
import { Rig, type Verdict } from './rig.js'
import { shrink } from './shrink.js'

/** How many failures of one run are shrunk. The others are printed with their first difference only. */
const SHRUNK_FAILURES = 3

const print = (text: string): boolean => process.stdout.write(`${text}\n`)

/** Runs the seeds and prints the result. Resolves with whether the run has passed. */
export const differential = async (options: DifferentialOptions, signal: AbortSignal): Promise<boolean> => {
  const { seeds, mode, jobs, shrinkSeconds } = options
  await using rig = await Rig.start()
  const verdicts = new Map<number, Verdict>()
  const draws = seeds.map((seed) => ({ seed, drawn: draw(seed, mode) }))
  let switches = 0
  for (const kind of ['switchover', 'failover'] as const) {
    const waiting = draws.filter(({ drawn }) => drawn.kind === kind)
    while (waiting.length > 0) {
      signal.throwIfAborted()
      const round = waiting.splice(0, jobs)
      const results = await rig.run(
        kind,
        round.map(({ drawn }) => drawn),
      )
      for (const [index, { seed }] of round.entries()) {
        const verdict = results[index] as Verdict
        verdicts.set(seed, verdict)
        if (verdict.difference) print(describeDifference(seed, verdict))
      }
      print(`switch ${++switches} (${kind}): ${verdicts.size} of ${seeds.length} seeds done`)
    }
  }
  const failures = [...verdicts].filter(([, { difference }]) => difference)
  for (const [seed, failure] of failures.slice(0, shrinkSeconds > 0 ? SHRUNK_FAILURES : 0)) {
    const smallest = await shrink(rig, failure, shrinkSeconds * 1000, signal)
    print(`\nShrunk from ${failure.program.steps.length} steps to ${smallest.program.steps.length}:`)
    print(`${describeDifference(seed, smallest)}\n${describeProgram(smallest)}`)
  }
  const all = [...verdicts.values()]
  print(`\n${all.length - failures.length} of ${all.length} seeds equal on ${rig.server}.\n${describeCoverage(all)}`)
  if (failures.length > 0) print(`Seeds that differ: ${failures.map(([seed]) => seed).join(',')}`)
  if (!all.some(hasMetSwitch)) print('No command ran during a switch, so this run proves nothing. Run more seeds.')
  const hits = all.reduce((sum, { cacheHits }) => sum + cacheHits, 0)
  if (mode === 'cache')
    print(
      hits > 0
        ? `${hits} reads were served from the cache.`
        : 'No read was served from the cache, so this run proves nothing.',
    )
  return failures.length === 0 && all.some(hasMetSwitch) && (mode !== 'cache' || hits > 0)
}
