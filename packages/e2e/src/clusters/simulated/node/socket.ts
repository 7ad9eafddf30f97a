import { AsyncResource } from 'node:async_hooks'
import { EventEmitter } from 'node:events'
import { Socket } from 'node:net'
import type { Address } from '../../local/config.js'
import type { ConnectionEnd, Packet } from '../network/connection.js'
import { HOST } from '../network/network.js'
import type { SimulatedProcess } from './process.js'
import { SimulatedTimer } from './timers.js'

type Done = (error?: Error | null) => void

/** libuv reads at most this much at a time. */
const READ_BYTES = 65_536

const systemError = (syscall: string, code: string): Error =>
  Object.assign(new Error(`${syscall} ${code}`), { syscall, code })

/** A closure inside the class would keep its socket alive. */
const ignore = (): void => {}

/** A TCP socket of a simulated process. The kernel's buffers have no limit, so a write never waits. */
export class SimulatedSocket extends Socket {
  override connecting: boolean
  override bytesRead = 0
  override remoteAddress: string
  override remotePort: number
  readonly #owner: SimulatedProcess
  readonly #end: ConnectionEnd
  readonly #context = new AsyncResource('SimulatedSocket')
  readonly #unread: Packet[] = []
  #hasEnded = false
  #idleTimer: SimulatedTimer | undefined
  #idleLimitMs = 0

  constructor(owner: SimulatedProcess, end: ConnectionEnd, remote?: Address) {
    super()
    this.#owner = owner
    this.#end = end
    this.connecting = remote !== undefined
    this.remoteAddress = remote?.host ?? HOST
    this.remotePort = remote?.port ?? 0
    end.receive = (packet) => {
      if (this.#unread.push(packet) === 1) owner.post(this.#poll, 'poll')
    }
    this.ref()
  }

  override ref(): this {
    if (!this.destroyed) this.#owner.resources.set(this, 'TCPSocketWrap')
    return this
  }

  override unref(): this {
    this.#owner.resources.delete(this)
    return this
  }

  override setTimeout(ms: number, listener?: () => void): this {
    this.#idleLimitMs = ms
    if (listener) this[ms === 0 ? 'off' : 'once']('timeout', listener)
    this.#restartIdleTimer()
    return this
  }

  override resetAndDestroy(): this {
    this.#end.close('reset')
    return this.destroy()
  }

  override _read(): void {}

  override _write(chunk: string | Buffer, encoding: BufferEncoding, done: Done): void {
    this._writev([{ chunk, encoding }], done)
  }

  override _writev(chunks: { chunk: string | Buffer; encoding: BufferEncoding }[], done: Done): void {
    if (this.connecting) return void this.once('connect', () => this._writev(chunks, done))
    if (this.#end.isClosed) return void done(systemError('write', 'EPIPE'))
    const buffers = chunks.map(({ chunk, encoding }) =>
      typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk,
    )
    const bytes = Buffer.concat(buffers)
    if (bytes.length > 0) this.#end.send(bytes)
    this.#restartIdleTimer()
    done()
  }

  override _final(done: Done): void {
    if (this.connecting) return void this.once('connect', () => this._final(done))
    this.#end.send('end')
    this.#owner.post(() => this.#context.runInAsyncScope(done), 'poll')
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false
    this.#end.close(this.#unread.some(Buffer.isBuffer) ? 'reset' : 'end')
    // The network keeps every connection, and must not keep the socket's owner alive with it.
    this.#end.receive = ignore
    this.setTimeout(0).unref()
    this.#owner.post(() => this.#context.runInAsyncScope(() => this.emit('close', error !== null)), 'close')
    done(error)
  }

  #restartIdleTimer(): void {
    this.#idleTimer?.close()
    this.#idleTimer =
      this.#idleLimitMs > 0
        ? new SimulatedTimer(this.#owner, 'timeout', () => this.emit('timeout'), this.#idleLimitMs).unref()
        : undefined
  }

  /** One poll reads all bytes, or one change of state. */
  readonly #poll = (): void => {
    if (this.destroyed || this.#hasEnded) return
    const change = this.#unread.findIndex((packet) => typeof packet === 'string')
    const packets = this.#unread.splice(0, change < 0 ? this.#unread.length : Math.max(1, change))
    if (this.#unread.length > 0) this.#owner.post(this.#poll, 'poll')
    const packet = packets.length === 1 ? (packets[0] as Packet) : Buffer.concat(packets as Buffer[])
    this.#context.runInAsyncScope(() => this.#handle(packet))
  }

  #handle(packet: Packet): void {
    this.#restartIdleTimer()
    if (typeof packet !== 'string') {
      for (let at = 0; at < packet.length && !this.destroyed; at += READ_BYTES) {
        const chunk = packet.subarray(at, at + READ_BYTES)
        this.bytesRead += chunk.length
        this.push(chunk)
      }
    } else if (packet === 'open') {
      this.connecting = false
      this.emit('connect')
      this.emit('ready')
    } else if (packet === 'end') {
      this.#hasEnded = true
      this.push(null)
      this.read(0)
    } else this.destroy(this.connecting ? systemError('connect', 'ECONNREFUSED') : systemError('read', 'ECONNRESET'))
  }
}

/** The part of `net.Server` that the harness's relays use. */
export class SimulatedTcpServer extends EventEmitter {
  readonly #owner: SimulatedProcess
  #port: number | undefined

  constructor(owner: SimulatedProcess) {
    super()
    this.#owner = owner
  }

  listen(): this {
    const accept = (end: ConnectionEnd): boolean => {
      if (this.#port === undefined) return false
      const socket = new SimulatedSocket(this.#owner, end)
      this.#owner.post(() => this.emit('connection', socket), 'poll')
      return true
    }
    this.#port = this.#owner.world.network.listen({ name: 'relay', accept })
    process.nextTick(() => this.emit('listening'))
    return this
  }

  address(): { readonly port: number | undefined } {
    return { port: this.#port }
  }

  close(): void {
    this.#port = undefined
  }
}
