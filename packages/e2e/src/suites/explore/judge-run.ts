import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { judgeFolder } from '../../checks/mixed/judge.js'
import type { ScheduleVerdict } from '../../checks/mixed/verdict.js'
import { readRecording } from '../../recording/read.js'
import { callEntries, type Entry, timeline } from '../../reports/schedule-timeline.js'
import { printable } from '../../terminal/escape.js'

/** What is known of a schedule in the end. */
export type Result =
  | { readonly outcome: 'right' | 'wrong'; readonly verdict: ScheduleVerdict }
  /** The harness failed: nothing is known of the client. */
  | { readonly outcome: 'unplayed'; readonly why: string }

const writeLines = (file: string, lines: readonly string[]): Promise<void> =>
  writeFile(file, `${lines.map(printable).join('\n')}\n`)

/** Judges the evidence in `folder`, and adds the verdict to it. */
export const judgeRun = async (folder: string): Promise<Result> => {
  const verdict = await judgeFolder(folder)
  if (!verdict.passed) await writeLines(join(folder, 'timeline.txt'), timeline(await readRecording(folder)))
  return { outcome: verdict.passed ? 'right' : 'wrong', verdict }
}

/** Writes the timeline with every call and every packet. */
export const writeTrace = async (folder: string, packets: readonly Entry[]): Promise<void> => {
  const recording = await readRecording(folder)
  await writeLines(join(folder, 'trace.txt'), timeline(recording, [...callEntries(recording), ...packets]))
}
