import { describe, expect, it } from 'vitest'
import { USAGE } from '../../../src/suites/explore/options.js'
import { fit } from '../../../src/terminal/wrap.js'

describe('the help', () => {
  it.each([44, 60, 80])('fits into a terminal of %i columns', (columns) => {
    const lines = fit(USAGE, columns).split('\n')
    expect(lines.filter((line) => line.length > columns)).toEqual([])
  })

  it('is as it was where there is room, or no terminal', () => {
    expect(fit(USAGE, 200)).toBe(USAGE)
    expect(fit(USAGE, undefined)).toBe(USAGE)
  })
})
