import type { Socket } from 'node:net'
import { isDeepStrictEqual } from 'node:util'
import RedisParser from 'redis-parser'
import type { Address } from '../base/address.js'
import { boundToHost, keyOnHost } from '../base/simulated-host.js'
import { nodeEndpoint } from '../connection/connect-to.js'
import type { ClientSettings } from '../connection/settings.js'
import { encodeCommand } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import { persistenceIn } from '../server/persistence.js'
import { authCommand, SideConnection } from '../server/side-connection.js'
import { parseSample, type Sample } from './sample.js'
import { FLUSH_MS, SampleLog, type TimedSample } from './sample-log.js'

/** Before Redis 7.0, INFO takes only one section per call. */
const QUESTIONS = ['persistence', 'replication'].map((section) => encodeCommand(['INFO', section]))
const MAX_REPLY_BYTES = 1024 * 1024
/** The time between two samples of one master. */
const INTERVAL_MS = 30
/** The average time between two samples of a process that writes to many masters. */
const SHARED_INTERVAL_MS = 12
/** These samples after the last write show that the master, and then its replicas, have had the time to store it. */
const FOLLOW_UPS = 3
/** A server rounds the end of a WAIT to milliseconds, so it can come this much early. */
const ROUNDING_MS = 2
/** No master has this many replicas, so WAIT lasts until its timeout. */
const UNREACHABLE_REPLICAS = '1000000'
/** The next sample is requested when the previous one is due, which can be before it has been read. */
const MAX_PENDING = 3
/** An attempt fails after this many intervals. Counting them ignores the time in which the event loop is blocked. */
const MAX_TICKS = 150
const RETRY_MS = 500
/** After this many failures in a row, only another write leads to another attempt. */
const MAX_RETRIES = 3

export interface Subscriber {
  readonly settings: ClientSettings
  readonly address: Address
  /** Whether the server may be told to wait before it takes the sample. */
  readonly mayDefer: boolean
  /** The requested sample covers what the server has executed by the time `due`. */
  sampling(due: number): void
  /** Called for each sample, whichever subscriber has requested it. */
  sampled(sample: TimedSample): void
  /** Called for a sample that a client has taken on its own connection, after the time `due`. */
  coverWith(sample: Sample, due: number): void
  /** Called when an attempt has failed. The subscriber's next write requests another sample. */
  seal(): void
}

/** A sample that is on its way. Its commands begin with WAIT if it is deferred. */
interface Request {
  readonly sentAt: number
  readonly due: number
  readonly commands: readonly string[]
  readonly replies: unknown[]
  readonly served: Set<Subscriber>
}

/** One parser reads all samples, because a promise and an abort signal for each cost several percent of throughput. */
const readReplies = (socket: Socket, onReply: (reply: unknown) => void): void => {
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
    if (replies.length > 0) pendingBytes = 0
    for (const reply of replies.splice(0)) if (!socket.destroyed) onReply(reply)
  })
}

const samplers = new Map<string, Sampler>()
/** The samplers whose timer runs at the sampling interval. */
const active = new Set<Sampler>()

/**
 * Samples one server's replication offset for all clients of the process, on a separate connection, on request.
 *
 * A process can stall right after a write, and a sample that it takes afterwards includes what the master has done since a
 * promotion. So a sample that is not due yet is requested at once, behind a WAIT that lasts until then.
 */
export class Sampler {
  readonly log: SampleLog = new SampleLog()
  readonly #key: string
  readonly #runId: string
  readonly #settings: ClientSettings
  readonly #subscribers = new Set<Subscriber>()
  #waiting = new Set<Subscriber>()
  readonly #pending: Request[] = []
  /** Exists from the start of dialling until the connection is closed. */
  #abort: AbortController | undefined
  #connection: SideConnection | undefined
  #isReady = false
  /** For how many intervals the connection or a reply has been awaited. */
  #ticks = 0
  #cancel: () => void = () => {}
  #failures = 0
  #nextAt = -Infinity
  #followUps = 0
  #canDefer = true

  private constructor(key: string, runId: string, settings: ClientSettings) {
    this.#key = key
    this.#runId = runId
    this.#settings = settings
  }

  static join(runId: string, subscriber: Subscriber): Sampler {
    const key = keyOnHost(runId)
    const sampler = samplers.get(key) ?? new Sampler(key, runId, subscriber.settings)
    samplers.set(key, sampler)
    sampler.#subscribers.add(subscriber)
    return sampler
  }

  /** The last subscriber that leaves frees the connection and the timer. */
  leave(subscriber: Subscriber): void {
    this.#waiting.delete(subscriber)
    for (const { served } of this.#pending) served.delete(subscriber)
    if (!this.#subscribers.delete(subscriber) || this.#subscribers.size > 0) return
    samplers.delete(this.#key)
    active.delete(this)
    this.#cancel()
    this.#disconnect()
  }

  /** Requests a sample that covers what the server has executed by the time `by`. */
  request(subscriber: Subscriber, by: number = this.#settings.clock.now()): void {
    const pending = this.#pending.find(({ due }) => due >= by)
    if (pending) {
      pending.served.add(subscriber)
      subscriber.sampling(pending.due)
      return
    }
    this.#waiting.add(subscriber)
    const waitMs = Math.floor(this.#nextAt - this.#settings.clock.now())
    const isDue = waitMs <= ROUNDING_MS
    if (this.#mayAsk && (isDue || (this.#canDefer && subscriber.mayDefer))) this.#ask(isDue ? 0 : waitMs)
    else if (!active.has(this)) this.#schedule(0)
  }

  /** Whether some write of this process has no sample yet. */
  get isRequested(): boolean {
    return this.#waiting.size > 0 || this.#pending.length > 0
  }

  share(sample: Sample, due: number): void {
    for (const subscriber of this.#subscribers) subscriber.coverWith(sample, due)
  }

  /** Closes a connection that has other credentials, so that it does not outlast their rotation. */
  authenticated({ settings }: Subscriber): void {
    if (this.#abort && !isDeepStrictEqual(this.#connection?.auth, authCommand(settings.secrets()))) this.#disconnect()
  }

  get #mayAsk(): boolean {
    return this.#isReady && this.#pending.length < MAX_PENDING
  }

  get #isAwaiting(): boolean {
    return this.#isReady ? this.#pending.length > 0 : this.#abort !== undefined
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
      readReplies(socket, (reply) => this.#received(reply))
      socket.on('close', fail).resume()
      this.#isReady = true
      this.#ask(0)
    }).catch(fail)
  }

  #received(reply: unknown): void {
    const [request] = this.#pending
    if (request && request.replies.push(reply) < request.commands.length) return
    const sample = parseSample(reply)
    if (!request || !sample) {
      this.#connection?.socket.destroy()
      return
    }
    this.#pending.shift()
    this.#ticks = 0
    this.#failures = 0
    const { sentAt, replies, served } = request
    const readAt = this.#settings.clock.now()
    // The user may lack the permission for WAIT, and a replica refuses it.
    const isEarly = request.due > sentAt && (replies[0] instanceof Error || readAt < request.due)
    if (isEarly) {
      this.#canDefer &&= !(replies[0] instanceof Error)
      for (const subscriber of served) this.#waiting.add(subscriber)
    }
    const due = isEarly ? sentAt : request.due
    const timed = this.log.add({ ...sample, due, readAt }, persistenceIn(parseInfo(replies.at(-2))))
    for (const subscriber of this.#subscribers) subscriber.sampled(timed)
  }

  /** A missing sample only widens the bounds, and the clients report an unreachable master themselves. */
  #failed(): void {
    const wasIdle = !this.#isAwaiting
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
    this.#isReady = false
    this.#ticks = 0
    for (const { served } of this.#pending.splice(0)) for (const subscriber of served) this.#waiting.add(subscriber)
  }

  #schedule(ms: number): void {
    this.#cancel()
    active.add(this)
    this.#cancel = this.#settings.clock.after(ms, this.#tick)
  }

  readonly #tick = boundToHost((): void => {
    const [first] = this.#waiting
    if (first && this.#mayAsk) this.#ask(0)
    else if (this.#isAwaiting && ++this.#ticks > MAX_TICKS) this.#failed()
    else if (this.#isAwaiting) this.#schedule(INTERVAL_MS)
    else if (first) {
      this.#connect(first)
      this.#schedule(INTERVAL_MS)
    } else {
      active.delete(this)
      if (this.#followUps > 0) this.#cancel = this.#settings.clock.after(FLUSH_MS, this.#followUp)
    }
  })

  readonly #followUp = (): void => {
    this.#followUps--
    if (this.#isReady) this.#ask(0)
  }

  #ask(waitMs: number): void {
    const sentAt = this.#settings.clock.now()
    const due = waitMs > 0 ? sentAt + waitMs - ROUNDING_MS : sentAt
    const commands =
      waitMs > 0 ? [encodeCommand(['WAIT', UNREACHABLE_REPLICAS, String(waitMs)]), ...QUESTIONS] : QUESTIONS
    const served = this.#waiting
    this.#waiting = new Set()
    this.#pending.push({ sentAt, due, commands, replies: [], served })
    if (served.size > 0) this.#followUps = FOLLOW_UPS
    for (const subscriber of served) subscriber.sampling(due)
    this.#connection?.socket.write(commands.join(''))
    const untilNextMs = waitMs + Math.max(INTERVAL_MS, SHARED_INTERVAL_MS * active.size)
    this.#nextAt = sentAt + untilNextMs
    this.#schedule(untilNextMs)
  }
}
