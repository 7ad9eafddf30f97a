import toMilliseconds, { type StringValue } from 'ms'

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'] as const

/** `812 B`, `1.5 MB`: two digits at least, and no more than it takes. */
export const bytes = (count: number): string => {
  const step = count < 1000 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log10(count) / 3))
  const value = count / 1000 ** step
  return `${step > 0 && value < 10 ? value.toFixed(1) : Math.round(value)} ${UNITS[step]}`
}

/** Reads `500ms`, `1.5s` or `2m` as milliseconds, or returns NaN. `30.000` could mean thirty thousand, and is refused. */
export const parseDuration = (text: string): number =>
  /\.\d+ *(ms)?$/i.test(text) ? Number.NaN : Math.round(toMilliseconds((text || '?') as StringValue))

const TIME_UNITS = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1000, 's'],
] as const

/** A measured time, with one decimal at most: `850 ms`, `2.5 s`, `3 min`, `5 h`, `2 d`. */
export const duration = (ms: number): string => {
  if (ms < 1000) return `${Math.round(ms)} ms`
  const [size, unit] = TIME_UNITS.find(([one]) => ms >= one * 1.5) ?? TIME_UNITS[3]
  return `${Number((ms / size).toFixed(1))} ${unit}`
}

/** A configured time, which a reader compares with a limit or with a file: `2.5 s`, `60.001 s`, `3 min`. */
export const exactDuration = (ms: number): string => {
  const rounded = duration(ms)
  return parseDuration(rounded) === ms ? rounded : `${ms / 1000} s`
}
