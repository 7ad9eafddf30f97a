import editDistance from 'damerau-levenshtein'

// Two letters of `name` or `role` are half of it: far too many words would look like them.
// The same holds for `durable` and `marker`, which are two letters from `disable` and `worker`.
const tolerance = (name: string): number => (name.length < 6 || name === 'durable' || name === 'marker' ? 1 : 2)

/** The name that somebody who wrote `unknown` is likely to have meant. */
export const suggest = (unknown: string, names: readonly string[]): string | undefined => {
  const lower = unknown.toLowerCase()
  const sameLetters = names.find((name) => name.toLowerCase() === lower)
  if (sameLetters) return sameLetters
  // Names that differ this much in length cannot be near, and a long key would cost time.
  const near = names
    .filter((name) => Math.abs(name.length - unknown.length) <= 2)
    .map((name) => ({ name, distance: editDistance(lower, name.toLowerCase()).steps }))
    .filter(({ name, distance }) => distance <= tolerance(name))
  return near.sort((a, b) => a.distance - b.distance)[0]?.name
}
