import { warnOfUnknownOptions } from '../../base/option-checks.js'
import { until } from '../../base/wait.js'
import type { ClusterNode, HealthOptions, KillSignal } from '../cluster.js'
import { SentinelCluster } from '../sentinel-cluster.js'
import { waitUntilHealthy } from '../wait-healthy.js'
import { agentPod } from './agent/pod.js'
import { ClientPod, type ClientPodOptions } from './client-pod.js'
import { type KindContext, type Pod, recordFaultEvent } from './context.js'
import { faultsOn, type KubernetesFaults } from './faults/kubernetes-faults.js'
import { rollingRestart, scale, type Workload } from './faults/workloads.js'
import type { KindNamespace } from './namespace.js'
import { type KindNode, machineOf } from './node.js'
import type { Probe } from './probe.js'
import { notPromotable } from './promotable.js'
import type { Servers } from './servers.js'

/** What a cluster on Kubernetes is put together from. */
export interface KindParts {
  readonly context: KindContext
  readonly masterName: string
  readonly servers: Servers
  readonly probe: Probe
  /** The image that clients' pods run, and how they log in. */
  readonly agentImage: string
  readonly clientOptions: ClientPodOptions
  readonly env: Readonly<Record<string, string>>
  /** Whether the manifests are somebody else's. */
  readonly isForeign: boolean
  readonly dispose: () => Promise<void>
}

/** A pod is scheduled, started, and has joined: more than a process takes. */
const START_TIMEOUT_MS = 120_000
const HEALTH_TIMEOUT_MS = 120_000

/** A cluster of pods, applied from the manifests. Made by {@link startKind}. */
export class KindCluster extends SentinelCluster<KindNode> {
  /** The cluster's namespace, for direct Kubernetes operations. */
  readonly namespace: KindNamespace
  /** Kubernetes-specific faults. */
  readonly faults: KubernetesFaults
  readonly #parts: KindParts
  readonly #clients = new Map<string, Promise<ClientPod>>()

  constructor(parts: KindParts) {
    const { masterName, env, context, servers } = parts
    super({ masterName, env, events: context.events, master: servers.of('redis')[0] as KindNode })
    this.#parts = parts
    this.namespace = context.namespace
    this.faults = faultsOn(context)
  }

  get nodes(): readonly KindNode[] {
    return this.#parts.servers.of('redis')
  }

  get sentinels(): readonly KindNode[] {
    return this.#parts.servers.of('sentinel')
  }

  command(node: ClusterNode, name: string, ...args: (string | number)[]): Promise<unknown> {
    return this.#parts.probe.command(this.#known(node), name, ...args)
  }

  /** Returns the client pod with this name, creating it on first use. */
  client(options: ClientPodOptions = {}): Promise<ClientPod> {
    warnOfUnknownOptions('client()', options, { name: true, node: true, labels: true, env: true })
    const { name = 'client' } = options
    const known = this.#clients.get(name)
    if (known) return known
    const { agentImage, clientOptions } = this.#parts
    const opening = ClientPod.open(this.namespace, agentImage, { ...clientOptions, ...options })
    this.#clients.set(name, opening)
    return opening
  }

  /**
   * Creates an idle pod with a client's environment. The default image contains the harness and its clients; a custom
   * image needs `tail`.
   */
  async idlePod(name: string, image: string = this.#parts.agentImage): Promise<Pod> {
    const { node, env = [] } = this.#parts.clientOptions
    await this.namespace.apply(agentPod({ name, image, node, env, command: ['tail', '-f', '/dev/null'] }))
    const { status, spec } = await this.namespace.podReady(name)
    return { name, podIp: status?.podIP, kubernetesNode: spec?.nodeName }
  }

  kill(node: ClusterNode, signal: KillSignal = 'SIGKILL'): Promise<void> {
    return this.faults.kill(this.#known(node), signal)
  }

  pause(node: ClusterNode): Promise<void> {
    return this.faults.pause(this.#known(node))
  }

  resume(node: ClusterNode): Promise<void> {
    return this.faults.resume(this.#known(node))
  }

  /**
   * Silences the Kubernetes node of this server, with all its pods and its kubelet. No connection is reset. Resolves with a
   * function that brings the node back.
   */
  async loseMachine(node: ClusterNode): Promise<() => Promise<void>> {
    const machine = machineOf(this.#known(node))
    await this.faults.pauseNode(machine)
    return () => this.faults.resumeNode(machine)
  }

  /** Deletes the pod gracefully. Kubernetes recreates it: see {@link start}. */
  stop(node: ClusterNode): Promise<void> {
    return this.faults.deletePods(this.#known(node))
  }

  /** Waits until Kubernetes has restarted the server and it responds. */
  async start(node: ClusterNode): Promise<void> {
    const server = this.#known(node)
    recordFaultEvent(this.#parts.context, 'start', server.name)
    const answers = async () => (await this.command(server, 'PING')) === 'PONG' || undefined
    await until(answers, { timeoutMs: START_TIMEOUT_MS, everyMs: 100, what: `${server.name} to respond` })
  }

  /** Performs a rolling restart of a StatefulSet and waits for it to finish. */
  rollingRestart(what: Workload): Promise<void> {
    return rollingRestart(this.#parts.context, this.#parts.servers.setOf(what))
  }

  /** Changes the number of pods and updates {@link nodes}. */
  async scale(what: Workload, count: number): Promise<void> {
    const { context, servers, probe } = this.#parts
    await scale(context, servers.setOf(what), count)
    servers.resize(what, count)
    await probe.lookAt(servers.addresses())
  }

  async waitHealthy(options: HealthOptions = {}): Promise<void> {
    const { timeoutMs = HEALTH_TIMEOUT_MS, signal } = options
    const deadline = performance.now() + timeoutMs
    const left = () => Math.max(0, Math.round(deadline - performance.now()))
    await this.#parts.servers.learnAnnounced(this.#parts.probe, timeoutMs, signal)
    await waitUntilHealthy(this, { ...options, timeoutMs: left() })
    // Priority 0 is for a while in our manifests, and for good in others.
    if (this.#parts.isForeign) return void (await this.findMaster(signal ? { signal } : {}))
    let still: readonly string[] = []
    const promotable = async () => {
      still = await notPromotable(this)
      return still.length === 0 || undefined
    }
    await until(promotable, {
      timeoutMs: left(),
      everyMs: 100,
      what: 'every replica to be promotable',
      explain: () => still.join('\n'),
      signal,
    })
    await this.findMaster(signal ? { signal } : {})
  }

  protected async dispose(): Promise<void> {
    for (const client of this.#clients.values()) await client.then((pod) => pod.close()).catch(() => {})
    await this.#parts.dispose()
  }

  /** A server of somebody else's manifests may be told by its name as well as by its address. */
  protected override isAt({ hosts, port }: KindNode, address: string): boolean {
    return hosts.some((host) => `${host}:${port}` === address)
  }

  #known(node: ClusterNode): KindNode {
    return this.serverOf(node, [...this.nodes, ...this.sentinels])
  }
}
