import { realpathSync } from 'node:fs'
import { relative, resolve, sep } from 'node:path'
import { buildKustomization } from '../kustomize/build.js'
import type { Files } from '../kustomize/files.js'
import type { JsonObject } from '../kustomize/json.js'
import { type Kustomization, type LabelChange, toKustomization } from '../kustomize/kustomization.js'
import { checkOptions } from '../options/checks.js'
import type { RenderOptions } from '../options/options.js'
import { chooseOverlays } from '../options/overlays.js'
import { INSTANCE } from '../options/own-labels.js'
import { passwordSource } from '../options/password-source.js'
import { toYaml, toYamlDocuments } from '../yaml.js'
import { imagesFor, patchesFor, secretFor } from './changes.js'
import { manifestsFolder, readManifests } from './manifests-folder.js'
import { missingServices } from './per-pod-services.js'

const API_VERSION = 'kustomize.config.k8s.io/v1beta1'

/** Where the kustomization of the options stands, as seen from the manifests. */
export const CLUSTER = 'cluster'

/** Not those of the volumes: Kubernetes lets nobody change them in a StatefulSet that is there. */
const POD_TEMPLATES = [
  { path: 'spec/template/metadata/labels', create: true, kind: 'StatefulSet' },
  { path: 'spec/template/metadata/labels', create: true, kind: 'Deployment' },
  { path: 'spec/jobTemplate/spec/template/metadata/labels', create: true, kind: 'CronJob' },
]

const labelsFor = ({ name, labels }: RenderOptions): LabelChange[] => [
  ...(name === undefined ? [] : [{ pairs: { [INSTANCE]: name }, includeSelectors: true }]),
  ...(labels === undefined ? [] : [{ pairs: labels, fields: POD_TEMPLATES }]),
]

const given = <T extends object>(value: T): T =>
  Object.fromEntries(
    Object.entries(value).filter(([, item]) => item !== undefined && !(Array.isArray(item) && item.length === 0)),
  ) as T

/** Writes the options down as a kustomization of the manifests in `files`; `to` leads from it to them. */
export const writeKustomization = (options: RenderOptions, files: Files, to: string): Files => {
  checkOptions(options)
  const from = options.classic ? 'classic' : 'base'
  const secret = secretFor(options)
  const isOpen = !options.classic && passwordSource(options) === 'none'
  const components = [...chooseOverlays(options.overlays ?? [], files), ...(isOpen ? ['no-password'] : [])].map(
    (name) => `components/${name}`,
  )
  const base = buildKustomization(files, from)
  const services = [
    ...missingServices(base, 'redis', options.replicas ?? 0),
    ...missingServices(base, 'sentinel', options.sentinels ?? 0),
  ]
  const own = new Map<string, readonly JsonObject[]>([
    ['secret.yaml', secret ? [secret] : []],
    ['services.yaml', services],
  ])
  const resources = [...own].filter(([, objects]) => objects.length > 0)
  const head = { apiVersion: API_VERSION, kind: 'Kustomization' as const }
  const plain: Kustomization = {
    ...head,
    resources: [`../${from}`],
    components: components.map((path) => `../${path}`),
  }
  const objects = buildKustomization(new Map([...files, [`${CLUSTER}/kustomization.yaml`, toYaml(plain)]]), CLUSTER, {
    names: 'as written',
  })
  const kustomization: Kustomization = given({
    ...head,
    resources: [`${to}/${from}`, ...resources.map(([file]) => file)],
    components: components.map((path) => `${to}/${path}`),
    namespace: options.namespace,
    namePrefix: options.name === undefined ? undefined : `${options.name}-`,
    labels: labelsFor(options),
    patches: patchesFor(objects, options),
    replicas: (['replicas', 'sentinels'] as const).flatMap((option) => {
      const count = options[option]
      return count === undefined ? [] : [{ name: option === 'replicas' ? 'redis' : 'sentinel', count }]
    }),
    images: imagesFor(objects, options.image),
  }) as Kustomization
  // Patches are the user's, and written as they are: what kubectl would not take is refused here.
  toKustomization(kustomization, 'kustomization.yaml')
  return new Map([
    ['kustomization.yaml', toYaml(kustomization)],
    ...resources.map(([file, all]) => [file, toYamlDocuments(all)] as const),
  ])
}

/**
 * Returns the files of a kustomization for `kubectl apply -k`, as a map from file name to text. It produces the same
 * objects as {@link render}. Its paths to the manifests are relative to `folder`, so write the files there.
 *
 * @example
 * ```ts
 * for (const [name, text] of kustomization({ replicas: 5 }, 'deploy/redis'))
 *   await writeFile(join('deploy/redis', name), text)
 * ```
 */
export const kustomization = (options: RenderOptions, folder: string): ReadonlyMap<string, string> => {
  const manifests = realpathSync(manifestsFolder())
  const to = relative(resolve(folder), manifests).split(sep).join('/')
  return writeKustomization(options, readManifests(), to)
}
