import type { Socket } from 'node:net'
import type { Clock } from '../base/clock.js'
import type { TopologyConnector } from '../connection/connector.js'
import { flushAtExit } from '../connection/flush-at-exit.js'
import type { Delivery } from '../delivery/delivery.js'
import type { Tracker, Tracking } from '../delivery/options.js'
import { membershipOf } from '../delivery/transactions/transaction.js'
import { RequiredReplicas } from '../durable/required-replicas.js'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import { DURABLE_TIMEOUT_MS, type ResolvedOnce } from '../options/once.js'
import { Channel, type ChannelParts } from './channel.js'
import { MOST_COMMANDS } from './dispatcher.js'
import { doubtOf } from './doubt.js'
import { type Data, type Doubt, Entry, isExec, kindOf } from './entry.js'
import { markerForbidden, undecidedInTime } from './errors.js'
import { Marker } from './marker.js'
import type { Limits } from './obstacles.js'
import { OldConnections } from './old-connections.js'
import { obstacleOf } from './outcome.js'

/** The doubt stays with a command while it passes through the queues of ioredis and the gate. */
type Doubted = Sendable & { doubt?: Doubt | undefined }

export interface ExactlyOnceParts extends Pick<ChannelParts, 'onReplyGone'> {
  readonly redis: Internals
  readonly connector: TopologyConnector
  readonly delivery: Delivery
  readonly clock: Clock
  readonly options: ResolvedOnce
  /** ioredis' own way of sending. */
  readonly send: (command: Sendable, stream: unknown) => unknown
}

/**
 * Implements `resend: 'once'` and the option `durable` for one client. It works below ioredis' queue of commands in
 * flight, so every other part of the client sees an ordinary server that replies to each command in order.
 */
export class ExactlyOnce implements Tracker {
  readonly #parts: ExactlyOnceParts
  readonly #marker: Marker
  readonly #replicas: RequiredReplicas
  readonly #oldConnections = new OldConnections()
  readonly #limits: Limits
  /** The commands that the gate holds beyond its own limit. */
  readonly #overdue = new WeakSet<Sendable>()
  #channel: Channel | undefined
  #release: () => void = () => {}
  /** The command that ioredis is writing. */
  #current: Doubted | undefined
  #queuedInTick = 0
  #tickBeganAt = 0
  #firstReset: PromiseWithResolvers<void> | undefined
  #hasReportedPermissions = false

  constructor(parts: ExactlyOnceParts) {
    const { redis, options, clock } = parts
    this.#parts = parts
    parts.delivery.tracker = this
    this.#marker = new Marker(`${redis.options.keyPrefix ?? ''}${options.marker.prefix}`, options.marker.ttlMs)
    this.#replicas = new RequiredReplicas(parts.connector.watch, clock)
    const { fenceTimeoutMs } = parts.connector.access.settings.failover
    const limitMs = options.durable?.timeoutMs
    this.#limits = { doubtMs: limitMs ?? DURABLE_TIMEOUT_MS, waitMs: limitMs ?? fenceTimeoutMs }
    hook(redis, 'setStatus', (base, status, argument) => {
      if (status === 'ready' && !redis.options.monitor) this.#open()
      base(status, argument)
    })
  }

  /** Settles when the current connection has checked its permissions, or cannot check them now. */
  get permitted(): Promise<void> | undefined {
    return this.#firstReset?.promise
  }

  /** Takes the place of ioredis' `sendCommand()`. */
  send(command: Sendable, stream: unknown): unknown {
    const channel = this.#channel
    if (channel === undefined) return this.#parts.send(command, stream)
    // A pipeline would join its commands, and each of them may have to be sent again by itself.
    if (stream !== undefined) (stream as { write: unknown }).write = this.#queue
    const outer = this.#current
    this.#current = command
    try {
      return this.#parts.send(command, stream)
    } finally {
      this.#current = outer
      if (this.#queuedInTick >= MOST_COMMANDS && !membershipOf(command)) {
        this.#queuedInTick = 1
        channel.sendEarly()
      }
    }
  }

  lost(isRestUnexecuted: boolean): (command: Sendable) => Tracking {
    const channel = this.#channel
    const states = new Map<Sendable, Tracking>()
    this.#channel = undefined
    this.#release()
    this.#firstReset?.resolve()
    for (const entry of channel?.backlog ?? []) {
      const command: Doubted = entry.command
      const isSent = entry.isSent && (entry.hasReply || !isRestUnexecuted)
      const isTracked = entry.hasReply || !entry.unbatched || entry.kind === 'blocking'
      const isDoubtful = entry.kind !== 'member' || isExec(command)
      if (isDoubtful)
        command.doubt = isSent && isTracked ? doubtOf(entry, entry.earlier, channel?.server?.history) : entry.earlier
      this.#marker.isContested ||= isSent && !entry.hasReply && entry.kind !== 'read'
      if (isSent && !entry.hasReply && entry.unbatched) this.#oldConnections.lost()
      states.set(command, isSent ? (isTracked ? 'tracked' : 'untracked') : 'unsent')
    }
    return (command) => {
      const end = membershipOf(command)?.transaction.end
      return (end && states.get(end)) ?? states.get(command) ?? 'untracked'
    }
  }

  keepsWaiting(command: Doubted): boolean {
    const { clock, delivery } = this.#parts
    const write: Doubted = membershipOf(command)?.transaction.end ?? command
    if (write.doubt === undefined || !delivery.ledger.mayHaveRun(write)) return false
    if (this.#overdue.has(command)) return true
    this.#overdue.add(command)
    const ms = this.#limits.doubtMs
    const cancel = clock.after(ms, () => {
      this.#overdue.delete(command)
      if (write.doubt && !command.isSettled) delivery.reject(command, undecidedInTime(command.name, ms, undefined))
    })
    command.promise.then(cancel, cancel)
    return true
  }

  findUnsent(reply: Promise<unknown>): Sendable | undefined {
    let entry = this.#channel?.backlog.cursor
    while (entry && entry.command.promise !== reply) entry = entry.next
    const isSingle = entry?.kind !== 'member' && entry?.kind !== 'direct' && entry?.command.pipelineIndex === undefined
    return isSingle && !entry?.hasReply ? entry?.command : undefined
  }

  readonly #queue = (data: Data): boolean => {
    const { redis, connector, delivery, clock } = this.#parts
    const [command, channel] = [this.#current, this.#channel]
    if (command === undefined || channel === undefined) return true
    if (this.#queuedInTick++ === 0) {
      this.#tickBeganAt = clock.now()
      if (redis.options.enableAutoPipelining) setImmediate(this.#endTick)
      else process.nextTick(this.#endTick)
    }
    const kind = kindOf(command, connector.watch.facts.commands)
    // The client's own probes need the server's refusal, which a batch would wait out.
    const isProbe = kind === 'write' && delivery.ledger.isDisposable(command)
    const entry = new Entry(command, data, isProbe ? 'direct' : kind, this.#tickBeganAt)
    if (command.doubt) {
      entry.inherit(command.doubt)
      command.doubt = undefined
    }
    channel.backlog.add(entry)
    return true
  }

  readonly #endTick = (): void => {
    this.#queuedInTick = 0
    this.#channel?.advance()
  }

  #open(): void {
    const { redis, connector, options } = this.#parts
    const { durable } = options
    const socket = redis.stream as Socket
    this.#firstReset = Promise.withResolvers()
    this.#firstReset.promise.catch(() => {})
    const channel = new Channel({
      ...this.#parts,
      marker: this.#marker,
      oldConnections: this.#oldConnections,
      durable: durable && { timeoutMs: durable.timeoutMs, required: () => this.#replicas.for(durable.replicas) },
      limits: this.#limits,
      forbidden: this.#forbidden,
      onCommand: this.#queue,
      onReset: (error) => this.#reset(error),
    })
    if (!channel.isResetting) this.#firstReset.resolve()
    const { end } = socket
    socket.end = (...args: unknown[]) => {
      if (connector.isDisconnecting) channel.finish()
      return Reflect.apply(end, socket, args)
    }
    const stopFlushing = flushAtExit(() => channel.finish())
    const stopWatching = connector.watch.onChange(() => {
      this.#replicas.observe()
      if (channel.backlog.first) process.nextTick(channel.advance)
    })
    this.#channel = channel
    this.#release = () => {
      this.#release = () => {}
      channel.close()
      stopFlushing()
      stopWatching()
    }
  }

  readonly #forbidden = (cause: Error): Error => {
    const { redis, options } = this.#parts
    const pattern = `${redis.options.keyPrefix ?? ''}${options.marker.prefix}*`
    return markerForbidden(pattern, options.durable !== undefined, cause)
  }

  #reset(cause: Error | undefined): void {
    const error = cause && obstacleOf(cause) === 'forbidden' ? this.#forbidden(cause) : undefined
    if (error) this.#firstReset?.reject(error)
    else this.#firstReset?.resolve()
    if (error && !this.#hasReportedPermissions) this.#parts.redis.silentEmit('error', error)
    this.#hasReportedPermissions = error !== undefined
  }
}
