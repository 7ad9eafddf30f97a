import type { V1Service } from '@kubernetes/client-node'
import { until } from '../../base/wait.js'
import type { NodeKind } from '../cluster.js'
import type { Workload } from './faults/workloads.js'
import type { ServerAddress } from './in-pod/protocol.js'
import type { Layout } from './layout.js'
import type { KindNamespace } from './namespace.js'
import { KindNode } from './node.js'
import type { PodWatch } from './pod-watch.js'
import type { Probe } from './probe.js'

/** How the harness logs in to the servers of a kind. */
export interface Credentials {
  readonly password?: string
  readonly tls?: ServerAddress['tls']
}

/** The servers of a cluster: as many as its StatefulSets are to have pods. */
export class Servers {
  readonly #namespace: KindNamespace
  readonly #pods: PodWatch
  readonly #layouts: Readonly<Record<Workload, Layout>>
  /** By StatefulSet: servers of both kinds may share their pods. */
  readonly #counts = new Map<string, number>()
  readonly #nodes = new Map<string, KindNode>()
  readonly #services = new Map<string, string>()
  readonly #credentials: Readonly<Record<NodeKind, Credentials>>

  constructor(spec: {
    readonly namespace: KindNamespace
    readonly pods: PodWatch
    readonly layouts: Readonly<Record<Workload, Layout>>
    readonly services: readonly V1Service[]
    readonly credentials: Readonly<Record<NodeKind, Credentials>>
  }) {
    this.#namespace = spec.namespace
    this.#pods = spec.pods
    this.#credentials = spec.credentials
    this.#layouts = spec.layouts
    for (const { set, count } of Object.values(spec.layouts)) this.#counts.set(set, count)
    for (const { metadata, spec: service } of spec.services) {
      const ip = service?.clusterIP
      if (ip && ip !== 'None') this.#services.set(metadata?.name ?? '', ip)
    }
  }

  /** The servers of a kind, in the order of their pods. */
  of(kind: NodeKind): readonly KindNode[] {
    const count = this.#counts.get(this.#layouts[kind].set)
    return Array.from({ length: count ?? 0 }, (_, index) => this.#node(kind, index))
  }

  /** The name of the StatefulSet. */
  setOf(kind: Workload): string {
    return this.#layouts[kind].set
  }

  resize(kind: Workload, count: number): void {
    this.#counts.set(this.setOf(kind), count)
  }

  /** Where the servers are at the moment; who has no address is not among them. */
  addresses(): readonly ServerAddress[] {
    return [...this.of('redis'), ...this.of('sentinel')].flatMap(({ name, kind, podIp, port }) =>
      podIp === undefined ? [] : [{ name, host: podIp, port, listen: kind === 'sentinel', ...this.#credentials[kind] }],
    )
  }

  /** Asks the data nodes what they go by. The manifests say whether that is an address or a name. */
  async learnAnnounced(probe: Probe, timeoutMs: number, signal?: AbortSignal): Promise<void> {
    const learn = async (node: KindNode) => {
      const [, host] = (await probe.command(node, 'CONFIG', 'GET', 'replica-announce-ip')) as [string, string]
      node.announced(host)
      return true
    }
    await Promise.all(
      this.of('redis').map((node) =>
        until(() => learn(node), {
          timeoutMs,
          everyMs: 100,
          what: `${node.name} to respond`,
          explain: () => node.log(),
          signal,
        }),
      ),
    )
  }

  #node(kind: NodeKind, index: number): KindNode {
    const { set, domain, container } = this.#layouts[kind]
    const pod = `${set}-${index}`
    // Where a pod has both kinds, its name is that of the data node.
    const name = kind === 'sentinel' && set === this.setOf('redis') ? `sentinel-${index}` : pod
    const known = this.#nodes.get(name)
    if (known) return known
    // By its full name: that of a pod that is gone is refused at once, and looked for nowhere else.
    const address = this.#services.get(pod) ?? (domain && `${pod}.${domain}.${this.#namespace.name}.svc.cluster.local`)
    const node = new KindNode({ name, kind, podName: pod, container, address }, this.#namespace, this.#pods)
    this.#nodes.set(name, node)
    return node
  }
}
