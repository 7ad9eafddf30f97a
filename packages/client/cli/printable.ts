import { excerpt } from '#library/base/excerpt.js'
import type { Surroundings } from './surroundings.js'

/** Text from a server or a user as one terminal line: control characters and line breaks become `\uXXXX`. */
export const printable = (text: string): string => excerpt(text, Number.POSITIVE_INFINITY)

const printableLines = (text: string): string => text.split('\n').map(printable).join('\n')

/** The same surroundings, whose output cannot control the terminal. JSON keeps its value, because it has the same escapes. */
export const withPrintableOutput = (surroundings: Surroundings): Surroundings => ({
  ...surroundings,
  stdout: (text) => surroundings.stdout(printableLines(text)),
  stderr: (text) => surroundings.stderr(printableLines(text)),
})
