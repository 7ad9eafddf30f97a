import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Result } from './judge-run.js'
import type { Plan } from './plan/plan.js'
import { RealTimeRunner, type Runner } from './runners.js'

export const savePlan = (file: string, plan: Plan): Promise<void> =>
  writeFile(file, `${JSON.stringify(plan, null, 2)}\n`)

/** Plays a plan and has it judged; `folder` holds the evidence and the verdict afterwards. */
export const playAndJudge = async (
  plan: Plan,
  folder: string,
  signal: AbortSignal,
  runner: Runner = new RealTimeRunner(),
): Promise<Result> => {
  signal.throwIfAborted()
  await mkdir(folder, { recursive: true })
  await savePlan(join(folder, 'plan.json'), plan)
  return runner.run(plan, folder, signal)
}
