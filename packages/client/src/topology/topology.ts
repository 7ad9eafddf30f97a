import { EventEmitter } from 'eventemitter3'
import type { Address } from '../base/address.js'
import type { UnheardSentinel } from '../sentinels/members.js'
import type { TopologyEvents } from './events.js'
import { NOTHING_KNOWN, type TopologyReplica, type TopologySentinel, type TopologySnapshot } from './snapshot.js'

/**
 * The master, replicas and sentinels of one master name, shared by its clients in this process. It is updated while at
 * least one client is connected or connecting. A client without sentinels has an empty topology.
 *
 * @example
 * ```ts
 * redis.topology.on('switched', ({ from, to, tookMs }) => log(`${from.host} -> ${to.host} in ${tookMs} ms`))
 * ```
 */
export class Topology extends EventEmitter<TopologyEvents> {
  /** The master name, as configured in Sentinel. Empty for a client without sentinels. */
  readonly masterName: string
  readonly #snapshot: () => TopologySnapshot

  /** @internal */
  constructor(masterName = '', snapshot: () => TopologySnapshot = () => NOTHING_KNOWN) {
    super()
    this.masterName = masterName
    this.#snapshot = snapshot
  }

  /** The current master, or `undefined` until one is discovered. */
  get master(): Address | undefined {
    return this.#snapshot().master
  }

  /** The master's config-epoch, which increases with every failover. -1 until a master is discovered. */
  get epoch(): number {
    return this.#snapshot().epoch
  }

  /** The replicas, as last reported by the sentinels. */
  get replicas(): readonly TopologyReplica[] {
    return this.#snapshot().replicas
  }

  /** The configured and discovered sentinels, without duplicates. */
  get sentinels(): readonly TopologySentinel[] {
    return this.#snapshot().sentinels
  }

  /**
   * The sentinels whose events this process does not receive, each with the reason. Normally empty. The client notices
   * a failover led by such a sentinel a few milliseconds late, and writes in that window can be lost.
   */
  get unheard(): readonly UnheardSentinel[] {
    return this.#snapshot().unheard
  }

  /** Whether a majority of the sentinels is reachable. */
  get quorum(): TopologySnapshot['quorum'] {
    return this.#snapshot().quorum
  }
}
