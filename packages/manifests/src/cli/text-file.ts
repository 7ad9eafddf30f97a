import { isUtf8 } from 'node:buffer'
import { readFileSync } from 'node:fs'

/** Reads UTF-8 without its byte order mark. */
export const readText = (file: string): string => {
  const bytes = readFileSync(file)
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error('it is not UTF-8 text: save it as UTF-8.')
  return new TextDecoder().decode(bytes)
}
