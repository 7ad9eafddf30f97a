import { TopologyConnector } from '../../../../src/connection/connector.js'
import type { ClientSettings } from '../../../../src/connection/settings.js'
import type { Watcher } from '../../../../src/topology/watcher.js'

export interface ConnectorOutside {
  gateMayHaveMoved(): void
  /** A connection to the node that is believed to be master was given up, though it has refused nothing. */
  leftTheRightOne(): void
}

/** The client's own connector, overheard. */
export class OwnConnector extends TopologyConnector {
  readonly #outside: ConnectorOutside
  #isRefused = false

  constructor(watcher: Watcher, settings: ClientSettings, outside: ConnectorOutside) {
    super(watcher, settings)
    this.#outside = outside
  }

  override topologyChanged(): void {
    super.topologyChanged()
    this.#outside.gateMayHaveMoved()
  }

  override connect(): ReturnType<TopologyConnector['connect']> {
    this.#isRefused = false
    return super.connect()
  }

  override drop(): void {
    if (this.leadsTo === 'right' && !this.#isRefused) this.#outside.leftTheRightOne()
    super.drop()
  }

  /** The node has said that it is no master: it is going to be left, whatever the sentinels say. */
  refused(): void {
    this.#isRefused = true
  }
}
