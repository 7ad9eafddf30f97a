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
 * A connection for administering one data node. It connects on demand, and again after it was closed, as the sentinels and
 * the hook do in a failover. Batches from several callers are sent one after the other.
 */
export class AdminConnection {
  readonly address: Address
  /** It is off while the connection holds a lock, which a new one would not have. */
  mayConnect = true
  readonly #access: Access
  #connection: SideConnection | undefined
  #turn: Promise<unknown> = Promise.resolve()

  constructor(address: Address, access: Access) {
    this.address = address
    this.#access = access
  }

  /** One round trip. Error replies are among the replies; a lost or silent connection rejects. */
  tell(commands: Commands): Promise<unknown[]> {
    const mine = this.#turn.then(() => this.#exchange(commands))
    this.#turn = mine.catch(() => {})
    return mine
  }

  /** The same with a second attempt, for commands that may run twice. */
  insist(commands: Commands): Promise<unknown[]> {
    return this.tell(commands).catch(() => this.tell(commands))
  }

  close(): void {
    this.mayConnect = false
    void this.#turn.then(() => this.#connection?.socket.destroy())
  }

  async #exchange(commands: Commands): Promise<unknown[]> {
    const connection = this.#connection?.socket.destroyed === false ? this.#connection : await this.#connect()
    this.#connection = connection
    const ms = this.#access.watch.withLatency(REPLY_TIMEOUT_MS)
    const late = new Error(`${formatAddress(this.address)} did not reply within ${ms} ms`)
    const limit = { clock: this.#access.settings.clock, ms, late }
    return (await within(limit, (signal) => connection.send(commands, signal))).replies
  }

  /** Connects and authenticates, or rejects with a typed error. */
  async #connect(): Promise<SideConnection> {
    const { address } = this
    if (!this.mayConnect) throw new Error(`the connection to ${formatAddress(address)} is closed`)
    const { settings, watch } = this.#access
    const { clock, connectTimeoutMs } = settings
    const ms = Math.min(connectTimeoutMs, watch.withLatency(REPLY_TIMEOUT_MS))
    const limit = { clock, ms, late: new Error(`connecting timed out after ${ms} ms`) }
    try {
      // A slow resolver says nothing about the server.
      const lookup = { clock, ms: connectTimeoutMs, late: new Error('the look-up of its name timed out') }
      await within(lookup, (signal) => unlessAborted(hostNames.known(address.host, settings.family), signal))
      return await SideConnection.open(nodeEndpoint(address, settings), limit, async (connection, signal) => {
        const answer = await askRole(connection, signal)
        if (answer.type === 'refused') throw refusedError(address, answer.reason, settings.advice)
        return connection
      })
    } catch (error) {
      throw dataError(address, error, undefined, settings.advice)
    }
  }
}

/** Returns a switchover's one connection to a node, which is therefore open before any client has to wait. */
export type NodeAt = (address: Address) => AdminConnection
