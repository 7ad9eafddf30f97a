import { existsSync } from 'node:fs'
import { readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as v from 'valibot'
import { messageOf } from '../../base/errors.js'
import { readJson, validate } from '../../base/json-file.js'
import type { ScenarioRun, ScenarioVerdict } from '../../checks/scenario/record.js'
import { type Comparison, compare, type JudgedRun } from '../../reports/comparison.js'
import { indexPage } from '../../reports/html/index-page.js'
import { summaryOf } from '../../reports/markdown-summary.js'
import { printable } from '../../terminal/escape.js'
import { RUN } from './folder.js'

const readJudged = async (report: string, folder: string): Promise<JudgedRun | undefined> => {
  const [runFile, verdictFile] = [join(report, folder, 'run.json'), join(report, folder, 'verdict.json')]
  // Another folder, or a run that was broken off.
  if (!existsSync(runFile) || !existsSync(verdictFile)) return undefined
  try {
    const run = await readJson<object>(runFile)
    if (!('scenario' in run)) return undefined
    const verdict = await readJson<ScenarioVerdict>(verdictFile, v.object({ figures: v.object({}) }))
    return { folder, run: validate<ScenarioRun>(run, RUN, runFile), verdict }
  } catch (error) {
    // One damaged folder must not cost the comparison of all others.
    process.stderr.write(printable(`Excluded from the comparison: ${messageOf(error)}\n`))
    return undefined
  }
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
