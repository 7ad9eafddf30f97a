import type { V1PersistentVolumeClaim, V1StatefulSet } from '@kubernetes/client-node'
import { refuse } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import { awaitNone } from './await-none.js'
import { type Connection, orMissing, request } from './connection.js'
import { liveSet } from './live-set.js'
import { bytesOf } from './quantity.js'
import { REFUSALS, storageClassCalled } from './refusals.js'

type RenderedSet = Extract<ManifestObject, { kind: 'StatefulSet' }>

/**
 * A StatefulSet whose volumes are to be bigger. Kubernetes lets claims grow, and never the templates that they were made from:
 * the set has to be deleted without its pods and made anew.
 */
export interface Growth {
  readonly name: string
  /** The claims with their new size and nothing else, those that are too small. */
  readonly claims: readonly ManifestObject[]
  /** The set as it is to be, but for its volumes. */
  readonly withOldVolumes: ManifestObject
}

const sizeOf = ({ spec }: V1PersistentVolumeClaim): string => spec?.resources?.requests?.storage ?? '0'

const grown = (name: string, namespace: string, storage: string): ManifestObject => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, namespace },
  spec: { resources: { requests: { storage } } },
})

/** What has to be done for the volumes of a set, if anything. Refuses what would make them smaller, or of another StorageClass. */
const growthOf = (
  object: RenderedSet,
  live: V1StatefulSet,
  claims: readonly V1PersistentVolumeClaim[],
): Growth | undefined => {
  const { metadata, spec } = object
  if (spec === undefined) return undefined
  const { name, namespace = '' } = metadata
  const old = live.spec?.volumeClaimTemplates ?? []
  const changed = (spec.volumeClaimTemplates ?? []).flatMap((template) => {
    const before = old.find(({ metadata }) => metadata?.name === template.metadata?.name)
    const [had, wants] = [before, template].map((one) => one?.spec?.storageClassName)
    if (before !== undefined && had !== wants)
      throw refuse(REFUSALS.storageClassChanges(name, storageClassCalled(had), storageClassCalled(wants)))
    if (before === undefined || bytesOf(sizeOf(before)) === bytesOf(sizeOf(template))) return []
    if (bytesOf(sizeOf(before)) > bytesOf(sizeOf(template)))
      throw refuse(
        `The volumes of StatefulSet ${name} have ${sizeOf(before)} and cannot shrink to ${sizeOf(template)}, because Kubernetes can only expand volumes. ` +
          `Keep ${sizeOf(before)}, or start a second cluster with smaller ones and copy the data.`,
      )
    return [template]
  })
  if (changed.length === 0) return undefined
  const small = changed.flatMap((template) =>
    claims
      .filter(({ metadata }) => metadata?.name?.replace(/-\d+$/, '') === `${template.metadata?.name}-${name}`)
      .filter((claim) => bytesOf(sizeOf(claim)) < bytesOf(sizeOf(template)))
      .map(({ metadata }) => grown(metadata?.name ?? '', namespace, sizeOf(template))),
  )
  return { name, claims: small, withOldVolumes: { ...object, spec: { ...spec, volumeClaimTemplates: old } } }
}

/** Looks which of the StatefulSets are there with smaller volumes. */
export const findGrowths = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<readonly Growth[]> => {
  const growths: Growth[] = []
  for (const object of objects) {
    if (object.kind !== 'StatefulSet') continue
    const { name } = object.metadata
    const live = await liveSet(connection, namespace, name, signal)
    if (live === undefined) continue
    const list = () => connection.core.listNamespacedPersistentVolumeClaim({ namespace })
    const { items } = await request(connection, `the list of volumes in ${namespace}`, list, signal)
    const growth = growthOf(object, live, items)
    if (growth) growths.push(growth)
  }
  return growths
}

/** What Kubernetes can look at before anything is changed: whether the claims may grow, and the sets but for their volumes. */
export const rehearsal = (
  objects: readonly ManifestObject[],
  growths: readonly Growth[],
): readonly ManifestObject[] => [
  ...growths.flatMap(({ claims }) => claims),
  ...objects.map((object) =>
    object.kind === 'StatefulSet'
      ? (growths.find(({ name }) => name === object.metadata.name)?.withOldVolumes ?? object)
      : object,
  ),
]

/** Deletes a StatefulSet and none of its pods, and waits until it is gone: what is applied to one that is going goes with it. */
export const release = async (
  connection: Connection,
  namespace: string,
  name: string,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> => {
  const at = { namespace, name }
  const drop = () => connection.apps.deleteNamespacedStatefulSet({ ...at, propagationPolicy: 'Orphan' })
  await orMissing(request(connection, `the deletion of StatefulSet ${name}`, drop, signal))
  const left = async () => {
    const set = await orMissing(connection.apps.readNamespacedStatefulSet(at))
    return { items: set ? [set] : [] }
  }
  await awaitNone(connection, 'StatefulSets', left, timeoutMs, signal)
}
