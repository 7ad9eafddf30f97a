import type { Readable, Writable } from 'node:stream'
import { including, type Schema, string, validate } from './schema.js'
import { parseJson, readText } from './text-file.js'

const RECORD = including({ kind: string })

/** Reads a file with a JSON record on each line. A last line that was broken off is left out. */
export const readJsonLines = async <T>(path: string, schema: Schema = RECORD): Promise<readonly T[]> => {
  const lines = (await readText(path)).split('\n')
  return lines.flatMap((line, index) => {
    if (line.trim() === '') return []
    const where = `Line ${index + 1} of ${path}`
    let record: unknown
    try {
      record = parseJson(line, where)
    } catch (error) {
      // What follows the last line break is half a line, unless an editor has removed the final newline.
      if (index === lines.length - 1) return []
      throw error
    }
    return [validate<T>(record, schema, where)]
  })
}

/** Reads a stream as JSON values, one a line. */
export const readLines = (stream: Readable, onValue: (value: unknown) => void): void => {
  let rest: string[] = []
  stream.setEncoding('utf8')
  stream.on('data', (chunk: string) => {
    const parts = chunk.split('\n')
    rest.push(parts[0] as string)
    for (const part of parts.slice(1)) {
      const line = rest.join('')
      rest = [part]
      if (line !== '') onValue(JSON.parse(line))
    }
  })
}

/** Writes a JSON value as a line. */
export const writeLine = (stream: Writable, value: unknown): void => {
  stream.write(`${JSON.stringify(value)}\n`)
}
