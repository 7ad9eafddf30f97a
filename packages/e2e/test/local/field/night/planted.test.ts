import { rm } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { copyWith } from '../../explore/planted/copy.js'
import { field } from '../field.js'
import { FIELD_DEFECTS } from './defects.js'

test.for(FIELD_DEFECTS)('the field test fails if $name', { timeout: 300_000 }, async (defect, context) => {
  const copy = await copyWith(defect)
  context.onTestFinished(() => rm(copy, { recursive: true }))
  const output = await field(context, ['--events', defect.event], copy)
  expect(output).toMatch(defect.found)
  expect(output).toMatch(/^FAILED/m)
})
