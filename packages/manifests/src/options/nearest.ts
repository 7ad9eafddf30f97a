import distance from 'damerau-levenshtein'

/** The word among `known` that `word` was probably meant to be: two slips away, or the only one that begins like that. */
export const nearest = (word: string, known: readonly string[]): string | undefined => {
  const [a, ...others] = known
    .map((name) => ({ name, slips: distance(word.toLowerCase(), name.toLowerCase()).steps }))
    .sort((one, other) => one.slips - other.slips)
  if (a !== undefined && a.slips <= 2 && a.slips < word.length && others[0]?.slips !== a.slips) return a.name
  const [longer, ...rest] = known.filter((name) => name.toLowerCase().startsWith(word.toLowerCase()))
  return rest.length === 0 ? longer : undefined
}
