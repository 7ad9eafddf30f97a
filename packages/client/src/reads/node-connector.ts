import type { Socket } from 'node:net'
import { AbstractConnector } from 'ioredis'
import type { Address } from '../base/address.js'
import type { Access } from '../connection/access.js'
import { connectTo } from '../connection/connect-to.js'
import { JoinedWrites } from '../connection/joined-writes.js'

/** Connects once, to one node, which has to say that it is what it was taken for. */
export class NodeConnector extends AbstractConnector {
  readonly #target: Address
  readonly #access: Access
  readonly #cancel = new AbortController()

  constructor(target: Address, access: Access) {
    super(access.settings.disconnectTimeoutMs)
    this.#target = target
    this.#access = access
  }

  override async connect(): Promise<Socket> {
    this.connecting = true
    const socket = await connectTo(this.#target, this.#access, this.#cancel)
    new JoinedWrites(socket, this.#access.settings.joining)
    this.stream = socket
    return socket
  }

  override disconnect(): void {
    this.#cancel.abort(new Error('the connection is no longer needed'))
    super.disconnect()
  }
}
