import { rm } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { copyWith } from '../../explore/planted/copy.js'
import { runDifferential } from '../run.js'
import { FAULTS } from './faults.js'

/** Seeds are tried in batches of 60, until one shows the fault. */
const BATCHES = ['1-60', '61-120', '121-180', '181-240', '241-300']

test.for(FAULTS)('the differential test finds that $name', { timeout: 15 * 60_000 }, async (fault, context) => {
  const copy = await copyWith(fault)
  try {
    let found: string | undefined
    for (const seeds of BATCHES) {
      const { code, output } = await runDifferential(['--seeds', seeds, '--no-shrink'], context.signal, copy)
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
