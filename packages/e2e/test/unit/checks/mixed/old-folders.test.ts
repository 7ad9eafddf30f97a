import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { judgeFolder } from '../../../../src/checks/mixed/judge.js'
import { readPlan } from '../../../../src/suites/explore/plan/read-plan.js'

/** Each fixture holds the unchanged files of a schedule that the explorer of commit 8d0a972 ran, by file name. */
const unpack = async (name: string): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-old-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const packed = await readFile(new URL(`fixtures/8d0a972-${name}.json.br`, import.meta.url))
  const files: Record<string, string> = JSON.parse(brotliDecompressSync(packed).toString())
  for (const [file, text] of Object.entries(files)) await writeFile(join(folder, file), text)
  return folder
}

test('a folder of 8d0a972 without lost writes still passes, and its plan is valid', async () => {
  const folder = await unpack('clean')
  const before = JSON.parse(await readFile(join(folder, 'verdict.json'), 'utf8'))
  expect(before.passed).toBe(true)
  expect(await judgeFolder(folder)).toMatchObject(before)
  expect(await readPlan(join(folder, 'plan.json'))).toMatchObject({ class: 'planned' })
})

test('a folder of 8d0a972 with lost writes is inconclusive, because it has no loss reports', async () => {
  const verdict = await judgeFolder(await unpack('lossy'))
  expect(verdict).toMatchObject({ passed: null, broken: [], figures: { acknowledged: 7482, lost: 1367 } })
  expect(verdict.unjudged).toContain('without loss reports')
})
