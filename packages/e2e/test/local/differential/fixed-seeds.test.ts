import { expect, it } from 'vitest'
import { runDifferential } from './run.js'

// `npm run differential` runs any number of seeds. These share one switchover and one SENTINEL FAILOVER.
it('gives random programs the replies and data of plain ioredis through planned failovers', async ({ signal }) => {
  const { code, output } = await runDifferential(['--seeds', '1-12', '--no-shrink'], signal)
  expect(output).toContain('12 of 12 seeds equal')
  // The announcement precedes the demotion, so only the late clients of simulated/differential.test.ts are sure to be refused.
  expect(output).toMatch(/[1-9]\d* commands held/)
  expect(code).toBe(0)
})

// These share one switchover too. Most combine `cache` with exactly-once writes, and have partly cached MGETs or reads between writes.
it('does so with combined options, and loses no other connection', async ({ signal }) => {
  const { code, output } = await runDifferential(
    ['--mode', 'combined', '--seeds', '1,4,8,10,19,26,38,41', '--no-shrink'],
    signal,
  )
  expect(output).toContain('8 of 8 seeds equal')
  expect(code).toBe(0)
})
