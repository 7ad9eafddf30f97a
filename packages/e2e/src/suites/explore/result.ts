import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { judgeFolder } from '../../checks/mixed/judge.js'
import type { ScheduleVerdict } from '../../checks/mixed/verdict.js'
import { nodeCommand, Subprocess } from '../../processes/subprocess.js'
import { readRecording } from '../../recording/read.js'
import { timeline } from '../../reports/schedule-timeline.js'
import { printable } from '../../terminal/escape.js'
import type { Plan } from './plan/plan.js'

const PROGRAM = new URL('./run-plan-main.js', import.meta.url)

/** What became of a schedule. */
export type RunOutcome =
  /** The folder holds all that the judge reads. */
  | { readonly kind: 'played' }
  /** The harness failed: nothing is known of the client under test. */
  | { readonly kind: 'broken'; readonly why: string }

/** Longer than every limit within the schedule together. */
const LIMIT_MS = 240_000

/** Plays a plan in a process of its own and leaves the evidence in `folder`. Rejects once `signal` is aborted. */
const runInSubprocess = async (plan: Plan, folder: string, signal: AbortSignal): Promise<RunOutcome> => {
  signal.throwIfAborted()
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'plan.json'), `${JSON.stringify(plan, null, 2)}\n`)
  const child = new Subprocess(nodeCommand(PROGRAM, [folder], ['--enable-source-maps']), {
    detached: true,
    outputLimit: 8_000,
  })
  const end = (): void => child.kill('SIGTERM')
  signal.addEventListener('abort', end, { once: true })
  const { code } = await child.waitOrKill(LIMIT_MS)
  signal.removeEventListener('abort', end)
  signal.throwIfAborted()
  return code === 0
    ? { kind: 'played' }
    : { kind: 'broken', why: child.output.trim() || `the schedule's process exited with code ${code}` }
}

/** What is known of a schedule in the end. */
export type Result =
  | { readonly outcome: 'right' | 'wrong'; readonly verdict: ScheduleVerdict }
  /** The harness failed: nothing is known of the client. */
  | { readonly outcome: 'unplayed'; readonly why: string }

/** Plays a plan and has it judged; `folder` holds the evidence and the verdict afterwards. */
export const playAndJudge = async (plan: Plan, folder: string, signal: AbortSignal): Promise<Result> => {
  const outcome = await runInSubprocess(plan, folder, signal)
  if (outcome.kind === 'broken') return { outcome: 'unplayed', why: outcome.why }
  const verdict = await judgeFolder(folder)
  if (!verdict.passed) {
    await writeFile(
      join(folder, 'timeline.txt'),
      `${timeline(await readRecording(folder))
        .map(printable)
        .join('\n')}\n`,
    )
  }
  return { outcome: verdict.passed ? 'right' : 'wrong', verdict }
}
