const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, sec: 1000, m: 60_000, min: 60_000, h: 3_600_000 }
const TERM = /(\d+(?:\.\d+)?) ?(ms|sec|s|min|m|h) ?/g

/**
 * Reads `500ms`, `1.5s` or `1m30s` as milliseconds; NaN for anything else. A whole number without a unit is in `unit`.
 * The `switchmaster` command has the same syntax: neither package depends on the other.
 */
export const parseDuration = (typed: string, unit: 'ms' | 's'): number => {
  const text = typed.trim().toLowerCase().replace(/^\d+$/, `$&${unit}`)
  let ms = 0
  const rest = text.replace(TERM, (_, amount: string, name: string) => {
    ms += Number(amount) * (UNIT_MS[name] ?? 0)
    return ''
  })
  return text === '' || rest !== '' ? Number.NaN : Math.round(ms)
}
