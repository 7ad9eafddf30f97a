import { isIPv6 } from 'node:net'
import { unquote } from './text.js'

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** `[a b]` as Helm prints a list, `{a,b}` as its `--set` takes one, and a shell's `(a b)`. `{a}` is a hash tag. */
const ENCLOSED = /^(?:\[((?:[^[\]]|\[[^[\]]*\])*)\]|\{([^{},]*,[^{}]*)\}|\(([^()]*)\))$/

const withoutBrackets = (list: string): string =>
  isIPv6(list.slice(1, -1).replace(/%.*$/, '')) && list.startsWith('[') ? list : list.replace(ENCLOSED, '$1$2$3')

/**
 * Reads a JSON array, a YAML list, or items between commas, semicolons or white space, with or without quotes and brackets.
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
  return withoutBrackets(list)
    .replace(/^[ \t]*-[ \t]+/gm, '')
    .split(/[,;\s\uFF0C\uFF1B]+/)
    .map(unquote)
    .filter((item) => item !== '')
    .map((item) => readItem(item))
}
