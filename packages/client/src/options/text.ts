import { readFileSync } from 'node:fs'
import { configError } from '../base/errors.js'

/** Environment variables, as in `process.env`. An empty variable counts as unset. */
export type Environment = Readonly<Record<string, string | undefined>>

/** Returns the contents of a file, or throws. */
export type ReadFile = (path: string) => string

// The outer quotes of `"a","b"` are not a pair.
const QUOTED = /^(?:"([^"]*)"|'([^']*)')$/s

export const isQuoted = (text: string): boolean => QUOTED.test(text)

/**
 * Removes surrounding white space, a byte order mark and one pair of quotes. `docker run --env-file` and `kubectl
 * --from-env-file` pass on the quotes that a shell would remove. Not for passwords, where every character counts.
 */
export const unquote = (text: string): string => text.trim().replace(QUOTED, '$1$2').trim()

/** Reads a variable. The first name in an env file that was saved with a byte order mark starts with that mark. */
export const lookUp = (env: Environment, name: string): string | undefined => {
  const text = env[name] ?? env[`\uFEFF${name}`]
  // As a part of a key prefix, such a quote would hide all of the application's data.
  if (!name.endsWith('_PASSWORD') && /^\s*[\u2018-\u201E]/.test(text ?? ''))
    throw configError(`${name} begins with a curly quote: use straight quotes, or none.`)
  return text
}

/** Reads the usual words for on and off, in any case and with or without quotes; `undefined` for any other value. */
export const parseBoolean = (value: unknown): boolean | undefined => {
  const word = typeof value === 'string' ? unquote(value) : Object(value) === value ? '' : String(value)
  if (/^(true|1|yes|on|enabled?)$/i.test(word)) return true
  return /^(false|0|no|off|disabled?|none)$/i.test(word) ? false : undefined
}

export const isOff = (value: unknown): boolean => parseBoolean(value) === false

/** Reads digits with an optional sign, fraction and exponent. `30.000` could mean thirty thousand, and is no number. */
export const parseNumber = (text: string): number | undefined =>
  /^(?![1-9]\d*\.\d{3}$)-?\d+(\.\d+)?(e\d+)?$/.test(text) ? Number(text) : undefined

/** `docker run --env-file` passes on a comment after a value, and any text is a valid name or prefix. */
export const commentWarnings = (text: string, what: string): string[] =>
  /\s#/.test(text) ? [`${what} contains a #, which is read as part of it. Put a comment on a line of its own.`] : []

/** Reads UTF-8 without its byte order mark. Throws for any other encoding. */
export const readTextFile: ReadFile = (path) => new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path))
