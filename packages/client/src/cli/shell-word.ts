import { printable } from './printable.js'

const octal = (character: string): string =>
  [...Buffer.from(character)].map((byte) => `\\0${byte.toString(8).padStart(3, '0')}`).join('')

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

/** Text as one word of a POSIX shell command. Control characters are left to `printf`, so that the word can be printed. */
export const shellWord = (text: string): string => {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(text)) return text
  if (printable(text) === text) return quoted(text)
  const escaped = [...text].map((one) => (one === '\\' || printable(one) !== one ? octal(one) : one)).join('')
  return `"$(printf %b ${quoted(escaped)})"`
}
