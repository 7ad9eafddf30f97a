import { nameHash } from '../kustomize/hash.js'
import { isObject, type Json, type JsonObject } from '../kustomize/json.js'
import { idOf } from '../kustomize/resource.js'
import { INSTANCE, NAME } from '../options/own-labels.js'
import type { ChartValue } from './chart-value.js'
import { block, inline, optional, optionalText, optionalYaml, spread, template } from './marks.js'
import { mapObjects, mapStrings, objectAt, putAt, valueAt } from './places.js'
import { openPod } from './pod-openings.js'

/** The objects are rendered with these placeholders, which are then replaced by templates. */
export const RELEASE = 'name-of-release'
export const NAMESPACE = 'namespace-of-release'

const COMPONENT = 'app.kubernetes.io/component'
const POD_INDEX = 'apps.kubernetes.io/pod-index'

const storageClass = (value: string): string => optionalYaml(`include "switchmaster.storageClass" (list . "${value}")`)

const ingressFrom = (value: string): string =>
  optional(`include "switchmaster.ingressFrom" .Values.networkPolicy.${value} | fromJsonArray`)

/** Places that are computed from several values. A place is the key of an object and a path in it. */
const COMPUTED: Readonly<Record<string, string>> = {
  'Secret/redis-auth/data': block('include "switchmaster.secretData" .'),
  'ConfigMap/redis-config/data/auth': template('{{ include "switchmaster.authMode" . }}'),
  'ConfigMap/redis-config/data/users': optionalText('include "switchmaster.users" .'),
  'ConfigMap/redis-switches/data/redis-pods': template('{{ include "switchmaster.podCountSwitch" . | quote }}'),
  'ConfigMap/redis-switches/data/previous-redis.conf': optionalText('include "switchmaster.previousRedisConf" .'),
  'ConfigMap/redis-config/data/await-seconds': optionalText('include "switchmaster.awaitSeconds" .'),
  'ConfigMap/redis-config/data/redis.conf': optional('include "switchmaster.redisConf" .'),
  [`ConfigMap/redis-config/data/${inline('external')}`]: spread(
    'include "switchmaster.externalAddresses" . | fromYaml',
  ),
  'NetworkPolicy/redis-external/spec/ingress': ingressFrom('externalFrom'),
  'NetworkPolicy/redis-join/spec/ingress': ingressFrom('joinFrom'),
  'StatefulSet/redis/spec/volumeClaimTemplates/data/spec/storageClassName': storageClass('redis'),
  'StatefulSet/sentinel/spec/volumeClaimTemplates/data/spec/storageClassName': storageClass('sentinel'),
  'PersistentVolumeClaim/redis-backup/spec/storageClassName': storageClass('backup'),
}

/** Returns `ConfigMap/redis-config`, without the cluster's name and the content hash. */
const keyOf = (object: JsonObject): string => {
  const { kind, name } = idOf(object)
  const hash = `-${nameHash(object)}`
  const plain = name.startsWith(`${RELEASE}-`) ? name.slice(RELEASE.length + 1) : name
  return `${kind}/${plain.endsWith(hash) ? plain.slice(0, -hash.length) : plain}`
}

const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1)

const isHashed = (object: JsonObject): boolean => idOf(object).name.endsWith(`-${nameHash(object)}`)

const markFor = ({ path, allows, initially }: ChartValue, before: Json | undefined): string => {
  const value = `.Values.${path}`
  if (isObject(before) || Array.isArray(before) || before === undefined)
    return (typeof initially === 'string' ? optionalText : optional)(value)
  // Helm reads numbers in a values file as floats, and would write 3600000 as 3.6e+06.
  const text = typeof before === 'number' || allows?.type === 'integer' ? `int64 ${value}` : value
  return template(typeof before === 'number' ? `{{ ${text} }}` : `{{ ${text} | quote }}`)
}

/** Replaces the three labels that identify a component by a call of the helper that writes them. */
const withLabelHelper = (labels: JsonObject): JsonObject => {
  if (labels[INSTANCE] !== RELEASE || labels[NAME] === undefined) return labels
  const { [NAME]: _name, [INSTANCE]: _instance, [COMPONENT]: component = '', ...rest } = labels
  const index = rest[POD_INDEX] === undefined ? {} : { [POD_INDEX]: template('{{ $index | quote }}') }
  return { [inline('own')]: block(`include "switchmaster.selectorLabels" (list . "${component}")`), ...rest, ...index }
}

const annotationsOf = (key: string): string => {
  if (key.startsWith('StatefulSet/'))
    return block(`include "switchmaster.statefulSetAnnotations" (list . "${nameIn(key)}")`)
  // Backups outlive the release, as the data volumes do.
  if (key.startsWith('PersistentVolumeClaim/'))
    return optional('merge (dict "helm.sh/resource-policy" "keep") .Values.commonAnnotations')
  const own = key.startsWith('Secret/') ? 'secretAnnotations' : undefined
  const value = /^Service\/.*-external$/.test(key) ? 'externalAccess.service.annotations' : own
  return optional(value ? `merge (dict) .Values.${value} .Values.commonAnnotations` : '.Values.commonAnnotations')
}

const openMetadata = (object: JsonObject, key: string): void => {
  const { name = '', namespace = '', labels, annotations } = objectAt(object, 'metadata') ?? {}
  if (annotations !== undefined) throw new Error(`${key} has annotations, which the chart would overwrite.`)
  const own = isObject(labels) ? labels : {}
  // A label of the manifests wins over a common label with the same key.
  const taken = Object.keys(own).filter((label) => label !== inline('own') && label !== INSTANCE)
  const common = taken.length === 0 ? '.Values.commonLabels' : `omit .Values.commonLabels "${taken.join('" "')}"`
  object.metadata = {
    name,
    namespace,
    labels: { ...own, [inline('common')]: spread(common) },
    annotations: annotationsOf(key),
  }
}

const openBudget = (spec: JsonObject, group: string): JsonObject => {
  const { maxUnavailable = 1, ...rest } = spec
  const limit = `include "switchmaster.disruptionLimit" (list .Values.${group}.pdb ${maxUnavailable})`
  return { [inline('limit')]: block(limit), ...rest }
}

/** The hashed ConfigMap has the count only if new Services are needed, so that other scaling restarts no pod. */
const openReplicas = (data: JsonObject, services: number): void => {
  const count = 'int .Values.replica.replicaCount'
  data.replicas = template(`{{ gt (${count}) ${services} | ternary (${count}) ${data.replicas} | quote }}`)
}

const fill = (object: JsonObject, key: string, values: readonly ChartValue[]): void => {
  const pathIn = (place: string): string[] | undefined =>
    place.startsWith(`${key}/`) ? place.slice(key.length + 1).split('/') : undefined
  for (const value of values)
    for (const path of (value.at ?? []).map(pathIn))
      if (path) putAt(object, path, markFor(value, valueAt(object, path)))
  for (const [place, mark] of Object.entries(COMPUTED)) putAt(object, pathIn(place) ?? [], mark)
  const spec = objectAt(object, 'spec') ?? {}
  if (key === 'PodDisruptionBudget/redis') object.spec = openBudget(spec, 'replica')
  if (key === 'PodDisruptionBudget/sentinel') object.spec = openBudget(spec, 'sentinel')
  const pod = objectAt(spec, 'template') ?? objectAt(spec, 'jobTemplate/spec/template')
  if (pod) openPod(pod, key)
  openMetadata(object, key)
}

/** Returns the image of a container of the redis StatefulSet. */
export const imageOf = (objects: readonly JsonObject[], container: string): string => {
  const path = ['spec', 'template', 'spec', 'containers', container, 'image']
  return String(objects.map((object) => valueAt(object, path)).find((image) => image !== undefined))
}

/** The templates that replace whole strings: names that depend on the release, on values or on a content hash. */
const namesIn = (objects: readonly JsonObject[]): ReadonlyMap<string, string> =>
  new Map([
    [RELEASE, '{{ $name | quote }}'],
    [NAMESPACE, '{{ include "switchmaster.namespace" . | quote }}'],
    ['redis-backup-s3', '{{ .Values.backup.s3.existingSecret | quote }}'],
    [imageOf(objects, 'redis'), '{{ include "switchmaster.image" (list . .Values.image) | quote }}'],
    [imageOf(objects, 'exporter'), '{{ include "switchmaster.image" (list . .Values.metrics.image) | quote }}'],
    ...objects
      .filter(isHashed)
      .map(
        (object) =>
          [idOf(object).name, `{{ include "switchmaster.hashedName" (list . "${nameIn(keyOf(object))}") }}`] as const,
      ),
  ])

/** Lets the values choose the Secret of a volume, and the names of its keys. */
const withSecretHelper = (source: JsonObject): JsonObject => {
  const { secretName, ...rest } = source
  const auth = rest.optional ? 'authSecretWithUsers' : 'authSecret'
  const helper = { [`${RELEASE}-redis-auth`]: auth, 'redis-tls': 'tlsSecret' }[String(secretName)]
  return helper ? { [inline('secret')]: block(`include "switchmaster.${helper}" .`), ...rest } : source
}

/**
 * Puts marks into rendered objects wherever a value of the chart applies, and returns the objects by key. The data of a
 * hashed ConfigMap gets the separate key `data/NAME`, because the templates need it for the name as well.
 */
export const open = (
  objects: readonly JsonObject[],
  values: readonly ChartValue[],
): ReadonlyMap<string, JsonObject> => {
  const names = namesIn(objects)
  const opened = (text: string, key: string): string => {
    const known = names.get(text)
    if (known !== undefined) return template(known)
    if (text.startsWith(`${RELEASE}-`))
      return template(`{{ $name }}${text.slice(RELEASE.length).replace(/-0(?=-|$)/, '-{{ $index }}')}`)
    return key === 'image' ? template(`{{ include "switchmaster.registry" . }}${text}`) : text
  }
  const services = objects.filter((object) => /^Service\/redis-\d+$/.test(keyOf(object))).length
  return new Map(
    objects.flatMap((object) => {
      const key = keyOf(object)
      const helped = mapObjects(object, (part) => withSecretHelper(withLabelHelper(part)))
      const copy = mapStrings(helped, opened) as JsonObject
      fill(copy, key, values)
      const { apiVersion = '', kind = '', metadata = {}, ...rest } = copy
      const ordered = { apiVersion, kind, metadata, ...rest }
      if (!isHashed(object)) return [[key, ordered]]
      const data = objectAt(copy, 'data') ?? {}
      if (key === 'ConfigMap/redis-config') openReplicas(data, services)
      putAt(copy, ['metadata', 'annotations'], optionalYaml('include "switchmaster.hashedAnnotations" .'))
      const name = nameIn(key)
      return [
        [key, { ...ordered, data: block(`include "switchmaster.data.${name}" . | fromYaml | toYaml`) }],
        [`data/${name}`, data],
      ]
    }),
  )
}
