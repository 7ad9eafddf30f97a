import type { V1StatefulSet } from '@kubernetes/client-node'
import { refuse } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import type { Connection } from './connection.js'
import { losesData } from './data-formats.js'
import { liveSet } from './live-set.js'
import { REFUSALS } from './refusals.js'

/** The image that has written the data; none where no pod has been ready with it, or not yet each of them. */
const writerOf = (set: V1StatefulSet): string | undefined => {
  const { currentRevision, updateRevision, readyReplicas = 0 } = set.status ?? {}
  return readyReplicas > 0 && currentRevision === updateRevision ? imageOf(set) : undefined
}

const imageOf = ({ spec }: Pick<V1StatefulSet, 'spec'>): string | undefined =>
  spec?.template.spec?.containers.find(({ name }) => name === 'redis')?.image

/** Refuses the way back to a version whose pods would stay empty beside a newer master. */
export const checkDataStaysReadable = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<void> => {
  for (const object of objects) {
    if (object.kind !== 'StatefulSet') continue
    const { name } = object.metadata
    const after = imageOf(object)
    if (after === undefined) continue
    const live = await liveSet(connection, namespace, name, signal)
    const before = live && writerOf(live)
    if (before && after && losesData(before, after)) throw refuse(REFUSALS.dataUnreadable(name, before, after))
  }
}
