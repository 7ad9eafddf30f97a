import { cp, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { installed, ROOT } from './installed.js'
import { blockWith, typed } from './typed.js'

const EXAMPLE = join(ROOT, 'packages/e2e/examples/job-queue')

it('the example service passes its failover test', async () => {
  const cwd = await installed()
  onTestFinished(() => rm(cwd, { recursive: true }))
  await cp(EXAMPLE, cwd, { recursive: true })
  const { status, stdout, stderr } = typed('node --test job-queue.node-test.mjs', { cwd, env: process.env })
  expect(status, stdout + stderr).toBe(0)
  expect(stdout).toContain('pass 2')
  expect(stdout + stderr).toContain('master changed')
})

it("the manual shows the example's workflow", async () => {
  expect(blockWith('docs/testing.md', 'runs-on')).toBe(
    await readFile(join(EXAMPLE, '.github/workflows/test.yml'), 'utf8'),
  )
})
