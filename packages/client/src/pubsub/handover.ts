import { randomUUID } from 'node:crypto'
import type { Clock } from '../base/clock.js'
import { type Context, currentContext } from '../base/context.js'
import { sleep } from '../base/sleep.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import { internalCommand } from '../delivery/history.js'
import type { Adapter } from '../ioredis/adapter.js'
import { ownCommand, type Sendable } from '../ioredis/command.js'
import type { Message } from '../ioredis/input.js'
import { delayReply, isReplyError, onResult } from '../ioredis/results.js'
import type { Send } from '../ioredis/stage.js'
import { hasInherited } from '../replication/lineage.js'
import { type ServerDescription, serverOf } from '../server/description.js'
import { isDenied } from '../server/exchange.js'
import { parseReplication, type ReplicationInfo } from '../server/replication.js'
import type { Session } from '../session/session.js'
import { asksForNotifications, HANDOVER_CHANNEL, isMarker, isNotification, mayMatchNotifications } from './channels.js'
import type { GapReason } from './gap.js'
import { Merger } from './merger.js'
import type { OldConnection } from './old-connection.js'
import { Subscriptions } from './subscriptions.js'

/** The switchovers and the failover hook wait for 15 s, which begin a few seconds later than this. */
const HANDOVER_MS = 20_000

/** The time within which they demote the old master. New messages wait for this long if no one does. */
const DEMOTION_MS = 3000

/** The time within which they disconnect its publishers. After it, the client changes over anyway, and reports a gap. */
const DRAIN_MS = 10_000

/** Sentinel demotes an old master after 10 to 20 s. One that it has not demoted after this time is no longer read. */
const DIVERGED_MS = 60_000

/** The application's commands wait no longer than this for an old master that sends nothing. */
const SILENCE_MS = 250

const POLL_MS = 50

/** The limit for the new connection to catch up with the old one after a failure. */
const CATCH_UP_MS = 1000

export interface HandoverParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly session: Session
  readonly clock: Clock
}

export interface HandoverListener {
  /** The application gets the new master's messages directly from now on. */
  changedOver(gap: GapReason | undefined): void
  /** The old connection is closed. */
  ended(): void
}

const reasonFor = (error: unknown): GapReason =>
  error instanceof Error && isDenied(error) ? 'not-permitted' : 'disconnected'

/**
 * Whether the old master passes on everything that is published on the next one. It `follows` after a partial resync, which
 * keeps the former replication ID. A full resync clears that ID, and skips messages.
 */
const relayOf = (old: ReplicationInfo, next: ReplicationInfo): 'follows' | 'may-follow' | 'never' => {
  if (old.role === 'slave' && old.history === next.history)
    return old.formerHistory === next.formerHistory && old.formerEnd > 0 ? 'follows' : 'never'
  return hasInherited(next, old) ? 'may-follow' : 'never'
}

/**
 * Moves one subscriber to the next master without a gap. Redis replicates PUBLISH, so the old connection still gets every
 * message once its node follows the new master, and also those of publishers that have not moved yet. The client
 * reconnects as usual, but delivers from the old connection until a marker has arrived on both. If the old master stays
 * a master, as on plain servers, the two have different messages, and the client delivers from both.
 */
export class Handover {
  readonly #parts: HandoverParts
  readonly #old: OldConnection
  readonly #from: ServerDescription
  readonly #listener: HandoverListener
  readonly #subscriptions: Subscriptions
  readonly #marker = `${HANDOVER_CHANNEL}:${randomUUID()}`
  readonly #merger = new Merger(this.#marker)
  /** Its reason is the {@link GapReason}. */
  readonly #failure = new AbortController()
  readonly #resubscribed = Promise.withResolvers<void>()
  readonly #merged = Promise.withResolvers<void>()
  #next: ServerDescription | undefined
  #hasEnded = false
  /** Whether the old connection has delivered what it was sent before the handover. */
  #hasCaughtUp = false
  #hasNotifications: boolean
  /** Whether the application was told of a subscription that the old master had not confirmed. */
  #hasSubscribedLate = false
  /** Whether both connections can have received the same message. */
  #mayOverlap = true
  /** Once the masters have diverged: the old one's messages that could be replicated copies, and all that came after them. */
  #unverified: Array<{ readonly message: Message; readonly isOld: boolean }> | undefined
  /** The commands that wait while the client's connection has the marker's subscription. */
  #held: Array<readonly [Context, () => unknown]> | undefined

  constructor(parts: HandoverParts, old: OldConnection, from: ServerDescription, listener: HandoverListener) {
    this.#parts = parts
    this.#old = old
    this.#from = from
    this.#listener = listener
    this.#subscriptions = new Subscriptions(parts.redis.subscriptions)
    this.#hasNotifications = parts.redis.subscriptions.some(asksForNotifications)
    void old.ended.then((reason) => this.#merger.state === 'complete' || this.#failure.abort(reason))
    void this.#run()
  }

  get hasDiverged(): boolean {
    return this.#unverified !== undefined
  }

  /** The client has all its subscriptions on the next master. */
  resubscribed(): void {
    this.#next = serverOf(this.#parts.redis.socket)
    this.#resubscribed.resolve()
  }

  /** Takes a message of the client's new connection. */
  receive(message: Message): void {
    if (isNotification(message)) {
      this.#hasNotifications = true
      this.#parts.redis.emitMessage(message)
    } else if (!this.#unverified) this.#merger.fromNew(message)
    else if (this.#unverified.length > 0) this.#unverified.push({ message, isOld: false })
    else this.#emit(message)
    this.#checkMerger()
  }

  /** Passes a command of the client on, now or after the marker. */
  send(command: Sendable, stream: unknown, next: Send): unknown {
    if (specOf(command).name === 'reset') this.end('disconnected')
    if (!this.#held || command.args[0] === this.#marker) return next(command, stream)
    this.#parts.redis.startTimeout(command)
    this.#held.push([currentContext(), () => next(command, stream)])
    return command.promise
  }

  /** Takes a command that ioredis sends to restore the new connection. A subscription that fails there is a gap. */
  restore(command: Sendable): void {
    if (this.#subscriptions.areRestoredBy(command))
      onResult(command, (error) => isReplyError(error) && this.end(reasonFor(error)))
  }

  /**
   * Applies a command of the application. A new subscription is needed on the old connection too. The replies to changes of
   * subscriptions and to PING take one round trip there, so that they stay in order and behind that connection's backlog.
   */
  follow(command: Sendable): void {
    const { connector, clock } = this.#parts
    const { subscription, name } = specOf(command)
    if (name === 'quit') onResult(command, () => this.end('disconnected'))
    if ((!subscription && name !== 'ping') || command.isOwn) return
    const isNew = subscription === 'subscribe'
    if (isNew) void this.#old.send([command], { mayBeDenied: true })
    delayReply(command, () => {
      this.#subscriptions.apply(command)
      if (this.#hasEnded || this.hasDiverged) return undefined
      return this.#old.flush({ clock, ms: connector.watch.withLatency(SILENCE_MS) }).then((isFlushed) => {
        this.#hasSubscribedLate ||= isNew && !isFlushed
      })
    })
  }

  /** Delivers the messages that have waited, and returns to the client's own connection. */
  end(gap: GapReason | undefined): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#failure.abort(gap)
    this.#old.socket.destroy()
    if (!this.#unverified) this.#changeOver(gap ?? (this.#hasNotifications ? 'notifications' : undefined))
    else for (const { message, isOld } of this.#unverified.splice(0)) if (!isOld) this.#emit(message)
    this.#release()
    this.#listener.ended()
  }

  #changeOver(gap: GapReason | undefined): void {
    for (const message of this.#merger.takeRest(this.#mayOverlap)) this.#emit(message)
    this.#listener.changedOver(gap)
  }

  #emit(message: Message): void {
    if (!isMarker(message) && !this.#subscriptions.hasEnded(message)) this.#parts.redis.emitMessage(message)
  }

  async #run(): Promise<void> {
    const stopTimer = this.#parts.clock.after(HANDOVER_MS, () => this.hasDiverged || this.#failure.abort('too-slow'))
    try {
      await this.#handOver()
      this.end(undefined)
    } catch (error) {
      this.#failure.abort(reasonFor(error))
      this.#old.socket.destroy()
      await this.#catchUp()
      this.end(this.#failure.signal.reason)
    } finally {
      stopTimer()
    }
  }

  async #handOver(): Promise<void> {
    void this.#old.send([]).then(() => {
      this.#hasCaughtUp = true
    })
    // The client is in the middle of closing its connection, which is no time to call the application's listeners.
    await undefined
    this.#old.listen((message) => {
      const isLateNotification = this.#hasCaughtUp && isNotification(message)
      this.#hasNotifications ||= isLateNotification
      if (!isLateNotification && this.#merger.fromOld(message)) this.#emit(message)
      this.#checkMerger()
    })
    await this.#unlessFailed(this.#resubscribed.promise)
    const next = this.#next
    if (!next?.replication) return this.#fail('not-permitted')
    // No pattern matches a shard channel, so no other subscriber sees the marker.
    const shard = this.#from.abilities.hasShardChannels && next.abilities.hasShardChannels ? 's' : ''
    const isListening = this.#old.send([{ name: `${shard}subscribe`, args: [this.#marker] }])
    const diverged = await this.#awaitReplication(next.replication)
    if (diverged) return this.#readBoth(diverged)
    if (await this.#mayMissNotifications(next)) this.#hasNotifications = true
    await this.#unlessFailed(isListening)
    const isDrained = await this.#awaitDrain()
    await this.#publishMarker(next, shard)
    await this.#unlessFailed(this.#merged.promise)
    if (relayOf(await this.#inspect(), next.replication) !== 'follows') this.#fail('not-replicated')
    if (!isDrained || this.#hasSubscribedLate) this.#fail('too-slow')
    this.#failure.signal.throwIfAborted()
  }

  /** Waits until the old master follows the next one. If it does not, this reads its backlog, and returns its state. */
  async #awaitReplication(next: ReplicationInfo): Promise<ReplicationInfo | undefined> {
    const { clock } = this.#parts
    for (const startedAt = clock.now(); ; await this.#pause()) {
      const old = await this.#inspect()
      const relay = relayOf(old, next)
      if (relay === 'follows') return undefined
      const isOverdue = clock.now() - startedAt > (old.role === 'master' ? DEMOTION_MS : 2 * DEMOTION_MS)
      if (this.#hasCaughtUp && (relay === 'never' || isOverdue)) {
        // The old master may have followed the next one between two polls, and then have been promoted again.
        this.#mayOverlap = old.history === next.history || old.formerHistory === next.history
        return this.#mayOverlap || old.role !== 'master' ? this.#fail('not-replicated') : old
      }
    }
  }

  /**
   * Delivers from both connections until the old master's publishers are gone. A resync would make it repeat the new master's
   * messages, so each of its messages waits until the node has shown that it still has its own replication ID.
   */
  async #readBoth({ history }: ReplicationInfo): Promise<void> {
    const { clock } = this.#parts
    this.#failure.signal.throwIfAborted()
    this.#unverified = []
    const unverified = this.#unverified
    this.#old.listen((message) => isNotification(message) || unverified.push({ message, isOld: true }))
    this.#changeOver('not-replicated')
    for (let isLast = false, end = clock.now() + DIVERGED_MS; !isLast;) {
      // The last messages of a closed connection are verified too.
      await this.#pause().catch(() => {})
      isLast = this.#failure.signal.aborted || this.#old.isDrained || clock.now() > end
      const count = unverified.length
      if (count === 0) continue
      const ask = () => this.#ask(this.#from, ['INFO', 'replication'])
      // Sentinel closes the inspector's connection together with the subscriber's.
      const info = (await ask()) ?? (this.#hasEnded ? undefined : await ask())
      if (typeof info !== 'string' || parseReplication(info).history !== history) return
      for (const { message } of unverified.splice(0, count)) this.#emit(message)
    }
  }

  /** A broad pattern gets notifications only from a server that has them turned on. One that does not tell may have. */
  async #mayMissNotifications(next: ServerDescription): Promise<boolean> {
    if (!this.#parts.redis.subscriptions.some(mayMatchNotifications)) return false
    const setting = await this.#unlessFailed(this.#ask(next, ['CONFIG', 'GET', 'notify-keyspace-events']))
    return !Array.isArray(setting) || setting[1] !== ''
  }

  /** A replica accepts PUBLISH, so other libraries publish there until they are disconnected. Returns whether they have been. */
  async #awaitDrain(): Promise<boolean> {
    const { clock } = this.#parts
    for (const end = clock.now() + DRAIN_MS; !this.#old.isDrained && clock.now() < end; await this.#pause())
      // This notices a node that has frozen, for which new messages would wait.
      await this.#inspect()
    return this.#old.isDrained
  }

  /** Asks the old master for its state. One attempt fails when its clients are disconnected, and more in a very busy process. */
  async #inspect(): Promise<ReplicationInfo> {
    const { socket } = this.#old
    for (let silences = 0; silences < 2; await this.#pause()) {
      const { bytesRead } = socket
      const info = await this.#unlessFailed(this.#ask(this.#from, ['INFO', 'replication']))
      if (info instanceof Error) throw info
      if (info) return parseReplication(String(info))
      silences = socket.bytesRead === bytesRead ? silences + 1 : 0
    }
    return this.#fail('disconnected')
  }

  /** Resolves with the node's reply, or with `undefined` if there is none. */
  async #ask({ address }: ServerDescription, command: string[]): Promise<unknown> {
    const { connector } = this.#parts
    return (await connector.watch.inspector.ask(connector.endpoint(address), [command]))?.replies[0]
  }

  /** The application's commands wait meanwhile, because its replies would count the marker's subscription. */
  async #publishMarker(next: ServerDescription, shard: string): Promise<void> {
    const { redis, session } = this.#parts
    const call = (name: string): Promise<unknown> => redis.send(ownCommand(shard + name, [this.#marker]))
    const ask = (command: string[]) => this.#unlessFailed(this.#ask(next, command))
    // This opens the connection for the marker before any command has to wait.
    await ask(['INFO', 'replication'])
    while (session.isInMulti) await this.#pause()
    this.#held = []
    try {
      await this.#unlessFailed(call('subscribe'))
      const receivers = await ask([`${shard}publish`, this.#marker, ''])
      if (typeof receivers !== 'number') throw receivers
    } finally {
      await this.#unlessFailed(call('unsubscribe')).finally(() => this.#release())
    }
  }

  /** The old connection can be ahead of the new one, whose copies of those messages must not be delivered again. */
  async #catchUp(): Promise<void> {
    const { redis, session, clock } = this.#parts
    if (this.#hasEnded || !this.#mayOverlap || !redis.isWritable || session.isInMulti) return
    const pong = redis.send(internalCommand('ping'))
    await within({ clock, ms: CATCH_UP_MS }, (late) => unlessAborted(pong, late)).catch(() => {})
  }

  #release(): void {
    const held = this.#held ?? []
    this.#held = undefined
    for (const [context, send] of held) context(send)
  }

  #checkMerger(): void {
    if (this.#merger.state === 'complete') this.#merged.resolve()
    else if (this.#merger.state === 'overflow') this.#failure.abort('too-slow')
  }

  #pause(): Promise<void> {
    return sleep(this.#parts.clock, POLL_MS, this.#failure.signal)
  }

  #unlessFailed<T>(work: Promise<T>): Promise<T> {
    return unlessAborted(work, this.#failure.signal)
  }

  #fail(reason: GapReason): never {
    this.#failure.abort(reason)
    throw new Error(`the handover has failed: ${reason}`)
  }
}
