const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'] as const

/** `812 B`, `1.5 MB`: two digits at least, and no more than it takes. */
export const bytes = (count: number): string => {
  const step = count < 1000 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log10(count) / 3))
  const value = count / 1000 ** step
  return `${step > 0 && value < 10 ? value.toFixed(1) : Math.round(value)} ${UNITS[step]}`
}

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, sec: 1000, m: 60_000, min: 60_000, h: 3_600_000 }
const TERM = /(\d+(?:\.\d+)?) ?(ms|sec|s|min|m|h) ?/g

/** Reads `500ms`, `1.5s` or `1m30s` as milliseconds, which a number without a unit is too. NaN for anything else. */
export const parseDuration = (typed: string): number => {
  const text = typed.trim().toLowerCase()
  if (/^\d+$/.test(text)) return Number(text)
  if (text === '' || text.replace(TERM, '') !== '') return Number.NaN
  const terms = [...text.matchAll(TERM)].map(([, amount, unit = '']) => Number(amount) * (UNIT_MS[unit] ?? 0))
  return Math.round(terms.reduce((sum, ms) => sum + ms))
}

/** Milliseconds as one reads them at night: `850 ms`, `12 s`, `3 min`, `5 h`, `2 d`. */
export const duration = (ms: number): string => {
  if (ms < 1000) return `${Math.round(ms)} ms`
  const units = [
    [86_400_000, 'd'],
    [3_600_000, 'h'],
    [60_000, 'min'],
    [1000, 's'],
  ] as const
  const [size, unit] = units.find(([one]) => ms >= one * 1.5) ?? units[3]
  return `${Math.round(ms / size)} ${unit}`
}
