import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Recorded, RunVerdict } from '../results/record.js'
import { pictureOf, runPage } from './run-page.js'

/** Leaves `timeline.svg` and `report.html` beside what a run was recorded in. */
export const writeReport = async (folder: string, recorded: Recorded, verdict: RunVerdict): Promise<void> => {
  await Promise.all([
    writeFile(join(folder, 'timeline.svg'), pictureOf(recorded, verdict)),
    writeFile(join(folder, 'report.html'), runPage(recorded, verdict)),
  ])
}
