import { setImmediate as turn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { explain } from './schedule/explain.js'
import { play, runSchedule, type Verdict } from './schedule/run.js'

/**
 * `SEED=123` plays one schedule and prints what happens in it; `SEEDS=10001-50000` plays others than usual.
 * The usual 1000 find every planted defect, and the nightly run plays 50,000.
 */
const { SEED, SEEDS = '1-1000' } = process.env
const [first = 1, last = first] = SEEDS.split('-').map(Number)

/** Ten times what one takes on a quiet machine. */
const LIMIT_MS = 60

const playAll = () => {
  const verdicts: Verdict[] = []
  const timeout = 60_000 + (last - first) * LIMIT_MS

  it('no invariant of the client is broken', { timeout }, async () => {
    for (let seed = first; seed <= last; seed++) {
      const verdict = await runSchedule(seed)
      if (verdict.violation) expect.fail(await explain(verdict))
      verdicts.push(verdict)
      // What is left for the next tick would be kept to the end, and a whole world with it.
      await turn()
    }
  })

  it('everything that can happen to a client does, again and again', () => {
    const often = verdicts.length / 100
    const total = (type: string): number =>
      verdicts.reduce((sum, { tally }) => tally.reduce((all, one) => all + (one.get(type as never) ?? 0), sum), 0)
    for (const type of ['switched', 'confirmed', 'rolled-back', 'aborted', 'fenced', 'released']) {
      expect(total(type), type).toBeGreaterThan(often)
    }
    for (const type of ['quorum-lost', 'quorum-restored']) expect(total(type), type).toBeGreaterThan(often)
    expect(verdicts.filter(({ isDecided }) => !isDecided).length, 'sentinels that disagree').toBeLessThan(often)
  })

  it('a seed plays the same schedule again', async () => {
    for (const seed of [1, 2, 3]) expect((await play(seed)).trace).toEqual((await play(seed)).trace)
  })
}

const playOne = (seed: number) => {
  it('breaks no invariant', async () => {
    const { trace, violation } = await play(seed)
    console.log(trace.join('\n'))
    expect(violation).toBeUndefined()
  })
}

describe('in whatever order things happen', () => (SEED === undefined ? playAll() : playOne(Number(SEED))))
