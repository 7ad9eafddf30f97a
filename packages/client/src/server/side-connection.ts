import type { Socket } from 'node:net'
import type { Address } from '../base/address.js'
import { type Limit, within } from '../base/within.js'
import { type Commands, exchange } from './exchange.js'

/** The arguments of AUTH. */
export interface Login {
  readonly username?: string | undefined
  readonly password?: string | undefined
}

export const authCommand = ({ username, password }: Login): string[] | undefined => {
  if (!password) return undefined
  return username ? ['AUTH', username, password] : ['AUTH', password]
}

/** How one server is reached. */
export interface Endpoint {
  readonly address: Address
  dial(signal: AbortSignal): Promise<Socket>
  /** It is called after dialling, because the credentials may have been rotated in the meantime. */
  login(): Login
}

/** A raw connection to one server. It is never reopened, and its commands are never retried. */
export class SideConnection {
  readonly address: Address
  readonly socket: Socket
  /** The command that authenticates this connection; `undefined` without a password. */
  readonly auth: readonly string[] | undefined
  #hasSent = false

  private constructor({ address, login }: Endpoint, socket: Socket) {
    this.address = address
    this.socket = socket
    this.auth = authCommand(login())
  }

  /**
   * Dials the server and runs `handshake`, both under one time limit or signal. If either fails, the socket is destroyed.
   * Otherwise it belongs to the caller.
   */
  static open<T>(
    endpoint: Endpoint,
    limit: Limit | AbortSignal,
    handshake: (connection: SideConnection, signal: AbortSignal) => T | Promise<T>,
  ): Promise<T> {
    const open = async (signal: AbortSignal): Promise<T> => {
      const socket = await endpoint.dial(signal)
      try {
        signal.throwIfAborted()
        return await handshake(new SideConnection(endpoint, socket), signal)
      } catch (error) {
        socket.destroy()
        throw error
      }
    }
    return 'clock' in limit ? within(limit, open) : open(limit)
  }

  /** Sends commands in one round trip. AUTH travels with the first of them, so that it costs no round trip of its own. */
  async send(commands: Commands, signal: AbortSignal): Promise<{ replies: unknown[]; authError?: Error }> {
    const auth = this.#hasSent ? undefined : this.auth
    this.#hasSent = true
    if (!auth) return { replies: await exchange(this.socket, commands, signal) }
    const [verdict, ...replies] = await exchange(this.socket, [auth, ...commands], signal)
    // A password that the server does not need is no failure, because ioredis only warns about it.
    const isRefused = verdict instanceof Error && !/without any password configured/.test(verdict.message)
    return isRefused ? { replies, authError: verdict } : { replies }
  }
}
