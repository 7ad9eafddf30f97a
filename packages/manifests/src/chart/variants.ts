import type { Files } from '../kustomize/files.js'
import { type JsonObject, sameJson } from '../kustomize/json.js'
import { excludesOf } from '../options/overlays.js'
import { renderFiles } from '../render/render.js'
import { COMMON_LABEL, NAMESPACE, open, RELEASE } from './openings.js'
import type { Variant } from './superpose.js'
import type { ChartValue } from './values.js'

/** The most pods that the chart has Services for. */
const MOST = { replicas: 10, sentinels: 9 }

const subsets = (names: readonly string[]): string[][] =>
  names.reduce<string[][]>((all, name) => all.concat(all.map((some) => some.concat(name))), [[]])

/**
 * Every object of the manifests with each set of overlays that changes it, by its key. An overlay that does nothing to an
 * object by itself does nothing to it beside others either.
 */
export const variantsOf = (
  files: Files,
  overlays: readonly string[],
  values: readonly ChartValue[],
): ReadonlyMap<string, readonly Variant[]> => {
  const rendered = new Map<string, ReadonlyMap<string, JsonObject>>()
  const renderedWith = (some: readonly string[]): ReadonlyMap<string, JsonObject> => {
    const key = some.join()
    const known = rendered.get(key)
    if (known) return known
    const about = { name: RELEASE, namespace: NAMESPACE, labels: { [COMMON_LABEL]: '' }, ...MOST }
    // The Secret is there, for the values to fill.
    const options = { overlays: some, noPassword: true, ...about }
    const made = open(renderFiles(options, files), values)
    rendered.set(key, made)
    return made
  }
  const plain = renderedWith([])
  const alone = overlays.map((overlay) => ({ overlay, objects: renderedWith([overlay]) }))
  const keys = new Set(alone.flatMap(({ objects }) => [...objects.keys()]))
  return new Map(
    [...keys].map((key) => {
      const changing = alone.filter(({ objects }) => !sameJson(objects.get(key), plain.get(key)))
      const sets = subsets(changing.map(({ overlay }) => overlay)).filter((some) => excludesOf(some) === undefined)
      return [key, sets.map((some) => ({ on: new Set(some), value: renderedWith(some).get(key) }))]
    }),
  )
}
