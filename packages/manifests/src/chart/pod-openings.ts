import { isObject, type Json, type JsonObject } from '../kustomize/json.js'
import { block, inline, keyIf, optional, optionalText, optionalYaml, spread, template } from './marks.js'
import { objectAt, valueAt } from './places.js'

/** The group of values for the pods of each StatefulSet. */
export const POD_GROUPS: Readonly<Record<string, string>> = { redis: 'replica', sentinel: 'sentinel' }

/** Adds the items of a value to a list, which the manifests may not have. */
const extend = (parent: JsonObject | undefined, key: string, expression: string): void => {
  if (parent === undefined) return
  const own = parent[key]
  parent[key] = Array.isArray(own) ? [...own, spread(expression)] : optional(expression)
}

/** Keeps an entry of the manifests unless `condition` holds. */
const keepUnless = (parent: JsonObject, key: string, condition: string): void => {
  parent[keyIf(condition, key, false)] = parent[key] ?? null
  Reflect.deleteProperty(parent, key)
}

const merged = (maps: readonly string[]): string => (maps.length === 1 ? maps.join() : `merge (dict) ${maps.join(' ')}`)

const dictOf = (entries: Json | undefined): string[] =>
  isObject(entries)
    ? [
        `(dict ${Object.entries(entries)
          .flatMap((pair) => pair.map((text) => JSON.stringify(text)))
          .join(' ')})`,
      ]
    : []

/** Gives an init container the server's resources if the values change those, so that the same LimitRange admits both. */
const shareResources = (container: JsonObject | undefined, value: string): void => {
  if (container === undefined) return
  const isChanged = `not (deepEqual ${value} (get .Switchmaster.rules.values "${value.replace('.Values.', '')}").default)`
  keepUnless(container, 'resources', isChanged)
  container[keyIf(isChanged, 'resources')] = block(`toYaml ${value}`)
}

export const HOSTS_FILE = '/etc/hosts'

/** A hosts file that the values mount takes the place of the pod's own copy. */
const yieldHostsMount = (mount: JsonObject | undefined, mounts: string): void => {
  const isTaken = `contains ${JSON.stringify(`"mountPath":"${HOSTS_FILE}"`)} (toJson ${mounts})`
  if (mount) mount.mountPath = template(`{{ ${isTaken} | ternary "/unused-hosts" "${HOSTS_FILE}" }}`)
}

/** A variable of the values replaces that of the manifests, because server-side apply refuses two with the same name. */
const openExporter = (container: JsonObject | undefined): void => {
  if (!Array.isArray(container?.env)) return
  container.env = container.env.filter(isObject).map(({ name, value }) => {
    const variable = `{ name: ${name}, value: ${JSON.stringify(value)} }`
    return spread(`include "switchmaster.exporterVariable" (list . \`${variable}\`) | fromJsonArray`)
  })
  extend(container, 'env', '.Values.metrics.extraEnvVars')
}

const openServerPod = (spec: JsonObject, container: string, values: string): void => {
  const server = objectAt(spec, `containers/${container}`)
  extend(server, 'env', `${values}.extraEnvVars`)
  yieldHostsMount(
    objectAt(spec, `containers/${container}/volumeMounts/switchmaster-hosts`),
    `${values}.extraVolumeMounts`,
  )
  extend(server, 'volumeMounts', `${values}.extraVolumeMounts`)
  if (server) server.envFrom = optionalYaml(`include "switchmaster.envFrom" ${values}`)
  openExporter(objectAt(spec, 'containers/exporter'))
  shareResources(objectAt(spec, 'initContainers/switchmaster-hosts'), `${values}.resources`)
  extend(spec, 'containers', `${values}.sidecars`)
  extend(spec, 'initContainers', `${values}.initContainers`)
  extend(spec, 'volumes', `${values}.extraVolumes`)
  const affinity = objectAt(spec, 'affinity') ?? {}
  keepUnless(affinity, 'podAntiAffinity', `hasKey ${values}.affinity "podAntiAffinity"`)
  affinity[inline('affinity')] = spread(`${values}.affinity`)
  // _scheduling.tpl has merged the manifests' constraints into this value.
  spec.topologySpreadConstraints = block(`toYaml ${values}.topologySpreadConstraints`)
  spec.automountServiceAccountToken = template('{{ .Values.serviceAccount.automountServiceAccountToken }}')
}

/** Puts marks into the pod template of the workload with this key. */
export const openPod = (pod: JsonObject, key: string): void => {
  const [kind, name = ''] = key.split('/')
  const group = kind === 'StatefulSet' ? POD_GROUPS[name] : undefined
  const own = (value: string): string[] => (group === undefined ? [] : [`.Values.${group}.${value}`])
  const metadata = objectAt(pod, 'metadata') ?? {}
  const spec = objectAt(pod, 'spec') ?? {}
  const labels = merged([...own('podLabels'), '.Values.commonLabels'])
  const annotations = merged([...own('podAnnotations'), '.Values.commonAnnotations', ...dictOf(metadata.annotations)])
  metadata.labels = { ...objectAt(metadata, 'labels'), [inline('common')]: spread(labels) }
  metadata.annotations = optional(annotations)
  for (const container of [spec.containers, spec.initContainers].flat().filter(isObject)) {
    const image = valueAt(container, ['name']) === 'exporter' ? 'metrics.image' : 'image'
    container.imagePullPolicy = template(`{{ .Values.${image}.pullPolicy }}`)
  }
  spec.imagePullSecrets = optionalYaml('include "switchmaster.imagePullSecrets" .')
  if (kind !== 'Deployment') spec.serviceAccountName = optionalText('include "switchmaster.serviceAccountName" .')
  // Without tolerations, the other pods would stay Pending in a cluster whose nodes are all tainted.
  if (group === undefined) extend(spec, 'tolerations', '.Values.replica.tolerations')
  else openServerPod(spec, name, `.Values.${group}`)
}
