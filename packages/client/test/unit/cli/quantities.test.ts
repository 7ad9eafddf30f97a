import { describe, expect, it } from 'vitest'
import { bytes, duration, exactDuration } from '../../../cli/quantities.js'

describe('quantities as one reads them', () => {
  it.each([
    [0, '0 ms'],
    [999.4, '999 ms'],
    [1000, '1 s'],
    [89_000, '89 s'],
    [2500, '2.5 s'],
    [90_000, '1.5 min'],
    [7_200_000, '2 h'],
    [200_000_000, '2.3 d'],
  ])('%d ms is %s', (ms, text) => expect(duration(ms)).toBe(text))

  it.each([
    [999, '999 ms'],
    [2500, '2.5 s'],
    [60_001, '60.001 s'],
    [180_000, '3 min'],
    [100_000, '100 s'],
  ])('a setting of %d ms is %s', (ms, text) => expect(exactDuration(ms)).toBe(text))

  it.each([
    [0, '0 B'],
    [999, '999 B'],
    [1500, '1.5 kB'],
    [64_000_000, '64 MB'],
    [2 ** 50, '1126 TB'],
  ])('%d bytes are %s', (count, text) => expect(bytes(count)).toBe(text))
})
