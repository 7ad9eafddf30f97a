import type { Files } from '../kustomize/files.js'
import { type JsonObject, sameJson } from '../kustomize/json.js'
import { excludesOf } from '../options/overlays.js'
import { renderFiles } from '../render/render.js'
import type { ChartValue } from './chart-value.js'
import { NAMESPACE, open, RELEASE } from './openings.js'
import type { Variant } from './superpose.js'
import { IMPLIES, SWITCHES } from './switches.js'

/** One object of the manifests under every set of switches that changes it. */
export interface ChartObject {
  /** Kind and name, such as `StatefulSet/redis`. */
  readonly key: string
  /** The folder of its template. */
  readonly group: string
  readonly variants: readonly Variant[]
}

const subsets = (names: readonly string[]): string[][] =>
  names.reduce<string[][]>((all, name) => all.concat(all.map((some) => some.concat(name))), [[]])

const withImplied = (names: readonly string[]): string[] =>
  [...new Set(names.flatMap((name) => [name, IMPLIES[name] ?? name]))].sort()

const baseGroupOf = (key: string): string => {
  if (key.includes('sentinel')) return 'sentinel'
  return /^(ConfigMap|Secret)\//.test(key) ? 'config' : 'redis'
}

/**
 * Renders the manifests under every set of switches that matters. This relies on one property of the source: a switch
 * that leaves an object unchanged on its own, and beside each switch that creates or changes it, never changes it.
 */
export const variantsOf = (source: Files, values: readonly ChartValue[]): ChartObject[] => {
  const switches = Object.keys(SWITCHES)
  // `render` takes only overlays, and two of the switches are components without one.
  const files = new Map([...switches.map((name) => [`overlays/${name}/kustomization.yaml`, ''] as const), ...source])
  const rendered = new Map<string, ReadonlyMap<string, JsonObject>>()
  const renderedWith = (some: readonly string[]): ReadonlyMap<string, JsonObject> => {
    const overlays = withImplied(some)
    // `noPassword` adds the Secret, which the values then fill.
    const options = { overlays, noPassword: true, name: RELEASE, namespace: NAMESPACE }
    const objects = rendered.get(overlays.join()) ?? open(renderFiles(options, files), values)
    rendered.set(overlays.join(), objects)
    return objects
  }
  const keys = new Set(switches.flatMap((name) => [...renderedWith([name]).keys()]))
  return [...keys].map((key) => {
    const under = (...some: string[]): JsonObject | undefined => renderedWith(some).get(key)
    const changes = (name: string, ...beside: string[]): boolean => {
      const implied = IMPLIES[name]
      const before = implied === undefined ? beside : [...beside, implied]
      return excludesOf([name, ...beside]) === undefined && !sameJson(under(name, ...beside), under(...before))
    }
    const alone = switches.filter((name) => changes(name))
    const changing = switches.filter((name) => alone.includes(name) || alone.some((other) => changes(name, other)))
    const isClosed = (some: readonly string[]): boolean =>
      withImplied(some).every((name) => some.includes(name) || !changing.includes(name))
    const sets = subsets(changing).filter((some) => isClosed(some) && excludesOf(some) === undefined)
    return {
      key,
      group: under() === undefined ? (alone[0] ?? '') : baseGroupOf(key),
      variants: sets.map((some) => ({ on: new Set(some), value: under(...some) })),
    }
  })
}
