/** The values must be in ascending order. The result is `null` if there are none. */
export const percentile = (sorted: readonly number[], share: number): number | null =>
  sorted[Math.floor(sorted.length * share)] ?? null
