import type { V1ConfigMap, V1StatefulSet } from '@kubernetes/client-node'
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

/** The name of the ConfigMap with the settings of a StatefulSet's pods. */
export const configNameOf = ({ spec }: Pick<V1StatefulSet, 'spec'>): string => {
  const volume = spec?.template.spec?.volumes?.find(({ name }) => name === 'config')
  return volume?.projected?.sources?.find(({ configMap }) => configMap)?.configMap?.name ?? 'redis-config'
}

/** That ConfigMap as the cluster has it; `undefined` if it is missing. */
export const liveConfig = (
  connection: Connection,
  namespace: string,
  set: V1StatefulSet,
  signal: AbortSignal,
): Promise<V1ConfigMap | undefined> => {
  const name = configNameOf(set)
  const read = () => connection.core.readNamespacedConfigMap({ namespace, name })
  return orMissing(request(connection, `a read of ConfigMap ${name}`, read, signal))
}
