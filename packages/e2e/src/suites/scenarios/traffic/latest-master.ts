import type { Cluster, ClusterNode } from '../../../clusters/cluster.js'
import type { NodeSample } from '../../../clusters/sample.js'

/** Who has become master last, by what the servers say of themselves: sentinels announce it up to a second later. */
export class LatestMaster {
  readonly #masters = new Set<string>()
  #latest: string | undefined

  get name(): string | undefined {
    return this.#latest
  }

  /** The server itself; until any has said that it is master, the one that the sentinels name. */
  among({ nodes, master }: Cluster): ClusterNode {
    return nodes.find(({ name }) => name === this.#latest) ?? master
  }

  see({ node, role }: NodeSample): void {
    if (role === 'slave') this.#masters.delete(node)
    else if (!this.#masters.has(node)) {
      this.#masters.add(node)
      this.#latest = node
    }
  }
}
