import { describe, expect, it } from 'vitest'
import { withPlanted } from '../../simulation/defects/shells/copy.js'
import { DEFECTS } from './defects.js'

const PROGRAMS = 160

describe(`within ${PROGRAMS} programs it is found that`, () => {
  it.for(DEFECTS)('$name', { timeout: 120_000 }, async (defect, { skip }) => {
    if (process.env.ROUNDS !== 'all') skip('compiles a copy of the client, so it runs only with ROUNDS=all')
    const check = await withPlanted(defect, 'once/scripted/play.ts', async ({ play }: typeof import('./play.js')) => {
      for (let seed = 1; seed <= PROGRAMS; seed++) {
        const { violation } = await play(seed)
        if (violation) return violation.check
      }
      return undefined
    })
    expect(defect.breaks).toContain(check)
  })
})
