import { isObject, type Json, type JsonObject } from '../kustomize/json.js'

/** The index of the element that has this name. */
const indexOf = (list: readonly Json[], name: string): number =>
  list.findIndex((item) => isObject(item) && (item.name ?? (isObject(item.metadata) && item.metadata.name)) === name)

/** What is at `path` in `from`: keys, and names in the place of indices. */
export const valueAt = (from: Json | undefined, path: readonly string[]): Json | undefined => {
  const [key, ...rest] = path
  if (key === undefined) return from
  if (Array.isArray(from)) return valueAt(from[indexOf(from, key)], rest)
  return isObject(from) ? valueAt(from[key], rest) : undefined
}

/** Puts `value` at `path`, unless what it would stand in is not there. */
export const putAt = (object: JsonObject, path: readonly string[], value: Json): void => {
  const parent = valueAt(object, path.slice(0, -1))
  const key = path.at(-1)
  if (isObject(parent) && key !== undefined) parent[key] = value
}

/** A copy in which `change` has seen every string, with the key that it is under. */
export const mapStrings = (value: Json, change: (text: string, key: string) => string, key = ''): Json => {
  if (typeof value === 'string') return change(value, key)
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, change, key))
  if (!isObject(value)) return value
  return Object.fromEntries(Object.entries(value).map(([name, item = null]) => [name, mapStrings(item, change, name)]))
}

/** Returns the mapping at a path such as `containers/redis`, if there is one. */
export const objectAt = (from: Json | undefined, path: string): JsonObject | undefined => {
  const found = valueAt(from, path.split('/'))
  return isObject(found) ? found : undefined
}

/** Returns a copy in which `change` has replaced every mapping, innermost first. */
export const mapObjects = (value: Json, change: (object: JsonObject) => JsonObject): Json => {
  if (Array.isArray(value)) return value.map((item) => mapObjects(item, change))
  if (!isObject(value)) return value
  return change(Object.fromEntries(Object.entries(value).map(([key, item = null]) => [key, mapObjects(item, change)])))
}
