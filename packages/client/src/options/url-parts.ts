import { configError } from '../base/errors.js'
import type { Values } from './layers.js'

/** A URL of any kind, as options. */
export interface ParsedUrl {
  /** Includes `sentinels` if the URL names sentinels. */
  readonly values: Values
  /** The scheme or a parameter asks for TLS: with sentinels, on both sides. */
  readonly tls: boolean
}

/** Splits a text at the first `mark`. The second part is `undefined` if there is none. */
export const splitAt = (text: string, mark: string): readonly [string, string | undefined] => {
  const index = text.indexOf(mark)
  return index < 0 ? [text, undefined] : [text.slice(0, index), text.slice(index + mark.length)]
}

export const percentDecode = (text: string, what: string, from: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    throw configError(`The ${what} in ${from} has invalid percent-encoding: write a literal % as %25.`)
  }
}

export const strayHash = (from: string): Error =>
  configError(`A # in the URL in ${from} must be percent-encoded, as %23.`)

/** Whether a URL asks for TLS, by its scheme or by the value of `ssl=` or `tls=`. */
export const asksForTls = (byScheme: boolean, parameter: unknown, from: string): boolean => {
  if (byScheme && parameter === false) {
    throw configError(`The scheme of the URL in ${from} turns TLS on and a parameter turns it off: remove one of them.`)
  }
  return byScheme || Boolean(parameter)
}
