import { isObject, type Json, type JsonObject } from '../kustomize/json.js'
import { idOf } from '../kustomize/resource.js'
import { toYaml } from '../yaml.js'
import { valueAt } from './places.js'
import type { ChartValue } from './values.js'

/** A value with its default. */
export interface SettledValue extends ChartValue {
  readonly default: Json
}

/** Reads the defaults of values where the manifests have them. `objects` is the base. */
export const settle = (values: readonly ChartValue[], objects: readonly JsonObject[]): SettledValue[] =>
  values.map((value) => {
    const [kind, name, ...path] = value.at?.[0]?.split('/') ?? []
    // The name of a generated ConfigMap goes on.
    const object = objects.find((one) => one.kind === kind && `${idOf(one).name}-`.startsWith(`${name}-`))
    const found = valueAt(object, path) ?? value.initially
    if (found === undefined) throw new Error(`The value ${value.path} has no default, and its place is not there.`)
    return { ...value, default: value.allows?.type === 'integer' ? Number(found) : found }
  })

const typeOf = (value: Json): string => {
  if (Array.isArray(value)) return 'array'
  return typeof value === 'number' ? 'integer' : typeof value
}

const childOf = (parent: JsonObject, key: string, made: JsonObject): JsonObject => {
  const child = parent[key]
  if (isObject(child)) return child
  parent[key] = made
  return made
}

/** The text of `values.schema.json`. */
export const schemaFile = (values: readonly SettledValue[]): string => {
  const root: JsonObject = { $schema: 'http://json-schema.org/draft-07/schema#', type: 'object' }
  for (const { path, says, allows, default: value } of values) {
    const keys = path.split('.')
    const parent = keys
      .slice(0, -1)
      .reduce((at, key) => childOf(childOf(at, 'properties', {}), key, { type: 'object' }), root)
    childOf(parent, 'properties', {})[keys.at(-1) ?? ''] = {
      type: typeOf(value),
      description: says,
      default: value,
      ...allows,
    }
  }
  return `${JSON.stringify(root, null, 2)}\n`
}

/** The text of `values.yaml`: each value behind the sentence about it. Those of one group have to stand together. */
export const valuesFile = (values: readonly SettledValue[]): string => {
  const lines: string[] = []
  let group: readonly string[] = []
  for (const { path, says, default: value } of values) {
    const keys = path.split('.')
    const own = keys.slice(0, -1)
    const shared = own.findIndex((key, at) => key !== group[at])
    const from = shared < 0 ? own.length : shared
    for (const [at, key] of own.entries()) if (at >= from) lines.push(`${'  '.repeat(at)}${key}:`)
    const pad = '  '.repeat(own.length)
    lines.push(`${pad}# ${says}`, `${pad}${keys.at(-1)}: ${toYaml(value, { flow: true }).trim()}`)
    group = own
  }
  return `${lines.join('\n')}\n`
}
