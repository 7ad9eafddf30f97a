import { connect, createServer, type Server, type Socket } from 'node:net'
import { Transform } from 'node:stream'
import type { LocalCluster } from '../../../e2e/src/index.js'
import { next } from './support.js'

interface Place {
  readonly host: string
  readonly port: number
}

const throttle = (bytesPerMs: number): Transform =>
  new Transform({ transform: (chunk, _, done) => setTimeout(done, chunk.length / bytesPerMs, null, chunk) })

/**
 * A TCP port that stands for other ones: the NAT in front of a server, or a Service in front of several. `passed` counts
 * what it has let through. Replies can be swallowed: what was sent is executed then, and certainly not answered.
 */
export class Relay implements AsyncDisposable {
  passed = 0
  /** What was sent through it. */
  sent = ''
  /** New connections get their replies this much later, and send no faster than this. */
  latencyMs = 0
  bytesPerMs = Number.POSITIVE_INFINITY
  readonly #server: Server
  readonly #sockets = new Set<Socket>()
  #isDeaf = false
  #deafensAt: RegExp | undefined
  #lastReply: RegExp | undefined
  readonly #links = new Map<Socket, Socket>()

  private constructor(targets: readonly Place[]) {
    this.#server = createServer((from) => {
      const target = targets[this.passed++ % targets.length] as Place
      const to = connect(target)
      from.on('data', (data) => {
        this.sent += data
        this.#isDeaf ||= this.#deafensAt?.test(String(data)) ?? false
      })
      const { latencyMs, bytesPerMs } = this
      if (Number.isFinite(bytesPerMs)) from.pipe(throttle(bytesPerMs)).pipe(to)
      else from.pipe(to)
      this.#links.set(from, to)
      to.on('data', (data) => {
        if (this.#isDeaf) return
        const last = this.#lastReply?.exec(data.toString('latin1'))
        const passed = last ? data.subarray(0, last.index + last[0].length) : data
        if (last) this.deafen()
        if (latencyMs > 0) setTimeout(() => from.write(passed), latencyMs)
        else from.write(passed)
      })
      for (const [socket, other] of [
        [from, to],
        [to, from],
      ] as const) {
        this.#sockets.add(socket)
        socket.on('error', () => {})
        socket.on('close', () => {
          this.#sockets.delete(socket)
          if (this.#links.delete(from)) other.destroy()
        })
      }
    })
  }

  /** Each connection goes to the next target in turn. A list may be changed later. */
  static async to(...targets: [readonly Place[]] | Place[]): Promise<Relay> {
    const [first] = targets
    const relay = new Relay(Array.isArray(first) ? first : (targets as Place[]))
    relay.#server.listen(0, '127.0.0.1')
    await next(relay.#server, 'listening')
    return relay
  }

  get place(): Place {
    const { port } = this.#server.address() as { port: number }
    return { host: '127.0.0.1', port }
  }

  /** Swallows every reply from now on, on the connections that there are and on new ones. */
  deafen(): void {
    this.#isDeaf = true
  }

  /** The same from the first request on that matches. */
  deafenAt(request: RegExp): void {
    this.#deafensAt = request
  }

  /** Passes replies on up to the end of the first match, and swallows the rest. */
  deafenAfter(reply: RegExp): void {
    this.#lastReply = reply
  }

  hear(): void {
    this.#isDeaf = false
    this.#lastReply = undefined
  }

  /**
   * Keeps back what the open connections send from now on. `abandon` closes them towards the client only, and `release`
   * then passes it all on and resolves when the server has handled it. `passUntil` passes on only what precedes the last
   * occurrence of a text.
   */
  delay(): { readonly held: () => string; passUntil(text: string): void; abandon(): void; release(): Promise<void> } {
    const links = [...this.#links].map(([from, to]) => {
      const chunks: Buffer[] = []
      from
        .unpipe(to)
        .on('data', (chunk: Buffer) => chunks.push(chunk))
        .resume()
      this.#links.delete(from)
      return { from, to, chunks }
    })
    return {
      held: () => links.map(({ chunks }) => chunks.join('')).join(''),
      passUntil: (text) => {
        for (const { to, chunks } of links) {
          const held = Buffer.concat(chunks.splice(0))
          const end = Math.max(0, held.lastIndexOf(text))
          to.write(held.subarray(0, end))
          chunks.push(held.subarray(end))
        }
      },
      abandon: () => {
        for (const { from } of links) from.destroy()
      },
      release: async () => {
        await Promise.all(
          links.filter(({ to }) => !to.destroyed).map(({ to, chunks }) => next(to.end(Buffer.concat(chunks)), 'close')),
        )
      },
    }
  }

  cut(): void {
    for (const socket of this.#sockets) socket.destroy()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.cut()
    await new Promise((resolve) => this.#server.close(resolve))
  }
}

/** A relay in front of each data node, and the natMap that leads clients to them. */
export class Relays implements AsyncDisposable {
  readonly natMap: Record<string, Place> = {}
  readonly #relays = new Map<number, Relay>()

  static async before(cluster: LocalCluster): Promise<Relays> {
    const relays = new Relays()
    for (const { host, port } of cluster.nodes) {
      const relay = await Relay.to({ host, port })
      relays.#relays.set(port, relay)
      relays.natMap[`${host}:${port}`] = relay.place
    }
    return relays
  }

  of({ port }: { readonly port: number }): Relay {
    return this.#relays.get(port) as Relay
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const relay of this.#relays.values()) await relay[Symbol.asyncDispose]()
  }
}
