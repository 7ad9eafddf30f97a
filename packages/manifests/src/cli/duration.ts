import toMilliseconds, { type StringValue } from 'ms'

/**
 * Reads `500ms`, `1.5s` or `2m` as milliseconds, or returns NaN. A whole number without a unit is in `unit`. `30.000` could mean
 * thirty thousand, and is refused.
 */
export const parseDuration = (typed: string, unit: 'ms' | 's'): number => {
  const text = typed.trim().replace(/^\d*$/, `$&${unit}`)
  return /^-|\.\d+ *(ms)?$/i.test(text) ? Number.NaN : Math.round(toMilliseconds(text as StringValue))
}
