import { spawnSync } from 'node:child_process'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { explore, report } from '../../explore/explore.js'
import { copyWith } from '../../explore/planted/copy.js'
import { PLANNED_SIMULATED_DEFECTS } from './plans.js'

test.for(PLANNED_SIMULATED_DEFECTS)(
  'a plan finds that $name',
  { timeout: 300_000 },
  async (defect, { onTestFinished }) => {
    const copy = await copyWith(defect)
    onTestFinished(() => rm(copy, { recursive: true }))
    const file = join(report, 'plan.json')
    await writeFile(file, JSON.stringify(defect.plan))
    const flags = ['--simulate', '--plan', file]
    const command = [join(copy, 'e2e/dist/cli/main.js'), 'explore', '--no-shrink', '--report', join(copy, 'report')]
    const { stdout } = spawnSync(process.execPath, [...command, ...flags], { encoding: 'utf8' })
    expect(stdout.split(/\n */)).toContainEqual(expect.stringMatching(defect.found))
    expect(await explore(...flags)).toMatch(/ pass .*1 of 1 schedules passed/s)
  },
)
