import { readFile } from 'node:fs/promises'
import { HarnessError, messageOf } from './errors.js'

/** Decodes UTF-8, and removes a byte order mark. `stream` allows a last character that was broken off. */
export const decodeText = (bytes: Buffer, path: string, stream = false): string => {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream })
  } catch (error) {
    throw new HarnessError('OPTIONS_INVALID', `${path} is not UTF-8 text: save it as UTF-8.`, error)
  }
}

/** Reads a file of UTF-8 text. */
export const readText = async (path: string, stream = false): Promise<string> => {
  const bytes = await readFile(path).catch((error) => {
    throw new HarnessError('OPTIONS_INVALID', `${path} cannot be read: ${messageOf(error)}`, error)
  })
  return decodeText(bytes, path, stream)
}

/** `JSON.parse`, with an error that names the file or line. */
export const parseJson = (text: string, where: string): unknown => {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new HarnessError('OPTIONS_INVALID', `${where} is not valid JSON: ${messageOf(error)}`, error)
  }
}
