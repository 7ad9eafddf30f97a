import { readFileSync } from 'node:fs'

/** Reads UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. The mark is removed. */
export const readText = (file: string): string => {
  const bytes = readFileSync(file)
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]
  const text = new TextDecoder(encoding).decode(bytes)
  if (text.includes('\0')) throw new Error('it is not UTF-8 text: save it as UTF-8.')
  return text
}
