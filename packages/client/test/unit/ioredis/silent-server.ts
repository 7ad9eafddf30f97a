import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { replyReader } from '../../../src/server/exchange.js'

/** Says OK to everything, or nothing at all, and notes down what it is sent. */
export class SilentServer implements AsyncDisposable {
  readonly received: string[] = []
  isSilent = false
  readonly #sockets = new Set<Socket>()
  readonly #server = createServer((socket) => this.#accept(socket))

  static async open(): Promise<SilentServer> {
    const server = new SilentServer()
    server.#server.listen(0, '127.0.0.1')
    await once(server.#server, 'listening')
    return server
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  /** Ends all connections. */
  hangUp(): void {
    for (const socket of this.#sockets) socket.destroy()
    this.#sockets.clear()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.hangUp()
    this.#server.close()
  }

  #accept(socket: Socket): void {
    this.#sockets.add(socket)
    socket.on('error', () => {})
    const answer = (received: unknown): void => {
      const command = received as readonly string[]
      this.received.push(command.join(' '))
      if (this.isSilent) return
      const [name, channel = ''] = command
      const subscribed = `*3\r\n$9\r\nsubscribe\r\n$${channel.length}\r\n${channel}\r\n:1\r\n`
      socket.write(name === 'subscribe' ? subscribed : '+OK\r\n')
    }
    socket.on(
      'data',
      replyReader(answer, (error) => socket.destroy(error)),
    )
  }
}
