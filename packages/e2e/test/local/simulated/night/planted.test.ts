import { spawnSync } from 'node:child_process'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { explore, report } from '../../explore/explore.js'
import { copyWith } from '../../explore/planted/copy.js'
import { SIMULATED_DEFECTS } from './defects.js'

const [SEEDS_PER_RUN, MAX_SEEDS] = [52, 2600]

test.for(SIMULATED_DEFECTS)(
  'random seeds find that $name',
  { timeout: 40 * 60_000 },
  async (defect, { onTestFinished }) => {
    const copy = await copyWith(defect)
    onTestFinished(() => rm(copy, { recursive: true }))
    const flags = ['--simulate', '--class', defect.class, ...defect.flags]
    const command = [join(copy, 'e2e/dist/cli/main.js'), 'explore', '--no-shrink', '--report', report, ...flags]
    const first = Math.floor(Math.random() * 1e9)
    const results = []
    for (
      let seed = first;
      seed < first + MAX_SEEDS && !results.some((each) => defect.found.test(each));
      seed += SEEDS_PER_RUN
    ) {
      const { stdout } = spawnSync(process.execPath, [...command, '--seeds', `${seed}-${seed + SEEDS_PER_RUN - 1}`])
      results.push(...String(stdout).split(/^(?=seed \d+ {2}(?!replay))/m))
    }
    const index = results.findIndex((each) => defect.found.test(each))
    expect(index, `seeds from ${first}`).toBeGreaterThanOrEqual(0)
    const [seed] = /\d+/.exec(results[index])
    console.log(`${defect.name}: found by schedule ${index + 1}, seed ${seed}`)
    expect(await explore(...flags, '--seeds', seed)).toContain('1 of 1 schedules passed')
  },
)
