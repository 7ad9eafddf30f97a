import { describe, expect, it } from 'vitest'
import { bytes, duration } from '../../../src/cli/quantities.js'

describe('quantities as one reads them', () => {
  it.each([
    [0, '0 ms'],
    [999.4, '999 ms'],
    [1000, '1 s'],
    [89_000, '89 s'],
    [90_000, '2 min'],
    [7_200_000, '2 h'],
    [200_000_000, '2 d'],
  ])('%d ms is %s', (ms, text) => expect(duration(ms)).toBe(text))

  it.each([
    [0, '0 B'],
    [999, '999 B'],
    [1500, '1.5 kB'],
    [64_000_000, '64 MB'],
    [2 ** 50, '1126 TB'],
  ])('%d bytes are %s', (count, text) => expect(bytes(count)).toBe(text))
})
