import type { KubernetesObject } from '@kubernetes/client-node'
import type { RenderOptions } from '@switchmaster/manifests'
import { type OptionNames, warnOfUnknownOptions } from '../../base/option-checks.js'
import { EventLog } from '../events.js'
import { accessBy, type Passwords, type PemTexts, readAccess, secretOf } from './access.js'
import { provideAgentImage } from './agent/image.js'
import { openApi } from './api.js'
import { KindCluster } from './cluster.js'
import type { KindContext } from './context.js'
import { Undo } from './context.js'
import { layoutOf } from './layout.js'
import { controlPlane } from './machines.js'
import { type KindNamespace, openNamespace } from './namespace.js'
import { loadKindPeers } from './peers.js'
import { PodWatch } from './pod-watch.js'
import { Probe } from './probe.js'
import { type Progress, printed, withProgress } from './progress.js'
import { Servers } from './servers.js'

/** Options for {@link startKind}: those of `@switchmaster/manifests`, plus the target cluster. */
export interface KindOptions extends Omit<RenderOptions, 'namespace' | 'classic'> {
  /** The path of the kubeconfig file. */
  readonly kubeconfig: string
  /** The name of the kind cluster. */
  readonly kindCluster: string
  /** The prefix of the namespace's name. Default: `test`. */
  readonly hint?: string
  /** Creates the certificates for a namespace's `redis-tls` Secret. Default: no Secret. */
  readonly certificatesFor?: (namespace: string) => Promise<PemTexts>
  /** Additional objects to apply before the manifests, such as a Secret. Default: none. */
  readonly objects?: readonly KubernetesObject[]
  /** Modifies the objects just before they are applied. */
  readonly amend?: (objects: KubernetesObject[]) => KubernetesObject[]
  /**
   * Third-party manifests to apply instead, with their credentials. The servers must be in StatefulSets and declare the
   * ports 6379 and 26379.
   */
  readonly foreign?: { readonly objects: readonly KubernetesObject[] } & Passwords
  /** Whether to wait until the cluster is healthy. Default: `true`. */
  readonly waitHealthy?: boolean
  /** How long to wait for health after applying, in milliseconds. Default: 180000. */
  readonly startTimeoutMs?: number
  /** Called if the start fails, before the namespace is deleted. */
  readonly onStartFailed?: (namespace: KindNamespace, events: EventLog) => Promise<void>
  /** Receives progress lines. Default: standard output. */
  readonly progress?: Progress
}

const FOREIGN_NAMES: OptionNames<Omit<KindOptions, Exclude<keyof RenderOptions, 'masterName'>>> = {
  kubeconfig: true,
  kindCluster: true,
  hint: true,
  certificatesFor: true,
  objects: true,
  amend: true,
  foreign: true,
  masterName: true,
  waitHealthy: true,
  startTimeoutMs: true,
  onStartFailed: true,
  progress: true,
}

/** What has been opened so far, so that a start that fails half-way can be undone. */
interface ClusterResources extends Omit<KindContext, 'probe'> {
  /** In the order in which it is to be closed. */
  readonly opened: { close(): Promise<void> }[]
}

const assemble = async (resources: ClusterResources, options: KindOptions): Promise<KindCluster> => {
  const { namespace, pods, events, progress, opened } = resources
  const { kubeconfig: _file, kindCluster, hint: _hint, objects: extra = [], amend, ...rest } = options
  const { waitHealthy = true, startTimeoutMs = 180_000, progress: _progress, onStartFailed: _failed, ...given } = rest
  const { certificatesFor, foreign, ...wanted } = given
  // `render` checks the remaining options, but it does not run for third-party manifests.
  if (foreign) warnOfUnknownOptions<object>('startKind() with foreign', options, FOREIGN_NAMES)
  const { render } = await loadKindPeers()
  const certificates = await certificatesFor?.(namespace.name)
  const noPassword = (wanted.password ?? wanted.sentinelPassword ?? wanted.secret) === undefined
  const rendered = foreign
    ? [...foreign.objects]
    : (render({ ...wanted, noPassword, namespace: namespace.name }) as KubernetesObject[])
  const objects = amend ? amend(rendered) : rendered
  await namespace.apply(...extra, ...(certificates ? [secretOf(certificates)] : []), ...objects)
  const node = await controlPlane(namespace.api)
  const agentImage = await provideAgentImage(kindCluster, [node], progress)
  const secret = wanted.secret ?? `${wanted.name ? `${wanted.name}-` : ''}redis-auth`
  const access = foreign ? accessBy(foreign) : await readAccess(namespace, secret, certificates?.ca)
  const { items: services } = await namespace.api.core.listNamespacedService({ namespace: namespace.name })
  const layouts = { redis: layoutOf(objects, 'redis'), sentinel: layoutOf(objects, 'sentinel') }
  const servers = new Servers({ namespace, pods, layouts, services, credentials: access.credentials })
  const probe = await Probe.open(namespace, agentImage, node, events)
  opened.unshift(probe)
  // What does not arrive is told by whoever asks next.
  const look = () => void probe.lookAt(servers.addresses()).catch(() => {})
  pods.onChange(look)
  look()
  const sentinelService = services.find(({ metadata }) => metadata?.name?.endsWith('redis-sentinel'))
  const cluster = new KindCluster({
    context: { ...resources, probe },
    masterName: wanted.masterName ?? 'mymaster',
    servers,
    probe,
    agentImage,
    isForeign: foreign !== undefined,
    clientOptions: {
      node,
      env: [
        ...access.env,
        ...(wanted.masterName ? [{ name: 'REDIS_SENTINEL_MASTER_NAME', value: wanted.masterName }] : []),
      ],
    },
    env: Object.freeze({
      REDIS_SENTINEL_SERVICE_HOST: sentinelService?.spec?.clusterIP ?? '',
      REDIS_SENTINEL_SERVICE_PORT: '26379',
      ...(wanted.masterName && { REDIS_SENTINEL_MASTER_NAME: wanted.masterName }),
    }),
    dispose: () => dispose(resources),
  })
  if (waitHealthy) {
    await withProgress(progress, `waiting for the cluster in ${namespace.name}`, () =>
      cluster.waitHealthy({ timeoutMs: startTimeoutMs }),
    )
  }
  return cluster
}

/** Some manifests hold the names of their pods' own domain, and with them the namespace that they were rendered for. */
const namespaceOf = (objects: readonly KubernetesObject[]): string | undefined =>
  objects.find(({ metadata }) => metadata?.namespace)?.metadata?.namespace

const dispose = async ({ undo, opened }: Pick<ClusterResources, 'undo' | 'opened'>): Promise<void> => {
  // The namespace goes whatever could not be put right or closed; that is then told.
  const failures: unknown[] = []
  for (const step of [() => undo.undoAll(), ...opened.map((each) => () => each.close())]) {
    await step().catch((error) => failures.push(error))
  }
  if (failures.length > 0) throw failures[0]
}

/**
 * Applies the manifests in a new namespace on a kind cluster and waits until Redis and Sentinel are healthy.
 * {@link KindCluster.close} deletes the namespace and reverts all faults.
 *
 * @example
 * ```ts
 * await using cluster = await startKind({ kubeconfig, kindCluster: 'switchmaster', replicas: 3 })
 * const client = await cluster.client()
 * const writers = await client.write({ count: 20 })
 * await writers.acknowledge(500)
 * await cluster.faults.deletePods(cluster.master)
 * await writers.acknowledge(500)
 * const history = await writers.stop()
 * await cluster.waitHealthy()
 * const evidence = { history, final: await readFinalState(cluster, 'ids'), events: cluster.events.all }
 * ```
 */
export const startKind = async (options: KindOptions): Promise<KindCluster> => {
  const { kubeconfig, kindCluster, hint = 'test', progress = printed } = options
  await loadKindPeers()
  const namespace = await openNamespace(openApi(kubeconfig), kubeconfig, {
    name: hint,
    ...(options.foreign && { exactName: namespaceOf(options.foreign.objects), podSecurity: 'privileged' }),
  })
  const events = new EventLog()
  const undo = new Undo()
  const opened: ClusterResources['opened'] = [namespace]
  try {
    const pods = await PodWatch.open(namespace, events)
    opened.unshift(pods)
    return await assemble({ namespace, kindCluster, events, pods, undo, progress, opened }, options)
  } catch (error) {
    await options.onStartFailed?.(namespace, events).catch(() => {})
    await dispose({ undo, opened }).catch(() => {})
    throw error
  }
}
