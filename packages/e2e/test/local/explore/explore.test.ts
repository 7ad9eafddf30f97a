import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { drawPlan } from '../../../src/suites/explore/plan/draw.js'
import type { Plan } from '../../../src/suites/explore/plan/plan.js'
import { explore, report } from './explore.js'
import { LOST_REPLIES } from './planted/plans.js'

test('a client without a fence is caught losing writes in a planned failover', async () => {
  const drawn = drawPlan(8)
  const plan: Plan = {
    ...drawn,
    class: 'planned',
    client: { ...drawn.client, failover: { promote: 'confirmed', fence: 'off', isolation: 'serve' } },
    steps: [{ atMs: 100, fault: { kind: 'failover', by: 'sentinel-0' } }],
    lastsMs: 3_000,
  }
  const file = join(report, 'plan.json')
  await writeFile(file, JSON.stringify(plan))
  expect(await explore('--plan', file)).toMatch(/ fail .*\n +lost: /)
})

test('a durable client executes each write once although replies are lost', async () => {
  const file = join(report, 'plan.json')
  await writeFile(file, JSON.stringify(LOST_REPLIES))
  expect(await explore('--plan', file)).toMatch(/ pass .* 0 lost.* [1-9][\d,]* executed without a reply/)
})
