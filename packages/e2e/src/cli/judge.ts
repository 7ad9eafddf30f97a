import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readJson } from '../base/json-file.js'
import { judgeFolder } from '../checks/mixed/judge.js'
import { describeRun } from '../reports/scenario-verdict.js'
import { describeFigures, describeNotes } from '../reports/schedule-verdict.js'
import { judgeRunFolder } from '../suites/scenarios/folder.js'
import { commandLine } from '../terminal/command-line.js'
import { printable } from '../terminal/escape.js'
import type { Program } from '../terminal/program.js'

const COMMAND_LINE = commandLine('switchmaster-e2e judge', (command) =>
  command
    .description('Checks the saved results of run, compare or explore again. Exits with 1 unless all of them pass.')
    .argument('<folders...>', 'the folder of a run or of a schedule'),
)

interface JudgeOptions {
  readonly folders: readonly string[]
}

const readOptions = (args: readonly string[]): JudgeOptions | undefined => {
  const parsed = COMMAND_LINE.parse(args)
  if (parsed === undefined) return undefined
  const { operands } = parsed
  return { folders: operands }
}

/** Runs name their scenario; schedules have a seed. */
const isRun = async (folder: string): Promise<boolean> => {
  const file = join(folder, 'run.json')
  if (!existsSync(file)) throw new Error(`${folder} is not a run or schedule folder: it has no run.json.`)
  return 'scenario' in (await readJson<object>(file))
}

const judgeSchedule = async (folder: string): Promise<readonly string[]> => {
  const verdict = await judgeFolder(folder)
  const { passed, failures, figures } = verdict
  if (!passed) process.exitCode = 1
  return [
    `${passed === null ? 'inconclusive' : passed ? 'pass' : 'fail'}, ${describeFigures(verdict)}`,
    ...[...failures, ...describeNotes(verdict)].map((line) => `  ${line}`),
    ...Object.entries(figures.reasons).map(([reason, count]) => `  likely cause of ${count} lost writes: ${reason}`),
  ]
}

const judgeRun = async (folder: string): Promise<readonly string[]> => {
  const verdict = await judgeRunFolder(folder)
  if (verdict.passed !== true) process.exitCode = 1
  return describeRun(verdict)
}

const action = async ({ folders }: JudgeOptions): Promise<void> => {
  for (const folder of folders) {
    const lines = (await isRun(folder)) ? await judgeRun(folder) : await judgeSchedule(folder)
    process.stdout.write(printable(`${folder}: ${lines.join('\n')}\n`))
  }
}

/** The command that judges again what was kept. */
export const judging: Program<JudgeOptions> = { name: 'The judgement', usage: COMMAND_LINE.usage, readOptions, action }
