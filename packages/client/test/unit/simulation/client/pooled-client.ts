import { EventEmitter } from 'node:events'
import type { Clock } from '../../../../src/base/clock.js'
import { closeClient } from '../../../../src/connection/goodbye.js'
import type { PooledRedis } from '../../../../src/pool/connection.js'
import { type Handback, isFit, judgeReturn, type Pooled } from '../../../../src/pool/handover.js'
import type { Client } from './client.js'
import { Commands } from './commands.js'
import { OwnConnector } from './own-connector.js'
import type { Write } from './write.js'

/** Another client of the same process, for its pool: stands in the place of `PooledRedis`, and leaves it to the same helper. */
export class PooledClient extends EventEmitter {
  readonly connector: OwnConnector
  readonly #clock: Clock
  readonly #commands: Commands
  readonly #pooled: Pooled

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
    const { watcher, settings: connecting } = connector.access
    this.connector = new OwnConnector(watcher, connecting, {
      gateMayHaveMoved: ignore,
      leftTheRightOne: ignore,
    })
    this.#commands.start(this.connector, settings, clock)
    this.#pooled = { redis: this.#commands.adapter, session: this.#commands.session, connector: this.connector }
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
    return isFit(this.#pooled)
  }

  write(write: Write): void {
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
    return closeClient(this as unknown as Parameters<typeof closeClient>[0], this.#commands.adapter, 0, this.#clock)
  }

  verdict(abandoned: boolean): Handback {
    return judgeReturn(this.#pooled, abandoned)
  }

  ping(): Promise<void> {
    return this.#commands.ping()
  }

  wipe(): void {}

  /** Nobody but the pool listens here. */
  keepListeners(): void {}
}
