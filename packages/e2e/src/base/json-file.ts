// Reads the JSON files that a user may have edited. Pods do not have valibot, so they must not import this.
import * as v from 'valibot'
import { HarnessError } from './errors.js'
import { parseJson, readText } from './text-file.js'

/** A schema for each key of a type, so that the compiler notices a key that was added to the type alone. */
export type Fields<T> = { readonly [Key in keyof T]-?: v.GenericSchema }

/** An object with these keys and no others. */
export const exactly = <T>(fields: Fields<T>): v.GenericSchema => v.strictObject(fields)

export const integer = (min: number, max: number): v.GenericSchema =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max))

const describe = (issue: v.GenericIssue): string => {
  const path = v.getDotPath(issue)?.replaceAll(/\.(\d+)/g, '[$1]') ?? 'the content'
  if (issue.expected === 'never') return `unknown key ${path}`
  if (issue.input === undefined) return `${path} is missing`
  return `expected ${path} to be ${issue.expected ?? `an ${issue.type}`}, got ${issue.received.slice(0, 60)}`
}

const MAX_SHOWN = 20

/** Throws `OPTIONS_INVALID` if there are problems in `where`. */
export const refuseProblems = (problems: readonly string[], where: string): void => {
  if (problems.length > 0)
    throw new HarnessError('OPTIONS_INVALID', [`${where} is invalid:`, ...problems.slice(0, MAX_SHOWN)].join('\n  '))
}

/** Returns the value unchanged, as the type that the schema describes, or throws with what is wrong in `where`. */
export const validate = <T>(value: unknown, schema: v.GenericSchema, where: string): T => {
  refuseProblems(v.safeParse(schema, value).issues?.map(describe) ?? [], where)
  return value as T
}

export const readJson = async <T>(path: string, schema: v.GenericSchema = v.object({})): Promise<T> =>
  validate<T>(parseJson(await readText(path), path), schema, path)

const RECORD = v.object({ kind: v.string() })

/** Reads a file with a JSON record on each line. A last line that was broken off is left out. */
export const readJsonLines = async <T>(path: string, schema: v.GenericSchema = RECORD): Promise<readonly T[]> => {
  const lines = (await readText(path, true)).split('\n')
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
