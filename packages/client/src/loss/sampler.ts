import type { Socket } from 'node:net'
import { isDeepStrictEqual } from 'node:util'
import RedisParser from 'redis-parser'
import type { Address } from '../base/address.js'
import { nodeEndpoint } from '../connection/connect-to.js'
import type { ClientSettings } from '../connection/settings.js'
import { encodeCommand } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import { authCommand, SideConnection } from '../server/side-connection.js'
import { parseSample, type Sample } from './sample.js'

const REQUEST = encodeCommand(['INFO', 'replication'])
const MAX_REPLY_BYTES = 1024 * 1024
/** The time between two samples of one master. */
const INTERVAL_MS = 30
/** The average time between two samples of a process that writes to many masters. */
const SHARED_INTERVAL_MS = 12
/** An attempt fails after this many intervals. Counting them ignores the time in which the event loop is blocked. */
const MAX_TICKS = 150
const RETRY_MS = 500
/** After this many failures in a row, only another write leads to another attempt. */
const MAX_RETRIES = 3

export interface Subscriber {
  readonly settings: ClientSettings
  readonly address: Address
  /** Called just before INFO is sent. The next sample covers the writes that are acknowledged now. */
  sampling(): void
  /** Called for each sample, whichever subscriber has requested it. */
  sampled(sample: Sample): void
  /** Called when an attempt has failed. The subscriber's next write requests another sample. */
  seal(): void
}

/** One parser reads all samples, because a promise and an abort signal for each cost several percent of throughput. */
const readSamples = (socket: Socket, onSample: (sample: Sample) => void): void => {
  const replies: unknown[] = []
  const collect = (reply: unknown): number => replies.push(reply)
  const parser = new RedisParser({ returnReply: collect, returnError: collect })
  let pendingBytes = 0
  socket.on('data', (data: Buffer) => {
    pendingBytes += data.length
    try {
      parser.execute(data)
    } catch (error) {
      // The parser throws on an impossible array length.
      collect(error)
    }
    if (pendingBytes > MAX_REPLY_BYTES) socket.destroy()
    if (socket.destroyed || replies.length === 0) return
    pendingBytes = 0
    const [sample] = replies.splice(0).map(parseSample)
    if (sample) onSample(sample)
    else socket.destroy()
  })
}

const samplers = new Map<string, Sampler>()
/** The samplers whose timer runs. */
const active = new Set<Sampler>()

/** Samples one server's replication offset for all clients of the process, on a separate connection, on request. */
export class Sampler {
  readonly #runId: string
  readonly #settings: ClientSettings
  readonly #subscribers = new Set<Subscriber>()
  #waiting = new Set<Subscriber>()
  /** The subscribers whose sample is on its way. */
  #served = new Set<Subscriber>()
  /** Exists from the start of dialling until the connection is closed. */
  #abort: AbortController | undefined
  #connection: SideConnection | undefined
  /** For how many intervals the connection or a reply has been awaited; `undefined` if neither is. */
  #ticks: number | undefined
  #cancel: () => void = () => {}
  #failures = 0

  private constructor(runId: string, settings: ClientSettings) {
    this.#runId = runId
    this.#settings = settings
  }

  static join(runId: string, subscriber: Subscriber): Sampler {
    const sampler = samplers.get(runId) ?? new Sampler(runId, subscriber.settings)
    samplers.set(runId, sampler)
    sampler.#subscribers.add(subscriber)
    return sampler
  }

  /** The last subscriber that leaves frees the connection and the timer. */
  leave(subscriber: Subscriber): void {
    this.#waiting.delete(subscriber)
    this.#served.delete(subscriber)
    if (!this.#subscribers.delete(subscriber) || this.#subscribers.size > 0) return
    samplers.delete(this.#runId)
    active.delete(this)
    this.#cancel()
    this.#disconnect()
  }

  request(subscriber: Subscriber): void {
    this.#waiting.add(subscriber)
    if (!active.has(this)) this.#schedule(0)
  }

  /** Closes a connection that has other credentials, so that it does not outlast their rotation. */
  authenticated({ settings }: Subscriber): void {
    if (this.#abort && !isDeepStrictEqual(this.#connection?.auth, authCommand(settings.secrets()))) this.#disconnect()
  }

  #connect({ address, settings }: Subscriber): void {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const fail = (): void => {
      if (!signal.aborted) this.#failed()
    }
    SideConnection.open(nodeEndpoint(address, settings), signal, async (connection) => {
      this.#connection = connection
      const socket = connection.socket.unref()
      const { replies } = await connection.send([['INFO', 'server']], signal)
      signal.throwIfAborted()
      if (parseInfo(replies[0]).run_id !== this.#runId) throw new Error('a different server now has this address')
      readSamples(socket, (sample) => this.#received(sample))
      socket.on('close', fail).resume()
      this.#ask()
    }).catch(fail)
  }

  #received(sample: Sample): void {
    this.#ticks = undefined
    this.#failures = 0
    this.#served.clear()
    for (const subscriber of this.#subscribers) subscriber.sampled(sample)
  }

  /** A missing sample only widens the bounds, and the clients report an unreachable master themselves. */
  #failed(): void {
    const wasIdle = this.#ticks === undefined
    this.#disconnect()
    if (wasIdle) return
    for (const subscriber of this.#waiting) subscriber.seal()
    this.#schedule(this.#failures === 0 ? INTERVAL_MS : RETRY_MS)
    if (++this.#failures > MAX_RETRIES) this.#waiting.clear()
  }

  #disconnect(): void {
    this.#abort?.abort()
    this.#abort = undefined
    this.#connection?.socket.destroy()
    this.#connection = undefined
    this.#ticks = undefined
    for (const subscriber of this.#served) this.#waiting.add(subscriber)
    this.#served.clear()
  }

  #schedule(ms: number): void {
    this.#cancel()
    active.add(this)
    this.#cancel = this.#settings.clock.after(ms, this.#tick)
  }

  readonly #tick = (): void => {
    const [first] = this.#waiting
    if (this.#ticks !== undefined) {
      if (++this.#ticks > MAX_TICKS) this.#failed()
      else this.#schedule(INTERVAL_MS)
    } else if (!first) active.delete(this)
    else if (this.#connection) this.#ask()
    else {
      this.#ticks = 0
      this.#connect(first)
      this.#schedule(INTERVAL_MS)
    }
  }

  #ask(): void {
    this.#ticks = 0
    this.#served = this.#waiting
    this.#waiting = new Set()
    for (const subscriber of this.#served) subscriber.sampling()
    this.#connection?.socket.write(REQUEST)
    this.#schedule(Math.max(INTERVAL_MS, SHARED_INTERVAL_MS * active.size))
  }
}
