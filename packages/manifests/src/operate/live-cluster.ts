import type { V1Pod, V1StatefulSet } from '@kubernetes/client-node'
import { type Connection, orMissing, request } from '../cluster/connection.js'
import { execScript } from '../cluster/exec.js'
import { liveConfig } from '../cluster/live-set.js'
import type { Subject } from '../cluster/look.js'
import { podsOf } from '../cluster/look.js'
import { masterNameOf, workloadsOf } from '../cluster/workloads.js'
import { ManifestsError, messageOf, refuse } from '../errors.js'
import { INSTANCE, NAME, SWITCHMASTER } from '../options/own-labels.js'
import type { ManifestObject } from '../render/objects.js'

/** A cluster that is there, whoever has applied it. */
export interface LiveCluster {
  readonly connection: Connection
  readonly namespace: string
  /** In front of every name: `orders-`, or nothing. */
  readonly prefix: string
  readonly redis: V1StatefulSet
  readonly sentinel: V1StatefulSet
  /** How many pods there are to be of each, by the cluster's own settings: a set that sleeps does not say. */
  readonly configured: Readonly<Record<'redis' | 'sentinel', number>>
  readonly subject: Subject
  readonly signal: AbortSignal
}

/** As the scripts have it. */
const DEFAULT_PODS = 3

const COMPONENT = 'app.kubernetes.io/component'

const instanceOf = ({ metadata }: V1StatefulSet): string => metadata?.labels?.[INSTANCE] ?? ''

/** The instance that is meant: the one of that name, or the only one there is. */
const choose = (sets: readonly V1StatefulSet[], namespace: string, name: string | undefined): string => {
  const instances = [...new Set(sets.map(instanceOf))].sort()
  if (instances.length === 0)
    throw refuse(`There is no cluster in the namespace ${namespace}: choose another namespace with --namespace.`)
  const known = instances.map((instance) => instance || 'an unnamed cluster').join(', ')
  if (name !== undefined && !instances.includes(name))
    throw refuse(`There is no cluster ${name} in the namespace ${namespace}. Found: ${known}.`)
  if (name === undefined && instances.length > 1)
    throw refuse(`There are several clusters in the namespace ${namespace}: choose one of ${known} with --name.`)
  return name ?? instances[0] ?? ''
}

/** Looks for a cluster in a namespace. `name` may be left out where there is one only. */
export const findCluster = async (
  connection: Connection,
  namespace: string,
  name: string | undefined,
  signal: AbortSignal,
): Promise<LiveCluster> => {
  const list = () => connection.apps.listNamespacedStatefulSet({ namespace, labelSelector: `${NAME}=${SWITCHMASTER}` })
  const { items } = await request(connection, `the list of StatefulSets in ${namespace}`, list, signal)
  const instance = choose(items, namespace, name)
  const setOf = (component: string): V1StatefulSet => {
    const found = items.find((set) => instanceOf(set) === instance && set.metadata?.labels?.[COMPONENT] === component)
    if (found) return found
    throw refuse(`The cluster in the namespace ${namespace} has no StatefulSet for ${component}: apply it again.`)
  }
  const [redis, sentinel] = [setOf('redis'), setOf('sentinel')]
  const objects = [redis, sentinel].map((set) => ({ ...set, kind: 'StatefulSet' }) as ManifestObject)
  const config = await liveConfig(connection, namespace, redis, signal)
  const prefix = (redis.metadata?.name ?? '').replace(/redis$/, '')
  const read = () => connection.core.readNamespacedConfigMap({ namespace, name: `${prefix}redis-switches` })
  const switches = await orMissing(request(connection, `a read of ConfigMap ${prefix}redis-switches`, read, signal))
  return {
    connection,
    namespace,
    prefix,
    redis,
    sentinel,
    configured: {
      redis: Number(switches?.data?.['redis-pods']) || Number(config?.data?.replicas) || DEFAULT_PODS,
      sentinel: Number(config?.data?.sentinels) || DEFAULT_PODS,
    },
    subject: {
      namespace,
      workloads: workloadsOf(objects),
      masterName: masterNameOf(config ? [{ ...config, kind: 'ConfigMap' } as ManifestObject] : []),
    },
    signal,
  }
}

/** The names of the pods that run, those of redis or of the sentinels. */
export const runningPods = async (cluster: LiveCluster, component: 'redis' | 'sentinel'): Promise<string[]> => {
  const pods = await podsOf(cluster.connection, cluster.subject, cluster.signal)
  const isRunning = ({ metadata, status }: V1Pod): boolean =>
    metadata?.labels?.[COMPONENT] === component &&
    (status?.containerStatuses?.some(({ name, state }) => name === component && state?.running) ?? false)
  return pods
    .filter(isRunning)
    .map(({ metadata }) => metadata?.name ?? '')
    .sort()
}

/** The whole name of a redis pod that was called `redis-1` or `orders-redis-1`; refuses one that cannot be there. */
export const redisPod = ({ prefix, redis }: LiveCluster, text: string): string => {
  const name = text.startsWith(`${prefix}redis-`) ? text : `${prefix}${text}`
  const index = name.slice(`${prefix}redis-`.length)
  const count = redis.spec?.replicas ?? 0
  if (name.startsWith(`${prefix}redis-`) && /^\d+$/.test(index) && Number(index) < count) return name
  throw refuse(`There is no redis pod ${text}: choose one from ${prefix}redis-0 to ${prefix}redis-${count - 1}.`)
}

/** Runs a script in the server's container of a pod. Rejects only if the script cannot be run. */
export const runInPod = async (
  cluster: LiveCluster,
  pod: string,
  script: string,
  timeoutMs: number,
): Promise<{ readonly text: string; readonly succeeded: boolean }> => {
  const container = /sentinel-\d+$/.test(pod) ? 'sentinel' : 'redis'
  const there = { metadata: { name: pod, namespace: cluster.namespace } }
  const output = await execScript(
    cluster.connection,
    there,
    container,
    `${script}\necho "exit code $?"`,
    timeoutMs,
  ).catch((error: unknown) => {
    throw new ManifestsError(
      'NOT_DONE',
      `Cannot run a command in ${pod}: ${messageOf(error) || 'no connection'}`,
      error,
    )
  })
  const [, text = output, code] = /^([\s\S]*?)exit code (\d+)\s*$/.exec(output) ?? []
  return { text: text.trimEnd(), succeeded: code === '0' }
}

/** Like {@link runInPod}, but returns only the output, and rejects with it if the script fails. */
export const inPod = async (cluster: LiveCluster, pod: string, script: string, timeoutMs = 60_000): Promise<string> => {
  const { text, succeeded } = await runInPod(cluster, pod, script, timeoutMs)
  if (succeeded) return text
  throw new ManifestsError('NOT_DONE', `The command failed in ${pod}: ${text.trim() || 'no output'}`)
}
