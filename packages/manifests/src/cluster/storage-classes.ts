import { ManifestsError, refuse } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import { type Connection, orMissing, request } from './connection.js'

const claimedBy = (object: ManifestObject): readonly (string | undefined)[] => {
  if (object.kind === 'PersistentVolumeClaim') return [object.spec?.storageClassName]
  if (object.kind !== 'StatefulSet') return []
  return (object.spec?.volumeClaimTemplates ?? []).map(({ spec }) => spec?.storageClassName)
}

/** Whether it is there, or somebody has made volumes of that name by hand. Who may not look cannot tell. */
const isThere = async (connection: Connection, name: string, signal: AbortSignal): Promise<boolean> => {
  const { core, objects } = connection
  const wanted = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name } }
  try {
    const what = `a read of StorageClass ${name}`
    if (await orMissing(request(connection, what, () => objects.read(wanted), signal))) return true
    const { items } = await request(connection, 'the PersistentVolumes', () => core.listPersistentVolume(), signal)
    return items.some(({ spec }) => spec?.storageClassName === name)
  } catch (error) {
    if (error instanceof ManifestsError && error.code === 'REFUSED') return true
    throw error
  }
}

/** Refuses volumes of a StorageClass that is not there: their pods would be Pending for ever. */
export const checkStorageClasses = async (
  connection: Connection,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<void> => {
  // Empty means none, for volumes that are made by hand.
  for (const name of new Set(objects.flatMap(claimedBy))) {
    if (!name || (await isThere(connection, name, signal))) continue
    throw refuse(
      `There is no StorageClass ${name}: see \`kubectl get storageclasses\`, or omit the class to use the default.`,
    )
  }
}
