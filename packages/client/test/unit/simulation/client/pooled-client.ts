import { EventEmitter } from 'node:events'
import type { Clock } from '../../../../src/base/clock.js'
import { closeClient } from '../../../../src/connection/goodbye.js'
import { Delivery } from '../../../../src/delivery/delivery.js'
import type { PooledRedis } from '../../../../src/pool/connection.js'
import { Handover } from '../../../../src/pool/handover.js'
import type { Handback, Undoing } from '../../../../src/pool/session.js'
import type { Client } from './client.js'
import { Commands } from './commands.js'
import { OwnConnector } from './own-connector.js'
import type { Write } from './write.js'

/** Another client of the same process, for its pool: stands in the place of `PooledRedis`, and leaves it to the same helper. */
export class PooledClient extends EventEmitter {
  readonly connector: OwnConnector
  readonly #clock: Clock
  readonly #commands: Commands
  readonly #handover: Handover

  constructor({ process, settings, connector }: Client) {
    super()
    const { clock } = process
    this.#clock = clock
    const ignore = () => {}
    this.#commands = new Commands(process, {
      issued: ignore,
      refused: ignore,
      entered: (status) => this.emit(status),
    })
    const redis = this.#commands.internals
    const { watcher, settings: connecting } = connector.access
    this.connector = new OwnConnector(watcher, connecting, {
      gateMayHaveMoved: ignore,
      leftTheRightOne: ignore,
    })
    const delivery = new Delivery({
      redis,
      connector: this.connector,
      failover: settings.failover,
      resend: settings.resend,
      clock,
      send: (command) => this.#commands.send(command),
      fail: (error, { command }) => command.reject(error),
      waitedMs: () => 0,
      behindMs: () => 0,
      tellRejected: ignore,
    })
    this.#commands.start(this.connector, delivery)
    this.#handover = new Handover(redis, clock)
  }

  /** This, in the place of a client of the pool. */
  get pooled(): PooledRedis {
    return this as unknown as PooledRedis
  }

  get status(): string {
    return this.#commands.status
  }

  get stream(): Commands['stream'] {
    return this.#commands.stream
  }

  get isFit(): boolean {
    return this.#handover.isFit
  }

  write(write: Write): void {
    this.#handover.sending(write, false)
    this.#commands.sendCommand(write)
  }

  connect(): Promise<void> {
    return this.#commands.connect()
  }

  disconnect(): void {
    this.#commands.disconnect()
  }

  cut(): void {
    this.disconnect()
    this.stream?.destroy()
  }

  close(): Promise<void> {
    return closeClient(this as unknown as Parameters<typeof closeClient>[0], 0, this.#clock)
  }

  verdict(abandoned: boolean): Handback {
    return this.#handover.verdict(abandoned)
  }

  undo(commands: readonly Undoing[]): Promise<boolean> {
    const ping = () => this.#commands.ping()
    return this.#handover.undo(commands, { ping, discard: ping, unwatch: ping })
  }

  wipe(): void {
    this.#handover.wipe()
  }

  /** Nobody but the pool listens here. */
  keepListeners(): void {}
}
