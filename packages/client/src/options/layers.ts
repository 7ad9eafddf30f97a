/** Options under their names, not looked at yet. */
export type Values = Record<string, unknown>

/** Options as one place names them. */
export interface Layer {
  readonly source: string
  readonly values: Values
}

/** A value that has given way to another. */
export interface Loser {
  readonly name: string
  readonly value: unknown
  readonly source: string
}

/** Options with, for each, the place that named it. */
export interface Merged {
  readonly values: Values
  readonly sources: ReadonlyMap<string, string>
  readonly losers: readonly Loser[]
}

/** Whether a source is an argument of the constructor, and not a variable or a flag. */
export const isFromProgram = (source = 'default'): boolean => /^(options|arguments|URL|default)$/.test(source)

/** Names a setting in a message, by the source that has set it. */
export const placeOf = (name: string, source: string): string => {
  if (source === 'options') return `the option ${name}`
  if (isFromProgram(source)) return `${name} in the ${source}`
  return /url/i.test(source) ? `${name} in ${source}` : source
}

const isSet = (values: Values, name: string): boolean => Object.hasOwn(values, name) && values[name] !== undefined

/** Puts layers on top of each other as ioredis does with its arguments: the first one that is not undefined wins. */
export const merge = (layers: readonly Layer[]): Merged => {
  const values: Values = {}
  const sources = new Map<string, string>()
  const losers: Loser[] = []
  for (const layer of layers) {
    // Inherited properties count as well, as they do for ioredis.
    for (const name in layer.values) {
      const value = layer.values[name]
      if (name === '__proto__' || value === undefined) continue
      if (isSet(values, name)) losers.push({ name, value, source: layer.source })
      else {
        values[name] = value
        sources.set(name, layer.source)
      }
    }
  }
  return { values, sources, losers }
}

/** The groups that are on only because a variable tunes them, as `SWITCHMASTER_DURABLE_TIMEOUT_MS` does with `durable`. */
export const impliedGroups: WeakSet<object> = new WeakSet()

/**
 * Adds a layer below. A `null` stands for "not said", as in ioredis' own defaults, and gives way to it. An implied group
 * gives way to its off switch.
 */
export const fillIn = (merged: Merged, layer: Layer): Merged => {
  const values = { ...merged.values }
  const sources = new Map(merged.sources)
  const losers = [...merged.losers]
  for (const [name, value] of Object.entries(layer.values)) {
    const isTurnedOff = value === false && impliedGroups.has(Object(values[name]))
    if (values[name] !== undefined && values[name] !== null && !isTurnedOff)
      losers.push({ name, value, source: layer.source })
    else {
      values[name] = value
      sources.set(name, layer.source)
    }
  }
  return { values, sources, losers }
}
