import { Socket } from 'node:net'
import { afterReading } from '../base/clock.js'
import { unlessAborted } from '../base/unless-aborted.js'
import type { Limit } from '../base/within.js'
import type { Call } from '../commands/spec.js'
import { decodingListener } from '../ioredis/decoder.js'
import { BinaryEncoding } from '../ioredis/encoder.js'
import { isMessage, type Message } from '../ioredis/input.js'
import { isDenied } from '../server/exchange.js'
import { type Endpoint, SideConnection } from '../server/side-connection.js'
import { HANDOVER_CHANNEL } from './channels.js'

/** A subscribed connection to a replaced master, which ioredis does not own. */
export class OldConnection {
  readonly socket: Socket
  /** Resolves with the reason when the connection has ended. */
  readonly ended: Promise<'disconnected' | 'not-permitted'>
  /** Whether the node's publishers have been disconnected, so that it gets messages only through replication. */
  isDrained = false
  readonly #pending: Array<{ readonly confirm: () => void; readonly mayBeDenied: boolean }> = []
  readonly #early: Message[] = []
  #onMessage = (message: Message): void => void this.#early.push(message)
  #isDenied = false

  /** The caller passes what it decodes from the socket to {@link receive}. */
  constructor(socket: Socket) {
    this.socket = socket.on('error', () => {})
    this.ended = new Promise((resolve) =>
      socket.once('close', () => resolve(this.#isDenied ? 'not-permitted' : 'disconnected')),
    )
  }

  /** Opens a new connection with these subscriptions. */
  static open(endpoint: Endpoint, limit: Limit, subscriptions: readonly Call[]): Promise<OldConnection> {
    return SideConnection.open(endpoint, limit, async ({ socket, auth }, signal) => {
      const connection = new OldConnection(socket)
      const { receive } = connection
      const decoder = { wantsText: () => false, onReply: receive, onPush: receive }
      socket
        .on(
          'data',
          decodingListener(decoder, () => socket.destroy()),
        )
        .resume()
      const login = auth ? [{ name: 'auth', args: auth.slice(1) }] : []
      const failure = await unlessAborted(
        Promise.race([connection.send([...login, ...subscriptions]), connection.ended]),
        signal,
      )
      if (failure) throw new Error(`cannot subscribe on the old master: ${failure}`)
      return connection
    })
  }

  /** Passes every message to `listener`, beginning with those that have arrived so far. */
  listen(listener: (message: Message) => void): void {
    this.#onMessage = listener
    for (const message of this.#early.splice(0)) listener(message)
  }

  /**
   * Resolves once the server has executed the commands, and every earlier message has arrived. Replies to the previous owner
   * of the socket may still be on their way, so only the confirmation of the handover channel counts.
   */
  send(commands: readonly Call[], { mayBeDenied = false }: { mayBeDenied?: boolean } = {}): Promise<void> {
    // The previous owner may have replaced the socket's own method.
    for (const command of [...commands, { name: 'subscribe', args: [HANDOVER_CHANNEL] }])
      if (this.socket.writable) Socket.prototype.write.call(this.socket, new BinaryEncoding(command).bytes)
    return new Promise((confirm) => this.#pending.push({ confirm, mayBeDenied }))
  }

  /** Resolves with `true` once the messages that the node has sent so far have arrived or are lost, and with `false` if it falls silent. */
  flush({ clock, ms }: Limit): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>()
    let cancel: () => void
    const expectBytes = (): void => {
      const { bytesRead } = this.socket
      cancel = afterReading(clock, ms, () => (this.socket.bytesRead === bytesRead ? resolve(false) : expectBytes()))
    }
    expectBytes()
    void Promise.race([this.send([]), this.ended]).then(() => {
      cancel()
      resolve(true)
    })
    return promise
  }

  readonly receive = (data: unknown): void => {
    if (this.socket.destroyed) return
    const isOnHandoverChannel = Array.isArray(data) && String(data[1]) === HANDOVER_CHANNEL
    if (isMessage(data)) {
      this.isDrained ||= isOnHandoverChannel
      this.#onMessage(data)
    } else if (isOnHandoverChannel) this.#pending.shift()?.confirm()
    else if (data instanceof Error && isDenied(data) && !this.#pending[0]?.mayBeDenied) {
      this.#isDenied = true
      this.socket.destroy()
    }
  }
}
