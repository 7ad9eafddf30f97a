import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'

/** As on a processor that is lent to a program now and then: whatever arrives is read a third of a second later. */
const PROGRAM = `
import { Redis } from '@switchmaster/client'
const busy = () => {
  const since = performance.now()
  while (performance.now() - since < 300);
  setTimeout(busy)
}
busy()
const redis = new Redis()
redis.on('error', (error) => console.log(error.message))
console.log(await redis.ping())
process.exit()
`

it('a program whose every turn takes long finds its master at the first attempt', async () => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 3 })
  const cwd = fileURLToPath(new URL('../../..', import.meta.url))
  const env = { ...process.env, ...cluster.env }
  const run = promisify(execFile)(process.execPath, ['--input-type=module', '-e', PROGRAM], {
    cwd,
    env,
    timeout: 30_000,
  })
  expect((await run).stdout).toBe('PONG\n')
})
