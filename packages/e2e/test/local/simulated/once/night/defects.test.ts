import { rm } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { copyWith } from '../../../explore/planted/copy.js'
import { runPrograms } from '../run.js'
import { DEFECTS } from './defects.js'

const { SEEDS = '1-100' } = process.env

it.for(DEFECTS)('the programs find that $name', { timeout: 30 * 60_000 }, async (defect, context) => {
  const copy = await copyWith(defect)
  context.onTestFinished(() => rm(copy, { recursive: true }))
  const output = await runPrograms(['--seeds', SEEDS, '--bail'], context.signal, copy)
  const [, seed, check] = /^Seed (\d+) breaks (.*?):/m.exec(output) ?? []
  expect(defect.breaks, output).toContain(check)
  expect(output).toContain(`main.js --seeds ${seed} --trace`)
  await context.annotate(`found by seed ${seed}`)
})
