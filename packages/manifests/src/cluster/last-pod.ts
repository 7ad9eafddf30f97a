import { ManifestsError } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import { type Connection, orMissing, request } from './connection.js'
import { liveSet } from './live-set.js'

/** Returns the name of the StatefulSet that these objects scale down to one pod, if any. */
export const setThatShrinksToOne = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<string | undefined> => {
  const name = objects.find((object) => object.kind === 'StatefulSet' && object.spec?.replicas === 1)?.metadata.name
  const live = name === undefined ? undefined : await liveSet(connection, namespace, name, signal)
  return (live?.spec?.replicas ?? 0) > 1 ? name : undefined
}

/**
 * Tells the pod that remains after a scale-down to one that it is alone, and returns a warning if that fails. It refuses writes until it
 * sees the switch redis-pods. The kubelet refreshes a mounted ConfigMap every 60 to 90 seconds, but at once when the pod's object changes.
 */
export const notifyLastPod = async (
  connection: Connection,
  namespace: string,
  statefulSet: string,
  signal: AbortSignal,
): Promise<string | undefined> => {
  const name = `${statefulSet}-0`
  const body = { metadata: { annotations: { 'switchmaster.dev/scaled-at': new Date().toISOString() } } }
  const annotate = () => connection.core.patchNamespacedPod({ namespace, name, body }, connection.merging)
  try {
    await orMissing(request(connection, `an annotation of Pod ${name}`, annotate, signal))
    return undefined
  } catch (error) {
    if (!(error instanceof ManifestsError) || error.code !== 'REFUSED') throw error
    return `${name} may refuse writes for up to 90 seconds. ${error.message}`
  }
}
