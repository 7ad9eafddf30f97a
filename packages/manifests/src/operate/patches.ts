import type { V1ObjectMeta } from '@kubernetes/client-node'
import { request } from '../cluster/connection.js'
import { statusCode } from '../cluster/retry.js'
import { ManifestsError } from '../errors.js'
import type { LiveCluster } from './live-cluster.js'

/** The two StatefulSets of a cluster. */
export type Component = 'redis' | 'sentinel'

const fieldManager = 'kubectl-switchmaster'
const DISOWN_ATTEMPTS = 5

type Send = (body: object, type: 'merging' | 'jsonPatching') => Promise<{ readonly metadata?: V1ObjectMeta }>

/** The JSON patch that removes our entry from `managedFields`. It fails if a controller has moved the entry meanwhile. */
const disowning = ({ managedFields = [] }: V1ObjectMeta = {}): object[] | undefined => {
  const index = managedFields.findIndex(({ manager }) => manager === fieldManager)
  if (index < 0) return undefined
  const path = `/metadata/managedFields/${index}`
  return [
    { op: 'test', path: `${path}/manager`, value: fieldManager },
    { op: 'remove', path },
  ]
}

/**
 * Sends a merge patch and gives up ownership of the fields that it changed. Otherwise the next server-side apply, such as
 * `helm upgrade` with Helm 4, fails halfway with a conflict. Kubernetes records an owner for every change, so this takes a
 * second request.
 */
const patchUnowned = async ({ connection, signal }: LiveCluster, what: string, send: Send, body: object) => {
  let { metadata } = await request(connection, what, () => send(body, 'merging'), signal)
  for (let attempt = 1; ; attempt++) {
    const operations = disowning(metadata)
    if (operations === undefined) return
    try {
      await request(connection, what, () => send(operations, 'jsonPatching'), signal)
      return
    } catch (error) {
      const hasMoved = error instanceof ManifestsError && statusCode(error.cause) === 422
      if (!hasMoved || attempt === DISOWN_ATTEMPTS) throw error
      // An empty patch returns the current object.
      metadata = (await request(connection, what, () => send({}, 'merging'), signal)).metadata
    }
  }
}

/** Changes the fields of a StatefulSet that `changes` contains. */
export const patchSet = (cluster: LiveCluster, component: Component, changes: object): Promise<void> => {
  const { connection, namespace } = cluster
  const name = `${cluster.prefix}${component}`
  const send: Send = (body, type) =>
    connection.apps.patchNamespacedStatefulSet({ namespace, name, body, fieldManager }, connection[type])
  return patchUnowned(cluster, `StatefulSet ${name}`, send, changes)
}

/** Reads the ConfigMap of settings that change without a restart. */
export const readSwitches = async (cluster: LiveCluster): Promise<Readonly<Record<string, string>>> => {
  const { connection, namespace, signal } = cluster
  const name = `${cluster.prefix}redis-switches`
  const read = () => connection.core.readNamespacedConfigMap({ namespace, name })
  return (await request(connection, `ConfigMap ${name}`, read, signal)).data ?? {}
}

/** Changes such settings. The pods see the change after the kubelet's next sync, in about a minute. */
export const patchSwitches = (cluster: LiveCluster, data: Readonly<Record<string, string>>): Promise<void> => {
  const { connection, namespace } = cluster
  const name = `${cluster.prefix}redis-switches`
  const send: Send = (body, type) =>
    connection.core.patchNamespacedConfigMap({ namespace, name, body, fieldManager }, connection[type])
  return patchUnowned(cluster, `ConfigMap ${name}`, send, { data })
}
