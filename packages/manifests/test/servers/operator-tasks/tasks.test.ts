import { afterAll, beforeAll, test, vi } from 'vitest'
import { wantsAll } from '../../../../e2e/test/rounds.js'
import { canMount } from '../small-disk.js'
import { compare, controlFaults } from './compare.js'
import { IS_REDIS_6 } from './deployment.js'
import { type Row, runRow } from './run.js'
import { copySources, type Sources } from './sources.js'
import { TABLE } from './table.js'

const HAS = {
  'Redis 7': () => !IS_REDIS_6,
  'the right to mount a tmpfs': canMount,
}

// The scripts start many processes. On two cores, more rows at once lengthen their outages to the margin.
vi.setConfig({ maxConcurrency: Number(process.env.TASKS_AT_ONCE ?? 3) })

let sources: Sources
beforeAll(() => {
  sources = copySources(process.env.SCRIPTS_COMMIT)
})
afterAll(() => sources?.remove())

// The longest rows begin first, so that the others run while they wait.
const rows = TABLE.filter(({ isMain }) => isMain || wantsAll(process.env)).toSorted(
  (one, other) => (other.wait?.seconds ?? 0) - (one.wait?.seconds ?? 0),
)

// Slow data sleeps for each key, so busy neighbours make a snapshot take three times as long.
const isConcurrent = ({ isMain, layout }: Row) => isMain || !layout?.slowData

for (const row of rows)
  test(row.name, { concurrent: isConcurrent(row), timeout: 400_000 }, async ({ expect, skip }) => {
    if (process.platform !== 'linux') skip('needs Linux')
    if (row.needs && !HAS[row.needs]()) skip(`needs ${row.needs}`)
    const runs = await Promise.all([
      runRow(row, 'plain', sources),
      runRow(row, 'supervisor', sources),
      ...('everywhere' in row ? [runRow(row, 'pods', sources)] : []),
    ])
    const [plain] = runs
    console.log(
      `${row.name}: unavailable for ${runs.map((run) => `${run.outageSeconds} s (${run.variant})`).join(', ')}`,
    )
    const faults = runs.flatMap((run) => {
      const found = run === plain ? controlFaults(row, plain) : compare(row, plain, run)
      if (found.length > 0) console.log(`=== ${row.name} (${run.variant})\n${found.join('\n')}\n${run.logs}`)
      return found.map((fault) => `${run.variant}: ${fault}`)
    })
    expect(faults).toEqual([])
  })
