import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import type { Address } from '../clusters/local/config.js'

/** What becomes of everything that a sentinel says. */
export type Distortion = (said: string) => string

/**
 * One sentinel as the client under test sees it: a relay that can change what it says, and say more. The other
 * sentinels, and the cluster, hear the truth.
 */
export class LyingSentinel {
  readonly #server: Server
  readonly #clients = new Set<Socket>()
  #distort: Distortion | undefined

  private constructor(server: Server) {
    this.#server = server
  }

  static async open(sentinel: Address): Promise<LyingSentinel> {
    const server = createServer()
    const liar = new LyingSentinel(server)
    server.on('connection', (client) => liar.#relay(client, connect(sentinel.port, sentinel.host)))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    return liar
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** From now on it says this instead of the truth. */
  lie(distort: Distortion | undefined): void {
    this.#distort = distort
  }

  /** Publishes something that no sentinel has published, to whoever is connected. */
  publish(channel: string, payload: string, times: number): void {
    const bulks = ['message', channel, payload].map((text) => `$${Buffer.byteLength(text)}\r\n${text}\r\n`)
    const messages = `>3\r\n${bulks.join('')}`.repeat(times)
    for (const client of this.#clients) client.write(messages)
  }

  close(): void {
    this.#server.close()
    for (const client of this.#clients) client.destroy()
  }

  #relay(client: Socket, sentinel: Socket): void {
    this.#clients.add(client)
    client.on('data', (chunk) => sentinel.write(chunk))
    // Whole replies but for the longest: a sentinel writes each at once.
    sentinel.on('data', (chunk) =>
      client.write(this.#distort ? this.#distort(chunk.toString('latin1')) : chunk, 'latin1'),
    )
    for (const [one, other] of [
      [client, sentinel],
      [sentinel, client],
    ] as const) {
      one.on('error', () => {})
      one.on('close', () => {
        this.#clients.delete(client)
        other.destroy()
      })
    }
  }
}
