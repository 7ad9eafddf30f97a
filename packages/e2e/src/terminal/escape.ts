import { stripVTControlCharacters } from 'node:util'

// Control characters but tab and newline, bidirectional overrides, and the other code points that XML forbids.
const UNPRINTABLE = /[^\P{Cc}\t\n]|[\p{Cs}\u2028\u2029\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu

const asEscape = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`

/** Makes text from a server, a client or a user safe to show: removes its colours and spells out control characters. */
export const printable = (text: string): string =>
  stripVTControlCharacters(text).replaceAll('\r\n', '\n').replace(UNPRINTABLE, asEscape)

/** The same on one line, for a table cell or a label. */
export const printableLine = (text: string): string => printable(text).replace(/[\t\n]+/g, ' ')

/** Quotes a word for a POSIX shell, where it needs quoting. */
export const shellQuote = (word: string): string =>
  /^[\w@%+:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
