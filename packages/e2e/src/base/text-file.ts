import { readFile } from 'node:fs/promises'
import { HarnessError, messageOf } from './errors.js'

/** Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. The mark is removed. */
export const decodeText = (bytes: Buffer, path: string): string => {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]
  const text = new TextDecoder(encoding).decode(bytes)
  if (text.includes('\0')) throw new HarnessError('OPTIONS_INVALID', `${path} is not UTF-8 text: save it as UTF-8.`)
  return text
}

/** Reads a file in one of the encodings of {@link decodeText}. */
export const readText = async (path: string): Promise<string> => {
  const bytes = await readFile(path).catch((error) => {
    throw new HarnessError('OPTIONS_INVALID', `${path} cannot be read: ${messageOf(error)}`, error)
  })
  return decodeText(bytes, path)
}

/** `JSON.parse`, with an error that names the file or line. */
export const parseJson = (text: string, where: string): unknown => {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new HarnessError('OPTIONS_INVALID', `${where} is not valid JSON: ${messageOf(error)}`, error)
  }
}
