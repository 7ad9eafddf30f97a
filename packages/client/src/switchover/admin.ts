import type { Socket } from 'node:net'
import { type Address, formatAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { within } from '../base/within.js'
import { dialNode } from '../connection/connect-to.js'
import { dataError, refusedError } from '../connection/errors.js'
import type { ClientSettings } from '../connection/settings.js'
import { exchange } from '../server/exchange.js'
import { askRole } from '../server/role.js'

/** What is to be sent in one go. */
export type Commands = ReadonlyArray<readonly string[]>

/** No server that is in order takes this long for what is asked of it here. */
const REPLY_TIMEOUT_MS = 1000

/**
 * A short-lived connection to one data node for what is done to the node itself: it is not retried and not revived, so
 * that nothing is done twice or later than was meant. Commands of several callers go out one batch after the other.
 */
export class AdminConnection implements Disposable {
  readonly address: Address
  readonly #socket: Socket
  readonly #clock: Clock
  #turn: Promise<unknown> = Promise.resolve()

  private constructor(address: Address, socket: Socket, clock: Clock) {
    this.address = address
    this.#socket = socket
    this.#clock = clock
  }

  /** Connects and logs in. Rejects with the typed error that says why it could not. */
  static async open(address: Address, settings: ClientSettings): Promise<AdminConnection> {
    const { clock, connectTimeoutMs } = settings
    const ms = Math.min(connectTimeoutMs, REPLY_TIMEOUT_MS)
    const late = new Error(`connecting timed out after ${ms} ms`)
    let socket: Socket | undefined
    try {
      return await within({ clock, ms, late }, async (signal) => {
        socket = await dialNode(address, settings, signal)
        const answer = await askRole(socket, settings.secrets(), signal)
        if (answer.type === 'refused') throw refusedError(address, answer.reason)
        return new AdminConnection(address, socket, clock)
      })
    } catch (error) {
      socket?.destroy()
      throw dataError(address, error)
    }
  }

  get isClosed(): boolean {
    return this.#socket.destroyed
  }

  /** One round trip. Error replies are among the replies; a lost or silent connection rejects. */
  tell(commands: Commands): Promise<unknown[]> {
    const mine = this.#turn.then(() => this.#exchange(commands))
    this.#turn = mine.catch(() => {})
    return mine
  }

  /** The same for one command whose refusal is a failure. */
  async ask(...command: string[]): Promise<unknown> {
    const [reply] = await this.tell([command])
    if (reply instanceof Error) throw reply
    return reply
  }

  [Symbol.dispose](): void {
    this.#socket.destroy()
  }

  async #exchange(commands: Commands): Promise<unknown[]> {
    // Lost while nobody listened: nothing more would ever be heard of it.
    if (this.#socket.destroyed) throw new Error(`the connection to ${formatAddress(this.address)} is closed`)
    const late = new Error(`${formatAddress(this.address)} did not reply within ${REPLY_TIMEOUT_MS} ms`)
    return within({ clock: this.#clock, ms: REPLY_TIMEOUT_MS, late }, (signal) =>
      exchange(this.#socket, commands, signal),
    )
  }
}
