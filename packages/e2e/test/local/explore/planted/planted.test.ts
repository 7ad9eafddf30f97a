import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { CLASSES } from '../../../../src/recording/format.js'
import { classOf, drawPlan } from '../../../../src/suites/explore/plan/draw.js'
import { copyWith } from './copy.js'
import { DEFECTS, type Defect } from './defects.js'

/** How many schedules of its class a defect may outlast. */
const SCHEDULES = 30

type Result = typeof import('../../../../src/suites/explore/result.js')

const seedsFor = (defect: Defect): readonly number[] =>
  Array.from({ length: SCHEDULES * CLASSES.length }, (_, index) => index + 1).filter(
    (seed) => classOf(seed) === defect.class,
  )

/** The first seed whose schedule shows the defect. */
const firstThatFinds = async (defect: Defect, copy: string, signal: AbortSignal): Promise<number | undefined> => {
  const { playAndJudge } = (await import(pathToFileURL(join(copy, 'e2e/dist/suites/explore/result.js')).href)) as Result
  for (const seed of seedsFor(defect)) {
    const result = await playAndJudge(drawPlan(seed), join(copy, `seed-${seed}`), signal)
    if (result.outcome === 'wrong' && result.verdict.failures.some((failure) => defect.found.test(failure))) return seed
  }
  return undefined
}

test.for(DEFECTS)(
  `the explorer finds a planted defect within ${SCHEDULES} schedules: $name`,
  { timeout: 30 * 60_000 },
  async (defect, { signal, annotate }) => {
    const copy = await copyWith(defect)
    try {
      const seed = await firstThatFinds(defect, copy, signal)
      expect(seed).toBeDefined()
      await annotate(`found by seed ${seed}`)
    } finally {
      await rm(copy, { recursive: true })
    }
  },
)
