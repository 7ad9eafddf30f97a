import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const PACKAGES = fileURLToPath(new URL('../../../../../', import.meta.url))

/** Plays the built programs, from the workspace or from a copy of its packages, and returns the output. */
export const runPrograms = (args: readonly string[], signal: AbortSignal, packages = PACKAGES) =>
  new Promise<string>((resolve) => {
    const main = join(packages, 'e2e/dist/suites/differential/relay/main.js')
    execFile(process.execPath, [main, ...args], { signal, maxBuffer: 2 ** 28 }, (_, stdout, stderr) =>
      resolve(stdout + stderr),
    )
  })
