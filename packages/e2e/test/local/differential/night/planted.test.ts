import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { kindOf } from '../../../../src/suites/differential/draw.js'
import { copyWith } from '../../explore/planted/copy.js'
import { runDifferential } from '../run.js'
import { FAULTS } from './faults.js'

/** `npm run test:servers` installs it. */
const NEWEST_REDIS = fileURLToPath(
  new URL('../../../../../../.toolchain/servers/redis/bin/redis-server', import.meta.url),
)

/** Seeds are tried in batches of 30, until one shows the fault. */
const batchesFor = ({ through }: (typeof FAULTS)[number]): readonly string[] => {
  const all = Array.from({ length: through ? 900 : 300 }, (_, index) => index + 1)
  const seeds = all.filter((seed) => through === undefined || kindOf(seed, 'faults') === through)
  return Array.from({ length: seeds.length / 30 }, (_, index) => seeds.slice(30 * index, 30 * index + 30).join())
}

test.for(FAULTS)('the differential test finds that $name', { timeout: 15 * 60_000 }, async (fault, context) => {
  context.skip(fault.needsNewestRedis === true && !existsSync(NEWEST_REDIS), 'Run npm run test:servers first.')
  const env = fault.needsNewestRedis ? { REDIS_SERVER_BIN: NEWEST_REDIS } : {}
  const copy = await copyWith(fault)
  try {
    let found: string | undefined
    for (const seeds of batchesFor(fault)) {
      const args = [
        '--seeds',
        seeds,
        '--jobs',
        String(fault.jobs ?? (fault.through ? 10 : 20)),
        '--mode',
        fault.mode ?? 'default',
        '--no-shrink',
      ]
      const { code, output } = await runDifferential(args, context.signal, copy, env)
      found = output.match(/^seed \d+ differs.*\n.*\n.*\n.*/gm)?.find((report) => fault.found.test(report))
      if (found === undefined) continue
      expect(code).toBe(1)
      await context.annotate(found)
      break
    }
    expect(found).toBeDefined()
  } finally {
    await rm(copy, { recursive: true })
  }
})
