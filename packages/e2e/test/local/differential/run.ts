import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const PACKAGES = fileURLToPath(new URL('../../../../', import.meta.url))

/** Runs the built differential test, from the workspace or from a copy of its packages. */
export const runDifferential = (args: readonly string[], signal: AbortSignal, packages = PACKAGES, env = {}) =>
  new Promise<{ code: unknown; output: string }>((resolve) => {
    const main = join(packages, 'e2e/dist/suites/differential/main.js')
    const options = { signal, env: { ...process.env, ...env }, maxBuffer: 2 ** 26 }
    execFile(process.execPath, [main, ...args], options, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    )
  })
