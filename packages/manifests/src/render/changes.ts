import { createHash } from 'node:crypto'
import { ManifestsError } from '../errors.js'
import { splitImage } from '../kustomize/images.js'
import { isObject, type Json, type JsonObject } from '../kustomize/json.js'
import type { ImageChange, Patch } from '../kustomize/kustomization.js'
import { idOf } from '../kustomize/resource.js'
import { parseImage } from '../options/checks.js'
import type { RenderOptions } from '../options/options.js'
import { NAME, SWITCHMASTER } from '../options/own-labels.js'
import { toYaml } from '../yaml.js'

/** The objects that the options mean, by the names that they have in the base. */
const CONFIG = 'redis-config'
export const AUTH = 'redis-auth'

const merge = (kind: string, name: string, rest: JsonObject): Patch => ({
  patch: toYaml({ apiVersion: 'v1', kind, metadata: { name }, ...rest }),
})

const operations = (object: JsonObject, list: readonly JsonObject[]): Patch[] => {
  if (list.length === 0) return []
  const { kind, name } = idOf(object)
  return [{ target: { kind, name }, patch: toYaml(list) }]
}

const listAt = (object: JsonObject, ...path: readonly string[]): JsonObject[] => {
  const found = path.reduce<Json | undefined>((at, key) => (isObject(at) ? at[key] : undefined), object)
  return Array.isArray(found) ? found.filter(isObject) : []
}

const ofKind = (objects: readonly JsonObject[], kind: string): JsonObject[] =>
  objects.filter((object) => object.kind === kind)

/** The base has this many redis pods, and Services for more. Pods learn the address of any further Service only by a restart. */
const BASE_PODS = 3
const BASE_SERVICES = 5

/** The number of redis pods goes into the ConfigMap without a hash in its name, so that scaling restarts no pod. */
const podCount = ({ replicas = BASE_PODS }: RenderOptions): Patch[] =>
  replicas === BASE_PODS ? [] : [merge('ConfigMap', 'redis-switches', { data: { 'redis-pods': String(replicas) } })]

/** The values that the pods read at their start. */
const config = (options: RenderOptions): Patch[] => {
  const values: [string, string | number | undefined][] = [
    ['master-name', options.masterName],
    ['replicas', (options.replicas ?? 0) > BASE_SERVICES ? options.replicas : undefined],
    ['sentinels', options.sentinels],
    ['down-after-ms', options.downAfterMs],
    ['failover-timeout-ms', options.failoverTimeoutMs],
    ['failover-hook', options.failoverHook?.toString()],
    // kubectl takes the newline off where it ends a patch.
    [
      'redis.conf',
      options.redisConf
        ?.replace(/^\uFEFF/, '')
        .replaceAll('\r\n', '\n')
        .trimEnd(),
    ],
  ]
  const data = values.flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]]))
  return data.length === 0 ? [] : [merge('ConfigMap', CONFIG, { data: Object.fromEntries(data) })]
}

/** A user's password that is the same in every render. The chart's _users.tpl derives the same one. */
const derived = (key: string, administrators: string): string =>
  createHash('sha256').update(`switchmaster:${key}:${administrators}`).digest('hex')

/** The Secret with the passwords of the options; undefined where they have none. */
export const secretFor = (options: RenderOptions): JsonObject | undefined => {
  const { password } = options
  if (password === undefined) return undefined
  const {
    sentinelPassword = password,
    programPassword = derived('program-password', password),
    listenerPassword = derived('listener-password', sentinelPassword),
  } = options
  const encoded = (text: string) => Buffer.from(text).toString('base64')
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: AUTH, labels: { [NAME]: SWITCHMASTER } },
    type: 'Opaque',
    data: {
      password: encoded(password),
      'sentinel-password': encoded(sentinelPassword),
      'program-password': encoded(programPassword),
      'listener-password': encoded(listenerPassword),
    },
  }
}

/** The JSON pointers to every place in `value` that names the Secret of the manifests. */
const placesOfSecret = (value: Json | undefined, at: string): string[] => {
  if (Array.isArray(value)) return value.flatMap((item, index) => placesOfSecret(item, `${at}/${index}`))
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, item]) => {
    const path = `${at}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`
    if (key === 'secretName' && item === AUTH) return [path]
    const isReference = key === 'secretKeyRef' || key === 'secretRef' || key === 'secret'
    if (isReference && isObject(item) && item.name === AUTH) return [`${path}/name`]
    return placesOfSecret(item, path)
  })
}

/** Names another Secret wherever that of the manifests is named. */
const otherSecret = (objects: readonly JsonObject[], secret: string | undefined): Patch[] => {
  if (secret === undefined) return []
  return objects.flatMap((object) =>
    operations(
      object,
      placesOfSecret(object.spec, '/spec').map((path) => ({ op: 'replace', path, value: secret })),
    ),
  )
}

const checkStorage = (objects: readonly JsonObject[], { storageSize, storageClass }: RenderOptions): void => {
  const redis = objects.find((object) => object.kind === 'StatefulSet' && idOf(object).name === 'redis')
  if (
    redis &&
    (storageSize ?? storageClass) !== undefined &&
    listAt(redis, 'spec', 'volumeClaimTemplates').length === 0
  )
    throw new ManifestsError(
      'OPTIONS_INVALID',
      'These overlays give Redis no volumes, so a storage size or class cannot be set. Remove it, or remove the cache overlay.',
    )
}

const storage = (objects: readonly JsonObject[], { storageSize, storageClass }: RenderOptions): Patch[] => [
  ...ofKind(storageClass === undefined ? [] : objects, 'PersistentVolumeClaim').flatMap((object) =>
    operations(object, [{ op: 'add', path: '/spec/storageClassName', value: storageClass as string }]),
  ),
  ...ofKind(objects, 'StatefulSet').flatMap((object) =>
    operations(
      object,
      listAt(object, 'spec', 'volumeClaimTemplates').flatMap((_, index): JsonObject[] => {
        const path = `/spec/volumeClaimTemplates/${index}/spec`
        const size = storageSize !== undefined && idOf(object).name === 'redis'
        return [
          ...(size ? [{ op: 'replace', path: `${path}/resources/requests/storage`, value: storageSize }] : []),
          ...(storageClass === undefined ? [] : [{ op: 'add', path: `${path}/storageClassName`, value: storageClass }]),
        ]
      }),
    ),
  ),
]

/**
 * Says the rule about clients' pods in a way that the label of a named cluster is not put into: clients have the label
 * `redis-client` and need no other.
 */
const clientsAsTheyAre = (objects: readonly JsonObject[], { name }: RenderOptions): Patch[] =>
  ofKind(name === undefined ? [] : objects, 'NetworkPolicy').flatMap((object) =>
    operations(
      object,
      listAt(object, 'spec', 'ingress').flatMap((rule, at) =>
        listAt(rule, 'from').flatMap(({ podSelector }, index): JsonObject[] => {
          const labels = isObject(podSelector) && isObject(podSelector.matchLabels) ? podSelector.matchLabels : {}
          if (labels['redis-client'] === undefined) return []
          const matchExpressions = Object.entries(labels).map(([key, value = null]) => ({
            key,
            operator: 'In',
            values: [value],
          }))
          return [{ op: 'replace', path: `/spec/ingress/${at}/from/${index}/podSelector`, value: { matchExpressions } }]
        }),
      ),
    ),
  )

/** What the options change in `objects`, which are the base with its overlays, before any name has changed. */
export const patchesFor = (objects: readonly JsonObject[], options: RenderOptions): Patch[] => {
  checkStorage(objects, options)
  return [
    ...config(options),
    ...podCount(options),
    ...otherSecret(objects, options.secret),
    ...storage(objects, options),
    ...clientsAsTheyAre(objects, options),
    ...(options.patches ?? []),
  ]
}

const REDIS_CONTAINERS: ReadonlySet<string> = new Set(['redis', 'sentinel', 'master'])

/** The images that the containers of redis and sentinel have, each to be replaced by the one that was asked for. */
export const imagesFor = (objects: readonly JsonObject[], image: string | undefined): ImageChange[] => {
  if (image === undefined) return []
  const { name, tag, digest } = parseImage(image)
  const containers = objects.flatMap((object) => [
    ...listAt(object, 'spec', 'containers'),
    ...listAt(object, 'spec', 'template', 'spec', 'containers'),
  ])
  const names = containers
    .filter((container) => REDIS_CONTAINERS.has(String(container.name)))
    .map((container) => splitImage(String(container.image)).name)
  return [...new Set(names)].map((old) => ({
    name: old,
    newName: name,
    ...(tag && { newTag: tag }),
    ...(digest && { digest }),
  }))
}
