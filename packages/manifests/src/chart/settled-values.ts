import { isObject, type Json, type JsonObject } from '../kustomize/json.js'
import { idOf } from '../kustomize/resource.js'
import { toYaml } from '../yaml.js'
import type { ChartValue } from './chart-value.js'
import { valueAt } from './places.js'

/** A value with its default. */
export interface SettledValue extends ChartValue {
  readonly default: Json
}

/** Reads the defaults of values from the manifests' objects. */
export const settle = (values: readonly ChartValue[], objects: readonly JsonObject[]): SettledValue[] =>
  values.map((value) => {
    const [kind, name, ...path] = value.at?.[0]?.split('/') ?? []
    // The name of a generated ConfigMap ends in a hash.
    const named = objects.filter((one) => one.kind === kind && `${idOf(one).name}-`.startsWith(`${name}-`))
    const found = named.map((object) => valueAt(object, path)).find((one) => one !== undefined) ?? value.initially
    if (found === undefined) throw new Error(`The value ${value.path} has no default, and its place does not exist.`)
    if (value.allows?.type === 'boolean') return { ...value, default: String(found) === 'true' }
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

/** An empty value means "not set", and values files write it in any of these forms. */
const unlessEmpty = (schema: JsonObject): JsonObject => ({ if: { enum: ['', null, [], {}] }, else: schema })

/** Returns the text of `values.schema.json`. A renamed value, given as its path and its target's, has the target's type. */
export const schemaFile = (values: readonly SettledValue[], renamed: ReadonlyMap<string, string>): string => {
  const root: JsonObject = { $schema: 'http://json-schema.org/draft-07/schema#', type: 'object' }
  const put = (path: string, group: JsonObject, schema: JsonObject): void => {
    const keys = path.split('.')
    const parent = keys
      .slice(0, -1)
      .reduce((at, key) => childOf(childOf(at, 'properties', {}), key, { ...group }), root)
    childOf(parent, 'properties', {})[keys.at(-1) ?? ''] = schema
  }
  for (const { path, description, allows, default: value } of values) {
    const own = { type: typeOf(value), ...allows }
    const isCollection = ['[]', '{}'].includes(JSON.stringify(value))
    put(path, { type: 'object' }, { description, default: value, ...(isCollection ? unlessEmpty(own) : own) })
  }
  for (const [path, to] of renamed) {
    const target = `#/properties/${to.replaceAll('.', '/properties/')}`
    // The groups have no type, because a parent chart may use `global.redis` differently.
    put(path, {}, unlessEmpty({ $ref: target }))
  }
  return `${JSON.stringify(root, null, 2)}\n`
}

const HEADER = `# Values of the Switchmaster chart. BITNAMI.md maps the values of bitnami's redis chart to these.
# PREFIX is the prefix of all object names, by default the release name.
# Values marked (tpl) may contain Helm templates. A string is evaluated only if its template uses Helm's context, as in
# "{{ .Release.Name }}-auth", so templates for other tools (Vault, Prometheus) pass through unchanged.
# As a subchart, the chart also accepts \`enabled\`, for the dependency's \`condition\`.
`

/** Returns the text of `values.yaml`, with a comment above each value. The values of one group must be adjacent. */
export const valuesFile = (values: readonly SettledValue[]): string => {
  const lines: string[] = []
  let group: readonly string[] = []
  for (const { path, description, templated, default: value } of values) {
    const keys = path.split('.')
    const own = keys.slice(0, -1)
    const shared = own.findIndex((key, at) => key !== group[at])
    const from = shared < 0 ? own.length : shared
    if (from === 0) lines.push('')
    for (const [at, key] of own.entries()) if (at >= from) lines.push(`${'  '.repeat(at)}${key}:`)
    const pad = '  '.repeat(own.length)
    const entry = toYaml({ [keys.at(-1) ?? '']: value }).trimEnd()
    lines.push(`${pad}# ${description}${templated ? ' (tpl)' : ''}`, entry.replace(/^/gm, pad))
    group = own
  }
  return `${HEADER}${lines.join('\n')}\n`
}
