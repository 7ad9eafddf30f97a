import { readFileSync } from 'node:fs'
import type { ReadFile } from './types.js'

// The outer quotes of `"a","b"` are not a pair.
const QUOTED = /^(?:"([^"]*)"|'([^']*)'|“(.*)”|‘(.*)’)$/s

export const isQuoted = (text: string): boolean => QUOTED.test(text)

/**
 * Removes surrounding white space, a byte order mark and one pair of quotes. `docker run --env-file` and `kubectl
 * --from-env-file` pass on the quotes that a shell would remove. Not for passwords, where every character counts.
 */
export const unquote = (text: string): string => text.trim().replace(QUOTED, '$1$2$3$4').trim()

const encodingOf = ([first, second]: Uint8Array): string => {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8'
}

/** Reads UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. Throws for any other encoding. */
export const readTextFile: ReadFile = (path) => {
  const bytes = readFileSync(path)
  return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
}
