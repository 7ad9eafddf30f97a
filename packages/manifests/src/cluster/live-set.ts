import type { V1StatefulSet } from '@kubernetes/client-node'
import { type Connection, orMissing, request } from './connection.js'

/** A StatefulSet as the cluster has it; `undefined` where it has none of that name. */
export const liveSet = (
  connection: Connection,
  namespace: string,
  name: string,
  signal: AbortSignal,
): Promise<V1StatefulSet | undefined> => {
  const read = () => connection.apps.readNamespacedStatefulSet({ namespace, name })
  return orMissing(request(connection, `a read of StatefulSet ${name}`, read, signal))
}
