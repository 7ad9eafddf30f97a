import { unquote } from './text.js'

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/**
 * Reads a JSON array, or items between commas, semicolons or white space, with or without quotes.
 * The entries of a JSON array go to `readJson` as they are, so only they can contain a separator.
 */
export const parseList = <T>(
  text: string,
  readItem: (item: string) => T,
  readJson: (entry: unknown, index: number) => T,
): T[] => {
  const list = unquote(text)
  const json = parseJson(list)
  if (Array.isArray(json)) return json.map((entry, index) => readJson(entry, index))
  return list
    .split(/[,;\s]+/)
    .map(unquote)
    .filter((item) => item !== '')
    .map((item) => readItem(item))
}
