import { readFileSync } from 'node:fs'

/** Environment variables, as in `process.env`. An empty variable counts as unset. */
export type Environment = Readonly<Record<string, string | undefined>>

/** Returns the contents of a file, or throws. */
export type ReadFile = (path: string) => string

// The outer quotes of `"a","b"` are not a pair. The escapes keep the packed file in ASCII, which loads faster.
const QUOTED = /^(?:"([^"]*)"|'([^']*)'|\u201C(.*)\u201D|\u2018(.*)\u2019)$/s

export const isQuoted = (text: string): boolean => QUOTED.test(text)

/**
 * Removes surrounding white space, a byte order mark and one pair of quotes. `docker run --env-file` and `kubectl
 * --from-env-file` pass on the quotes that a shell would remove. Not for passwords, where every character counts.
 */
export const unquote = (text: string): string => text.trim().replace(QUOTED, '$1$2$3$4').trim()

/** The first name in an env file that was saved with a byte order mark starts with that mark. */
export const lookUp = (env: Environment, name: string): string | undefined => env[name] ?? env[`\uFEFF${name}`]

/** Reads the usual words for on and off, in any case and with or without quotes; `undefined` for any other value. */
export const parseBoolean = (value: unknown): boolean | undefined => {
  const word = typeof value === 'string' ? unquote(value) : Object(value) === value ? '' : String(value)
  if (/^(true|1|yes|on|enabled?)$/i.test(word)) return true
  return /^(false|0|no|off|disabled?|none)$/i.test(word) ? false : undefined
}

export const isOff = (value: unknown): boolean => parseBoolean(value) === false

/** Many countries write thirty thousand as `30.000`, and no setting needs three decimals. */
const THOUSANDS = /^[1-9]\d{0,2}(\.\d{3})+$/

/** Reads digits with an optional sign, fraction and exponent; `undefined` for any other text. */
export const parseNumber = (text: string): number | undefined => {
  if (THOUSANDS.test(text)) return Number(text.replaceAll('.', ''))
  return /^-?\d+(\.\d+)?(e\d+)?$/.test(text) ? Number(text) : undefined
}

/** The warning, if any, that {@link parseNumber} has had to guess. `what` names the setting. */
export const numberWarnings = (text: string, what: string): string[] =>
  THOUSANDS.test(text) ? [`${what} is ${text}, which is read as ${parseNumber(text)}. Write it without dots.`] : []

/** `docker run --env-file` passes on a comment after a value, and any text is a valid name or prefix. */
export const commentWarnings = (text: string, what: string): string[] =>
  /\s#/.test(text) ? [`${what} contains a #, which is read as part of it. Put a comment on a line of its own.`] : []

const encodingOf = ([first, second]: Uint8Array): string => {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8'
}

/** Reads UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. Throws for any other encoding. */
export const readTextFile: ReadFile = (path) => {
  const bytes = readFileSync(path)
  return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
}
