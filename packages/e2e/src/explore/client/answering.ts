import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'

/** A sentinel has described the master within this many bytes of a connection. */
const GREETING_BYTES = 100_000

/**
 * Who has answered a command. A reply is handed to its caller in the turn in which it was read, so the socket that was
 * read last is the one it came by, whichever connection the client prefers by then. A sentinel's message can release a
 * withheld reply, which then counts for the data node that was read last.
 */
export class Answering {
  #last = ''
  readonly #watch = (message: unknown): void => {
    const { socket } = message as { socket: Socket }
    // Not a listener for `data`: that would make the socket flow before its owner listens.
    const emit = socket.emit.bind(socket) as (event: string | symbol, ...args: unknown[]) => boolean
    let isSentinel = false
    socket.emit = (event: string | symbol, ...args: unknown[]): boolean => {
      if (event === 'data' && socket.bytesRead < GREETING_BYTES)
        isSentinel ||= (args[0] as Buffer).includes('num-other-sentinels')
      if (event === 'data' && !isSentinel) this.#last = `${socket.remoteAddress}:${socket.remotePort}`
      return emit(event, ...args)
    }
  }

  constructor() {
    subscribe('net.client.socket', this.#watch)
  }

  /** `host:port` of the server whose answer is being handled in this turn. */
  get server(): string {
    return this.#last
  }

  close(): void {
    unsubscribe('net.client.socket', this.#watch)
  }
}
