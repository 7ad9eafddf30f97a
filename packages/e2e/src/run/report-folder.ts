import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { indexPage } from '../report/index-page.js'
import { summaryOf } from '../report/summary.js'
import { type Comparison, compare, type JudgedRun } from '../results/comparison.js'
import type { Run, RunVerdict } from '../results/record.js'

const readJudged = async (report: string, folder: string): Promise<JudgedRun | undefined> => {
  const read = async <T>(name: string): Promise<T> =>
    JSON.parse(await readFile(join(report, folder, name), 'utf8')) as T
  // Another folder, or a run that was broken off.
  return Promise.all([read<Run>('run.json'), read<RunVerdict>('verdict.json')]).then(
    ([run, verdict]) => ('scenario' in run ? { folder, run, verdict } : undefined),
    () => undefined,
  )
}

/** Sets side by side all the runs that a folder holds, of whatever day, and leaves `index.html` and `summary.md` there. */
export const compareFolder = async (report: string): Promise<Comparison> => {
  const runs = await Promise.all((await readdir(report)).map((folder) => readJudged(report, folder)))
  const inTime = runs.filter((run) => run !== undefined).sort((a, b) => a.run.date.localeCompare(b.run.date))
  const comparison = compare(inTime)
  await Promise.all([
    writeFile(join(report, 'index.html'), indexPage(comparison)),
    writeFile(join(report, 'summary.md'), summaryOf(comparison)),
  ])
  return comparison
}
