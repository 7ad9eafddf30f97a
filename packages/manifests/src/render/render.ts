import { buildKustomization } from '../kustomize/build.js'
import type { Files } from '../kustomize/files.js'
import type { JsonObject } from '../kustomize/json.js'
import { inOrder } from '../kustomize/order.js'
import type { RenderOptions } from '../options/options.js'
import { CLUSTER, writeKustomization } from './kustomization-of.js'
import { readManifests } from './manifests-folder.js'
import { checkNames } from './names.js'
import type { ManifestObject } from './objects.js'
import { checkOwnSettings } from './own-settings.js'

/** Renders manifests that were read already. */
export const renderFiles = (options: RenderOptions, files: Files): JsonObject[] => {
  const written = [...writeKustomization(options, files, '..')].map(
    ([name, text]) => [`${CLUSTER}/${name}`, text] as const,
  )
  const objects = inOrder(buildKustomization(new Map([...files, ...written]), CLUSTER))
  checkNames(objects)
  checkOwnSettings(objects, files)
  return objects
}

/**
 * Returns the objects of a cluster in an order in which they can be applied. They equal the output of `kubectl
 * kustomize` for {@link kustomization}.
 *
 * @throws {@link ManifestsError} if the options are invalid.
 *
 * @example
 * ```ts
 * for (const object of render({ overlays: ['metrics'], namespace: 'shop' }))
 *   if (object.kind === 'StatefulSet') console.log(object.metadata.name, object.spec?.replicas)
 * ```
 */
export const render = (options: RenderOptions = {}): ManifestObject[] =>
  renderFiles(options, readManifests()) as unknown as ManifestObject[]
