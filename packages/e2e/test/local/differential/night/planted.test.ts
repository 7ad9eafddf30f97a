import { rm } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { copyWith } from '../../explore/planted/copy.js'
import { runDifferential } from '../run.js'
import { FAULTS } from './faults.js'

/** Seeds are tried in batches of 30, until one shows the fault. */
const BATCHES = Array.from({ length: 10 }, (_, index) => `${30 * index + 1}-${30 * index + 30}`)

test.for(FAULTS)('the differential test finds that $name', { timeout: 15 * 60_000 }, async (fault, context) => {
  const copy = await copyWith(fault)
  try {
    let found: string | undefined
    for (const seeds of BATCHES) {
      const args = [
        '--seeds',
        seeds,
        '--jobs',
        String(fault.jobs ?? 20),
        '--mode',
        fault.mode ?? 'default',
        '--no-shrink',
      ]
      const { code, output } = await runDifferential(args, context.signal, copy)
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
