import { startLocal } from '../../../clusters/local/start.js'
import type { DifferentialOptions } from '../options.js'
import { describeFinding, describeProgram, type Finding, print } from '../report.js'
import { serverOf } from '../servers.js'
import { combinationOf } from './draw.js'
import { createUsers } from './grants.js'
import { ALL_LAYOUTS } from './layouts.js'
import { runRound } from './round.js'

/** Runs the seeds of the mode `harm` and prints the result. Resolves with whether the run has passed. */
export const testForHarm = async (options: DifferentialOptions, signal: AbortSignal): Promise<boolean> => {
  const { seeds, jobs, shrinkSeconds, isControl } = options
  await using reference = await startLocal({ replicas: 0, sentinels: 1 })
  const { title, version } = await serverOf(reference)
  await createUsers(reference, version)
  const failures: number[] = []
  let done = 0
  for (const layout of ALL_LAYOUTS) {
    const waiting = seeds.filter((seed) => combinationOf(seed).layout === layout)
    while (waiting.length > 0) {
      signal.throwIfAborted()
      const round = waiting.splice(0, jobs)
      const findings = await runRound(layout, round, { reference, version, isControl, signal })
      for (const [index, seed] of round.entries()) {
        const finding = findings[index] as Finding
        if (!finding.difference) continue
        failures.push(seed)
        print(describeFinding(seed, `with habit ${combinationOf(seed).habit.name} on layout ${layout.name}`, finding))
        // These programs are short enough to read without shrinking.
        if (shrinkSeconds > 0) print(describeProgram(finding))
      }
      done += round.length
      print(`layout ${layout.name}: ${done} of ${seeds.length} seeds done`)
    }
  }
  print(`\n${done - failures.length} of ${seeds.length} seeds equal on ${title}.`)
  if (failures.length > 0) print(`Seeds that differ: ${failures.join(',')}`)
  return failures.length === 0
}
