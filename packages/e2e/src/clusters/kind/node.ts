import type { V1Pod } from '@kubernetes/client-node'
import { HarnessError, messageOf } from '../../base/errors.js'
import type { ClusterNode, NodeKind, NodeState } from '../cluster.js'
import type { KindNamespace } from './namespace.js'
import type { PodWatch } from './pod-watch.js'

/** The container id in a status, without the name of the runtime. */
const idOf = (containerId: string | undefined): string | undefined => containerId?.split('://')[1]

/** A server in a pod. The handle stays the same however often the pod is replaced. */
export class KindNode implements ClusterNode {
  readonly name: string
  readonly kind: NodeKind
  readonly port: number
  /** The pod that runs the server. A data node and a sentinel may share one. */
  readonly podName: string
  readonly #container: string
  readonly #namespace: KindNamespace
  readonly #pods: PodWatch
  readonly #address: string | undefined
  #announced: string | undefined
  #pausedContainer: string | undefined

  constructor(
    spec: {
      readonly name: string
      readonly kind: NodeKind
      readonly podName: string
      readonly container: string
      /** What its pod is reached by, however often it is replaced. */
      readonly address: string | undefined
    },
    namespace: KindNamespace,
    pods: PodWatch,
  ) {
    this.name = spec.name
    this.kind = spec.kind
    this.port = spec.kind === 'redis' ? 6379 : 26379
    this.podName = spec.podName
    this.#container = spec.container
    this.#address = spec.address
    this.#namespace = namespace
    this.#pods = pods
  }

  /** The server's address in the cluster: its announced host, its Service address or its pod IP. */
  get host(): string {
    return this.#announced ?? this.#address ?? this.podIp ?? this.name
  }

  /** All names and addresses of the server. */
  get hosts(): readonly string[] {
    return [this.#announced, this.#address, this.podIp].filter((host) => host !== undefined)
  }

  /** The current pod, or `undefined` if there is none. */
  get pod(): V1Pod | undefined {
    return this.#pods.get(this.podName)
  }

  get podIp(): string | undefined {
    return this.pod?.status?.podIP
  }

  /** The name of the Kubernetes node that it runs on. */
  get kubernetesNode(): string | undefined {
    return this.pod?.spec?.nodeName
  }

  /** The id of the server's container, while it is running. */
  get containerId(): string | undefined {
    const status = this.pod?.status?.containerStatuses?.find(({ name }) => name === this.#container)
    return status?.state?.running ? idOf(status.containerID) : undefined
  }

  get state(): NodeState {
    if (this.containerId === undefined) return 'stopped'
    return this.containerId === this.#pausedContainer ? 'paused' : 'running'
  }

  /**
   * Returns the logs of the pod's current and previous containers. If Kubernetes cannot provide them, it returns an
   * explanation instead of rejecting, so it is safe to use in error reports.
   */
  log(): Promise<string> {
    return this.wholeLog().catch((error) => `(The log of ${this.name} cannot be read: ${messageOf(error)})\n`)
  }

  /** Like {@link log}, but rejects if Kubernetes cannot provide the logs. */
  async wholeLog(): Promise<string> {
    const of = (previous: boolean) => this.#namespace.logs(this.podName, { container: this.#container, previous })
    return (await of(true)) + (await of(false))
  }

  /** Records the address that the server announces. */
  announced(host: string): void {
    this.#announced = host || this.podIp
  }

  /** Records whether the current container is frozen. */
  paused(is: boolean): void {
    this.#pausedContainer = is ? this.containerId : undefined
  }
}

/** Returns the Kubernetes node that a pod runs on. */
export const machineOf = ({ name, kubernetesNode }: KindNode): string => {
  if (kubernetesNode) return kubernetesNode
  throw new HarnessError('NODE_STATE', `${name} is not scheduled on a node.`)
}
