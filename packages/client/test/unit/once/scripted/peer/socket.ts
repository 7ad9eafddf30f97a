import { Duplex } from 'node:stream'
import { BATCH } from '../../../../../src/once/lua.js'
import type { VirtualTime } from '../../../simulation/world/virtual-time.js'
import { Violation } from '../violation.js'
import { encodeReply, parseCommands, type Reply, type Words } from './resp.js'
import { stepsOfBatch } from './scripts.js'
import { Session, type SessionParts } from './session.js'

export interface SocketParts extends Pick<SessionParts, 'id' | 'server' | 'random' | 'beforeCommand' | 'kill'> {
  readonly clock: VirtualTime
  readonly latencyMs: number
  /** Whether the connection breaks at what is being transmitted now. */
  breaks(): boolean
  note(event: string, data?: unknown): void
}

/** A connection to the scripted server. It checks what the client writes, and splits, delays and cuts both directions. */
export class ScriptedSocket extends Duplex {
  readonly session: Session
  bytesRead = 0
  readonly #parts: SocketParts
  /** When the last transmission in each direction arrives. */
  readonly #arrivals = { server: 0, client: 0 }
  #written = ''
  #replies = ''
  #hasQuit = false
  #isCut = false

  constructor(parts: SocketParts) {
    super({ allowHalfOpen: false })
    this.#parts = parts
    this.session = new Session({
      ...parts,
      reply: (reply) => this.#reply(reply),
      closed: () => parts.clock.after(0, () => this.#transmit('client', () => this.push(null))),
    })
  }

  setNoDelay(): void {}

  setKeepAlive(): void {}

  override _read(): void {}

  override _write(chunk: Buffer, _: unknown, done: () => void): void {
    // The client may write a command in pieces, but must complete it before time passes.
    if (this.#written === '') this.#parts.clock.after(0, () => this.#sendCommands())
    this.#written += chunk.toString('latin1')
    done()
  }

  override _final(done: () => void): void {
    this.#closeSession()
    done()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#closeSession()
    done(error)
  }

  #closeSession(): void {
    this.#parts.clock.after(0, () => this.#transmit('server', () => this.session.close()))
  }

  #sendCommands(): void {
    const { random, breaks, note } = this.#parts
    const commands = parseCommands(this.#written)
    this.#written = ''
    for (const words of commands) this.#check(words)
    if (this.#isCut) return
    // A server ignores an incomplete command, so a cut at any byte is a cut between two commands.
    const sent = breaks() ? commands.slice(0, random.between(0, commands.length + 1)) : commands
    if (sent !== commands) this.#cut()
    // What a lost connection has sent can arrive after the next one has been opened.
    const lateMs = this.#isCut && random.chance(0.5) ? random.between(0, 100) : 0
    for (let at = 0; at < sent.length; ) {
      const packet = sent.slice(at, random.chance(0.7) ? undefined : at + random.between(1, sent.length))
      at += packet.length
      const arrive = (): void => {
        for (const words of packet) note('server gets', words)
        this.session.receive(packet)
      }
      this.#transmit('server', arrive, lateMs)
    }
  }

  #check(words: Words): void {
    const [name, script] = words
    if (this.#hasQuit) throw new Violation('nothing follows QUIT', `the client has written ${name}`)
    this.#hasQuit = name === 'quit'
    if (name !== 'script' && (script === BATCH.sha || script === BATCH.source)) stepsOfBatch(words.slice(3))
  }

  #reply(reply: Reply): void {
    this.#parts.note('server replies', reply)
    if (this.#replies === '') this.#parts.clock.after(0, () => this.#sendReplies())
    this.#replies += encodeReply(reply)
  }

  #sendReplies(): void {
    const { random, breaks } = this.#parts
    const all = Buffer.from(this.#replies, 'latin1')
    this.#replies = ''
    if (this.#isCut) return
    const sent = breaks() ? all.subarray(0, Math.floor(random.between(0, all.length + 1))) : all
    for (let at = 0; at < sent.length; ) {
      const chunk = sent.subarray(at, random.chance(0.6) ? undefined : at + Math.floor(random.between(1, sent.length)))
      at += chunk.length
      this.#transmit('client', () => {
        this.bytesRead += chunk.length
        this.push(chunk)
      })
    }
    if (sent !== all) this.#cut()
  }

  #cut(): void {
    this.#isCut = true
    this.#parts.note('is cut')
    this.#transmit('client', () => this.destroy(new Error('read ECONNRESET')))
  }

  #transmit(to: 'server' | 'client', arrive: () => void, lateMs = 0): void {
    const { clock, random, latencyMs } = this.#parts
    this.#arrivals[to] = Math.max(this.#arrivals[to], clock.now() + lateMs + latencyMs * random.between(1, 2))
    clock.at(this.#arrivals[to], () => (to === 'server' || !this.destroyed) && arrive())
  }
}
