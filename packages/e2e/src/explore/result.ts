import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { printable } from '../terminal/escape.js'
import { judgeFolder } from './judge/judge-folder.js'
import { readPlayed } from './judge/played.js'
import type { Verdict } from './judge/verdict.js'
import type { Plan } from './plan/plan.js'
import { playApart } from './run/player.js'
import { timeline } from './timeline.js'

/** What is known of a schedule in the end. */
export type Result =
  | { readonly outcome: 'right' | 'wrong'; readonly verdict: Verdict }
  /** The harness failed: nothing is known of the client. */
  | { readonly outcome: 'unplayed'; readonly why: string }

/** Plays a plan and has it judged; `folder` holds the evidence and the verdict afterwards. */
export const playAndJudge = async (plan: Plan, folder: string, signal: AbortSignal): Promise<Result> => {
  const played = await playApart(plan, folder, signal)
  if (played.kind === 'broken') return { outcome: 'unplayed', why: played.why }
  const verdict = await judgeFolder(folder)
  if (!verdict.passed) {
    await writeFile(
      join(folder, 'timeline.txt'),
      `${timeline(await readPlayed(folder))
        .map(printable)
        .join('\n')}\n`,
    )
  }
  return { outcome: verdict.passed ? 'right' : 'wrong', verdict }
}
