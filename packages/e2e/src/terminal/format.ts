import { styleText } from 'node:util'

/** A number with its thousands set apart. */
export const count = (value: number): string => Math.round(value).toLocaleString('en')

/** Milliseconds the way people say them: `14 ms`, `1.42 s`, `11.2 s`. */
export const duration = (ms: number): string => {
  if (ms < 999.5) return `${Math.round(ms)} ms`
  return `${(ms / 1000).toFixed(ms < 9_995 ? 2 : 1)} s`
}

type Format = Parameters<typeof styleText>[0]

/** Colours a text where standard output is a terminal that has colours; NO_COLOR and FORCE_COLOR have the last word. */
export const paint = (format: Format, text: string): string => styleText(format, text, { stream: process.stdout })
