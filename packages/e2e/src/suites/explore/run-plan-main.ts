import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { runProgram } from '../../terminal/program.js'
import type { Plan } from './plan/plan.js'
import { runPlan } from './run-plan.js'
import { REAL_TIME } from './runtime.js'

// Plays the plan in a folder, in a process of its own: a schedule that keeps its process busy, or does not come to its
// end, must not touch those beside it.

const readOptions = ([folder]: readonly string[]): { readonly folder: string } | undefined =>
  folder === undefined ? undefined : { folder }

const action = async ({ folder }: { readonly folder: string }, signal: AbortSignal): Promise<void> => {
  const plan = JSON.parse(await readFile(join(folder, 'plan.json'), 'utf8')) as Plan
  await runPlan(plan, folder, signal, REAL_TIME)
}

process.exit(
  await runProgram(
    { name: 'The schedule', usage: 'Usage: main.js FOLDER (with a plan.json)\n', readOptions, action },
    process.argv.slice(2),
  ),
)
