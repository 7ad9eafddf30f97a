import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { kindOf } from '../../../../src/suites/differential/draw.js'
import { copyWith } from '../../explore/planted/copy.js'
import { runDifferential } from '../run.js'
import { FAULTS, type Fault } from './faults.js'
import { RELAY_DEFECTS } from './relay-defects.js'

/** `npm run test:servers` installs it. */
const NEWEST_REDIS = fileURLToPath(
  new URL('../../../../../../.toolchain/servers/redis/bin/redis-server', import.meta.url),
)

/** Seeds are tried in batches of 30, until one shows the fault. */
const batchesFor = ({ through, mode = 'default', isSimulated, seed: known }: Fault): readonly string[] => {
  const first = isSimulated ? 1 + Math.floor(Math.random() * 1e9) : 1
  const all = Array.from({ length: isSimulated ? 1800 : through ? 900 : 300 }, (_, index) => first + index)
  const seeds = all.filter((seed) => through === undefined || kindOf(seed, mode) === through)
  const batches = Array.from({ length: seeds.length / 30 }, (_, index) =>
    seeds.slice(30 * index, 30 * index + 30).join(),
  )
  return known === undefined ? batches : [String(known), ...batches]
}

const argsFor = ({ mode = 'default', isSimulated, hasHooks, through }: Fault, seeds: string): readonly string[] => [
  ...['--seeds', seeds, '--mode', mode, '--no-shrink'],
  ...(isSimulated ? ['--simulate'] : ['--jobs', String(through ? 10 : 20)]),
  ...(hasHooks ? ['--hooks'] : []),
]

const ALL: readonly Fault[] = [
  ...FAULTS,
  ...RELAY_DEFECTS.map((defect) => ({ ...defect, mode: 'relay' as const, isSimulated: true })),
]

// A name that `$name` inserts is cut short, and `-t` could not select it.
test.for(ALL.map((fault) => [fault.name, fault] as const))(
  'the differential test finds that %s',
  { timeout: 30 * 60_000 },
  async ([, fault], context) => {
    context.skip(fault.needsNewestRedis === true && !existsSync(NEWEST_REDIS), 'Run npm run test:servers first.')
    context.skip(fault.isSimulated === true && process.platform !== 'linux', 'The simulation needs Linux.')
    const env = fault.needsNewestRedis ? { REDIS_SERVER_BIN: NEWEST_REDIS } : {}
    const copy = await copyWith(fault)
    try {
      let found: string | undefined
      for (const seeds of batchesFor(fault)) {
        const { code, output } = await runDifferential(argsFor(fault, seeds), context.signal, copy, env)
        found = output.match(/^seed \d+ differs.*\n.*\n.*\n.*/gm)?.find((report) => fault.found.test(report))
        if (found === undefined) continue
        expect(code).toBe(1)
        if (fault.isSimulated) {
          const withFix = await runDifferential(argsFor(fault, found.split(' ')[1] as string), context.signal)
          expect(withFix.output).toContain('1 of 1 seeds equal')
        }
        await context.annotate(found)
        break
      }
      expect(found).toBeDefined()
    } finally {
      await rm(copy, { recursive: true })
    }
  },
)
