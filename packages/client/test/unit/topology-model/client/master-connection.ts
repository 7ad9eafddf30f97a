import { EventEmitter } from 'node:events'
import type { Clock } from '../../../../src/base/clock.js'
import type { TopologyConnector } from '../../../../src/connection/connector.js'
import { isFit, type Pooled } from '../../../../src/pool/handover.js'

/** Keeps the client's own connector connected, in the place of ioredis and the delivery of commands. It sends nothing. */
export class MasterConnection extends EventEmitter {
  status: 'connecting' | 'ready' = 'connecting'
  readonly connector: TopologyConnector
  readonly #clock: Clock
  #failures = 0

  constructor(connector: TopologyConnector, clock: Clock) {
    super()
    this.connector = connector
    this.#clock = clock
    connector.owner = {
      // Like the real client, it leaves a replaced master only when it has had the time to drain the connection.
      reconsider: () => clock.after(100, () => connector.leadsTo === 'wrong' && connector.drop()),
      takenBack: () => {},
      mustAwaitReply: () => false,
    }
  }

  get isFit(): boolean {
    return isFit({ redis: this, connector: this.connector } as unknown as Pooled)
  }

  async connect(): Promise<void> {
    const socket = await this.connector.connect()
    if (socket.destroyed) return this.#reconnect()
    socket.once('close', () => this.#reconnect())
    this.#failures = 0
    this.status = 'ready'
    this.emit('ready')
  }

  #reconnect(): void {
    this.status = 'connecting'
    this.#clock.after(Math.min(++this.#failures * 50, 2000), () => void this.connect())
  }
}
