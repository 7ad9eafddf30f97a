import { type Address, formatAddress } from '../base/address.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import { nodeEndpoint } from '../connection/connect-to.js'
import { dataError, refusedError } from '../connection/errors.js'
import type { Commands } from '../server/exchange.js'
import { hostNames } from '../server/host-names.js'
import { askRole } from '../server/role.js'
import { SideConnection } from '../server/side-connection.js'

/** A healthy server answers these commands much faster. */
const REPLY_TIMEOUT_MS = 1000

/**
 * A short-lived connection for administering one data node. It neither retries nor reconnects, so that no command runs
 * twice or late. Batches from several callers are sent one after the other.
 */
export class AdminConnection implements Disposable {
  readonly address: Address
  readonly #connection: SideConnection
  readonly #access: Access
  #turn: Promise<unknown> = Promise.resolve()

  private constructor(connection: SideConnection, access: Access) {
    this.address = connection.address
    this.#connection = connection
    this.#access = access
  }

  /** Connects and authenticates, or rejects with a typed error. */
  static async open(address: Address, access: Access): Promise<AdminConnection> {
    const { settings, watch } = access
    const { clock, connectTimeoutMs } = settings
    const ms = Math.min(connectTimeoutMs, watch.withLatency(REPLY_TIMEOUT_MS))
    const late = new Error(`connecting timed out after ${ms} ms`)
    try {
      // A slow resolver says nothing about the server.
      const lookup = { clock, ms: connectTimeoutMs, late: new Error('the look-up of its name timed out') }
      await within(lookup, (signal) => unlessAborted(hostNames.known(address.host, settings.family), signal))
      return await SideConnection.open(
        nodeEndpoint(address, settings),
        { clock, ms, late },
        async (connection, signal) => {
          const answer = await askRole(connection, signal)
          if (answer.type === 'refused') throw refusedError(address, answer.reason, settings.advice)
          return new AdminConnection(connection, access)
        },
      )
    } catch (error) {
      throw dataError(address, error, undefined, settings.advice)
    }
  }

  get isClosed(): boolean {
    return this.#connection.socket.destroyed
  }

  /** One round trip. Error replies are among the replies; a lost or silent connection rejects. */
  tell(commands: Commands): Promise<unknown[]> {
    const mine = this.#turn.then(() => this.#exchange(commands))
    this.#turn = mine.catch(() => {})
    return mine
  }

  /** Sends one command, and rejects on an error reply. */
  async ask(...command: string[]): Promise<unknown> {
    const [reply] = await this.tell([command])
    if (reply instanceof Error) throw reply
    return reply
  }

  [Symbol.dispose](): void {
    this.#connection.socket.destroy()
  }

  async #exchange(commands: Commands): Promise<unknown[]> {
    if (this.isClosed) throw new Error(`the connection to ${formatAddress(this.address)} is closed`)
    const ms = this.#access.watch.withLatency(REPLY_TIMEOUT_MS)
    const late = new Error(`${formatAddress(this.address)} did not reply within ${ms} ms`)
    const limit = { clock: this.#access.settings.clock, ms, late }
    const { replies } = await within(limit, (signal) => this.#connection.send(commands, signal))
    return replies
  }
}
