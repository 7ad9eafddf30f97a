import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { TestContext } from 'vitest'

const PACKAGES = fileURLToPath(new URL('../../../../', import.meta.url))

/** Runs the field test and resolves with its output. The evidence of a failed test stays, in the folder that the output names. */
export const field = async (
  { signal, task, onTestFinished }: TestContext,
  args: readonly string[],
  packages: string = PACKAGES,
): Promise<string> => {
  const report = await mkdtemp(join(tmpdir(), 'switchmaster-field-'))
  onTestFinished(async () => {
    if (task.result?.state !== 'fail') await rm(report, { recursive: true })
  })
  const command = [join(packages, 'e2e/dist/cli/main.js'), 'field', '--report', report, ...args]
  return new Promise((resolve) => {
    execFile(process.execPath, command, { signal }, (_, stdout, stderr) => resolve(stdout + stderr))
  })
}
