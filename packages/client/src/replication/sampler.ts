import type { Socket } from 'node:net'
import { isDeepStrictEqual } from 'node:util'
import type { Address } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { boundToHost, keyOnHost } from '../base/simulated-host.js'
import { EMPTY_COMMAND, encodeCommand, replyReader } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import type { UserPermissions } from '../server/permissions.js'
import { persistenceIn } from '../server/persistence.js'
import { type MasterRole, parseMasterRole } from '../server/replication.js'
import { authCommand, SideConnection } from '../server/side-connection.js'
import type { Sighting } from '../server/sightings.js'
import type { NodeClient } from './parts.js'
import { parseSample, type Sample } from './sample.js'
import { FLUSH_MS, INTERVAL_MS, SampleLog, type TimedSample } from './sample-log.js'
import { WriteRate } from './write-rate.js'

/** Before Redis 7.0, INFO takes only one section per call. */
const INFO = ['persistence', 'replication'].map((section) => encodeCommand(['INFO', section]))
const ROLE = [encodeCommand(['ROLE'])]
const MAX_REPLY_BYTES = 1024 * 1024
/** The average time between two samples of a process that writes to many masters. */
const SHARED_INTERVAL_MS = 12
/** These samples after the last write show that the master, and then its replicas, have had the time to store it. */
const FOLLOW_UPS = 3
/** A server rounds the end of a WAIT to milliseconds, so it can come this much early. */
const ROUNDING_MS = 2
/** Nearby replicas have acknowledged after this time. A later sample shows the others. */
const PROMPT_MS = 5
/** The shortest of this many round trips is the network's share, because a busy process only makes them longer. */
const ROUND_TRIP_SAMPLES = 8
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
  readonly client: NodeClient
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
  readonly isInfo: boolean
  readonly replies: unknown[]
  readonly served: Set<Subscriber>
}

/** One decoder reads all samples, because a promise and an abort signal for each cost several percent of throughput. */
const readReplies = (socket: Socket, onReply: (reply: unknown) => void): void => {
  const replies: unknown[] = []
  const collect = (reply: unknown): number => replies.push(reply)
  const read = replyReader(collect, () => socket.destroy())
  let pendingBytes = 0
  socket.on('data', (data: Buffer) => {
    pendingBytes += data.length
    read(data)
    if (pendingBytes > MAX_REPLY_BYTES) socket.destroy()
    if (replies.length > 0) pendingBytes = 0
    for (const reply of replies.splice(0)) if (!socket.destroyed) onReply(reply)
  })
}

const samplers = new Map<string, Sampler>()
/** The samplers whose timer runs at the sampling interval. */
const active = new Set<Sampler>()

/**
 * Collects the samples of one server's replication offsets for the process's clients of one user. On request, it takes
 * those that the clients do not get on their own connections on a separate one.
 *
 * A process can stall right after a write, and a sample that it takes afterwards includes what the master has done since a
 * promotion. So a sample that is not due yet is requested at once, behind a WAIT that lasts until then.
 */
export class Sampler {
  readonly log: SampleLog
  readonly writeRate: WriteRate
  readonly #key: string
  readonly #runId: string
  readonly #clock: Clock
  /** They are those of the subscriber that has joined last, because the others may have closed. */
  #permissions: UserPermissions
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
  #isPromptDue = false
  #cancelWake: () => void = () => {}
  #needsInfo = true
  #lastWriteAt = -Infinity
  #lastReadAt = -Infinity
  #cancelFollowUp: (() => void) | undefined
  readonly #roundTrips: number[] = []

  private constructor(key: string, { runId, replication }: Sighting, { client }: Subscriber, clock: Clock) {
    this.log = new SampleLog(replication.history)
    this.#key = key
    this.#runId = runId
    this.#clock = clock
    this.#permissions = client.permissions
    this.writeRate = new WriteRate(clock)
  }

  static join(master: Sighting, subscriber: Subscriber, clock: Clock): Sampler {
    // Users differ in what they may call.
    const key = keyOnHost(`${master.runId} ${subscriber.client.username || 'default'}`)
    const sampler = samplers.get(key) ?? new Sampler(key, master, subscriber, clock)
    sampler.#permissions = subscriber.client.permissions
    sampler.log.enter(master.replication.history)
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
    this.#cancelFollowUp?.()
    this.writeRate.stop()
    this.#disconnect()
  }

  /** Requests a sample that covers what the server has executed by the time `by`. */
  request(subscriber: Subscriber, by: number = this.#clock.now()): void {
    if (!this.#subscribers.has(subscriber) || !this.maySample) return
    const pending = this.#pending.find(({ due }) => due >= by)
    if (pending) {
      pending.served.add(subscriber)
      subscriber.sampling(pending.due)
      return
    }
    this.#waiting.add(subscriber)
    const waitMs = Math.floor(this.#nextAt - this.#clock.now())
    const isDue = waitMs <= ROUNDING_MS
    if (this.#mayAsk && (isDue || (this.mayWait && subscriber.mayDefer))) this.#ask(isDue ? 0 : waitMs)
    else if (!active.has(this)) this.#schedule(0)
  }

  /** Takes a sample, makes the replicas acknowledge, and takes another one that shows whether they have. */
  prompt(subscriber: Subscriber): void {
    this.#isPromptDue = !this.#isReady
    if (!this.#isReady) this.request(subscriber)
    else if (this.#pending.length === 0) this.#ask(0)
    if (this.#mayAsk && this.mayWait) this.#ask(PROMPT_MS)
    // A WAIT that was delayed on its way has outlasted its wake-up, and the lease would take the master for silent.
    else if (this.#isReady && !this.#mayAsk) this.#wake()
  }

  /** A client that reports losses has written. The reports need the server's history, and signs that it has lived on. */
  wrote(subscriber: Subscriber, at: number): void {
    this.#lastWriteAt = at
    this.#followUps = FOLLOW_UPS
    this.#cancelFollowUp ??= this.#clock.after(FLUSH_MS, this.#followUp)
    if (this.#needsInfo && this.#failures <= MAX_RETRIES && !this.isRequested) this.request(subscriber)
  }

  /** A client has called ROLE on its own connection at the time `sentAt`. */
  offer(sample: MasterRole, sentAt: number): void {
    const readAt = this.#clock.now()
    this.log.latest = sample
    if (this.log.wants(sentAt)) this.#publish(this.log.add({ ...sample, due: sentAt, readAt }, undefined))
  }

  /** Whether the user may call WAIT, without which the replicas acknowledge only once a second. */
  get mayWait(): boolean {
    return this.#permissions.allows('wait')
  }

  /** Whether the user may call INFO, with which the connection begins. */
  get maySample(): boolean {
    return this.#permissions.allows('info')
  }

  /** Since when a sample has been due and none has arrived; `Infinity` if none is awaited. */
  get silentSince(): number {
    return Math.max(this.#pending[0]?.due ?? Infinity, this.#lastReadAt)
  }

  /** 0 until there have been enough replies to tell. */
  get roundTripMs(): number {
    return this.#roundTrips.length < ROUND_TRIP_SAMPLES ? 0 : Math.min(...this.#roundTrips)
  }

  /** Whether some write of this process has no sample yet. */
  get isRequested(): boolean {
    return this.#waiting.size > 0 || this.#pending.length > 0
  }

  share(sample: Sample, due: number): void {
    for (const subscriber of this.#subscribers) subscriber.coverWith(sample, due)
  }

  /** Closes a connection that has other credentials, so that it does not outlast their rotation. */
  authenticated({ client, address }: Subscriber): void {
    const auth = authCommand(client.endpoint(address).login())
    if (this.#abort && !isDeepStrictEqual(this.#connection?.auth, auth)) this.#disconnect()
  }

  get #mayAsk(): boolean {
    return this.#isReady && this.#pending.length < MAX_PENDING
  }

  get #isAwaiting(): boolean {
    return this.#isReady ? this.#pending.length > 0 : this.#abort !== undefined
  }

  #connect(subscriber: Subscriber): void {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const fail = (): void => {
      if (!signal.aborted) this.#failed()
    }
    SideConnection.open(subscriber.client.endpoint(subscriber.address), signal, async (connection) => {
      this.#connection = connection
      const socket = connection.socket.unref()
      // This WAIT returns at once. It reveals a denial before the lease depends on the command.
      const probe = this.mayWait && subscriber.mayDefer ? [['WAIT', '0', '1']] : []
      const { replies, authError } = await connection.send([['INFO', 'server'], ...probe], signal)
      signal.throwIfAborted()
      if (authError) throw authError
      this.#permissions.note('info', replies[0])
      this.#permissions.note('wait', replies[1])
      if (parseInfo(replies[0]).run_id !== this.#runId) throw new Error('a different server now has this address')
      readReplies(socket, (reply) => this.#received(reply))
      socket.on('close', fail).resume()
      this.#isReady = this.#needsInfo = true
      this.#ask(0)
      if (this.#isPromptDue) this.prompt(subscriber)
    }).catch(fail)
  }

  #received(reply: unknown): void {
    const [request] = this.#pending
    if (request && request.replies.push(reply) < request.commands.length) return
    const sample = request?.isInfo ? parseSample(reply) : parseMasterRole(reply)
    if (!request || (!sample && request.isInfo)) {
      this.#connection?.socket.destroy()
      return
    }
    this.#pending.shift()
    this.#wakeWhenDue()
    this.#ticks = 0
    this.#failures = 0
    const { sentAt, replies, served, isInfo } = request
    const readAt = this.#clock.now()
    this.#lastReadAt = readAt
    const isDeferred = request.due > sentAt
    // The user may lack the permission for WAIT, and a replica refuses it.
    const isEarly = isDeferred && (replies[0] instanceof Error || readAt < request.due)
    if (isDeferred) this.#permissions.note('wait', replies[0])
    if (!isDeferred && this.#roundTrips.push(readAt - sentAt) > ROUND_TRIP_SAMPLES) this.#roundTrips.shift()
    if (isEarly || !sample) for (const subscriber of served) this.#waiting.add(subscriber)
    if (sample) {
      const persistence = isInfo ? persistenceIn(parseInfo(replies.at(-2))) : undefined
      this.#publish(this.log.add({ ...sample, due: isEarly ? sentAt : request.due, readAt }, persistence))
      return
    }
    // The server is no longer a master, or the user may not call ROLE.
    this.#permissions.note('role', reply)
    this.#needsInfo = true
    if (this.#waiting.size > 0) this.#ask(0)
  }

  #publish(sample: TimedSample): void {
    this.#needsInfo = this.log.needsInfo
    for (const subscriber of this.#subscribers) subscriber.sampled(sample)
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
    this.#cancelWake()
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
    this.#cancel = this.#clock.after(ms, this.#tick)
  }

  readonly #tick = boundToHost((): void => {
    const [first] = this.#waiting
    if (first && this.#mayAsk) this.#ask(0)
    else if (this.#isAwaiting && ++this.#ticks > MAX_TICKS) this.#failed()
    else if (this.#isAwaiting) this.#schedule(INTERVAL_MS)
    else if (first) {
      this.#connect(first)
      this.#schedule(INTERVAL_MS)
    } else active.delete(this)
  })

  readonly #followUp = (): void => {
    const clock = this.#clock
    const leftMs = Math.ceil(this.#lastWriteAt + FLUSH_MS - clock.now())
    if (leftMs <= 0) this.#followUps--
    if (leftMs <= 0 && this.#mayAsk) this.#ask(0)
    this.#cancelFollowUp = this.#followUps > 0 ? clock.after(leftMs > 0 ? leftMs : FLUSH_MS, this.#followUp) : undefined
  }

  /** An idle server notices the end of a WAIT up to 100 ms late, unless something arrives. */
  #wakeWhenDue(): void {
    this.#cancelWake()
    const [next] = this.#pending
    if (next === undefined || next.due === next.sentAt) return
    const ms = Math.ceil(next.due - next.sentAt) + 2 * ROUNDING_MS
    this.#cancelWake = this.#clock.after(ms, this.#wake)
  }

  readonly #wake = (): void => void this.#connection?.socket.write(EMPTY_COMMAND)

  #ask(waitMs: number): void {
    const sentAt = this.#clock.now()
    const due = waitMs > 0 ? sentAt + waitMs - ROUNDING_MS : sentAt
    const isInfo =
      !this.#permissions.allows('role') || (this.#needsInfo && !this.#pending.some((request) => request.isInfo))
    const wait = waitMs > 0 ? [encodeCommand(['WAIT', UNREACHABLE_REPLICAS, String(waitMs)])] : []
    const commands = [...wait, ...(isInfo ? INFO : ROLE)]
    const served = this.#waiting
    this.#waiting = new Set()
    this.#pending.push({ sentAt, due, commands, isInfo, replies: [], served })
    for (const subscriber of served) subscriber.sampling(due)
    this.#connection?.socket.write(commands.join(''))
    if (this.#pending.length === 1) this.#wakeWhenDue()
    const untilNextMs = waitMs + Math.max(INTERVAL_MS, SHARED_INTERVAL_MS * active.size)
    this.#nextAt = sentAt + untilNextMs
    this.#schedule(untilNextMs)
  }
}
