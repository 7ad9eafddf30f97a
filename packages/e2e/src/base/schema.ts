import { HarnessError } from './errors.js'
import { parseJson, readText } from './text-file.js'

/** Lists what is wrong with a JSON value. `path` names the value in messages, as in `steps[0].atMs`. */
export type Schema = (value: unknown, path: string) => readonly string[]

/** A schema for each key of a type, so that the compiler notices a key that was added to the type alone. */
export type Fields<T> = { readonly [Key in keyof T]-?: Schema }

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const mismatch = (expected: string, value: unknown, path: string): readonly string[] => [
  `expected ${path || 'the content'} to be ${expected}, got ${JSON.stringify(value)?.slice(0, 60) ?? 'nothing'}`,
]

const child = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`)

export const matching =
  (expected: string, allows: (value: unknown) => boolean): Schema =>
  (value, path) =>
    allows(value) ? [] : mismatch(expected, value, path)

export const string: Schema = matching('a string', (value) => typeof value === 'string')
export const boolean: Schema = matching('true or false', (value) => typeof value === 'boolean')
export const number: Schema = matching('a number', (value) => typeof value === 'number')

export const integer = (min: number, max: number): Schema =>
  matching(
    `an integer from ${min} to ${max}`,
    (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
  )

export const oneOf = (...choices: readonly string[]): Schema =>
  matching(`one of ${choices.join(', ')}`, (value) => choices.some((choice) => choice === value))

/** Allows `null` too, which is how JSON writes `Infinity`. */
export const optional =
  (schema: Schema): Schema =>
  (value, path) =>
    value === undefined || value === null ? [] : schema(value, path)

export const arrayOf =
  (item: Schema): Schema =>
  (value, path) =>
    Array.isArray(value)
      ? value.flatMap((each, index) => item(each, `${path}[${index}]`))
      : mismatch('an array', value, path)

/** An object with at least these keys. */
export const including =
  (fields: Readonly<Record<string, Schema>>): Schema =>
  (value, path) =>
    isObject(value)
      ? Object.entries(fields).flatMap(([key, schema]) => schema(value[key], child(path, key)))
      : mismatch('an object', value, path)

/** An object with these keys and no others. */
export const exactly =
  <T>(fields: Fields<T>): Schema =>
  (value, path) => [
    ...Object.keys(isObject(value) ? value : {})
      .filter((key) => !Object.hasOwn(fields, key))
      .map((key) => `unknown key ${child(path, key)}: the keys are ${Object.keys(fields).join(', ')}`),
    ...including(fields)(value, path),
  ]

/** An object whose `kind` decides which other keys it has. */
export const byKind =
  (kinds: Readonly<Record<string, Readonly<Record<string, Schema>>>>): Schema =>
  (value, path) => {
    const problems = including({ kind: oneOf(...Object.keys(kinds)) })(value, path)
    if (problems.length > 0 || !isObject(value)) return problems
    return exactly({ kind: string, ...kinds[String(value.kind)] })(value, path)
  }

const MOST_SHOWN = 20

/** Returns the value as the type that the schema describes, or throws with what is wrong in `where`. */
export const validate = <T>(value: unknown, schema: Schema, where: string): T => {
  const problems = schema(value, '').slice(0, MOST_SHOWN)
  if (problems.length === 0) return value as T
  throw new HarnessError('OPTIONS_INVALID', [`${where} is invalid:`, ...problems].join('\n  '))
}

/** Reads a JSON file that a user may have edited. */
export const readJson = async <T>(path: string, schema: Schema): Promise<T> =>
  validate<T>(parseJson(await readText(path), path), schema, path)
