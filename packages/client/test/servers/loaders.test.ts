import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

const MATRIX = fileURLToPath(new URL('../../../../scripts/matrix/main.mjs', import.meta.url))

it('the client is loaded by require() and by import from the package as it is published', async () => {
  // `npm run matrix` does the same with versions of TypeScript, runtimes, test runners and bundlers.
  const { stdout } = await promisify(execFile)(process.execPath, [MATRIX, '--here'])
  expect(stdout).toMatch(/^\| Node v[\d.]+ \| require, import \| {2}\|$/m)
})
