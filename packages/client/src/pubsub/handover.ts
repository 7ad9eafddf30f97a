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
import { ownCommand, type Sendable, stopTimeout } from '../ioredis/command.js'
import type { Message } from '../ioredis/input.js'
import { delayReply } from '../ioredis/results.js'
import type { Send } from '../ioredis/stage.js'
import { hasInherited } from '../replication/lineage.js'
import { type ServerDescription, serverOf } from '../server/description.js'
import { isDenied } from '../server/exchange.js'
import { parseReplication, type ReplicationInfo } from '../server/replication.js'
import type { Session } from '../session/session.js'
import { asksForNotifications, HANDOVER_CHANNEL, isNotification } from './channels.js'
import type { GapReason } from './gap.js'
import { Merger } from './merger.js'
import type { OldConnection } from './old-connection.js'

/** The switchovers and the failover hook wait for 15 s, which begin a few seconds later than this. */
const HANDOVER_MS = 20_000

/** The time within which they demote the old master. New messages wait for this long if no one does. */
const DEMOTION_MS = 3000

/** The time within which they disconnect its publishers. After it, the client changes over anyway, and reports a gap. */
const DRAIN_MS = 10_000

const POLL_MS = 50

/** The limit for the new connection to catch up with the old one after a failure. */
const CATCH_UP_MS = 1000

export interface HandoverParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly session: Session
  readonly clock: Clock
}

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
 * reconnects as usual, but delivers from the old connection until a marker has arrived on both.
 */
export class Handover {
  readonly #parts: HandoverParts
  readonly #old: OldConnection
  readonly #from: ServerDescription
  readonly #onEnd: (gap: GapReason | undefined) => void
  readonly #marker = `${HANDOVER_CHANNEL}:${randomUUID()}`
  readonly #merger = new Merger(this.#marker)
  /** Its reason is the {@link GapReason}. */
  readonly #failure = new AbortController()
  readonly #resubscribed = Promise.withResolvers<void>()
  readonly #merged = Promise.withResolvers<void>()
  readonly #ended = Promise.withResolvers<void>()
  #next: ServerDescription | undefined
  #hasEnded = false
  /** Whether the old connection has delivered what it was sent before the handover. */
  #hasCaughtUp = false
  #hasNotifications: boolean
  /** Whether both connections can have received the same message. */
  #mayOverlap = true
  /** Resolves when the application's last change of its subscriptions has taken effect. */
  #lastChange: Promise<void> = Promise.resolve()
  /** The commands that wait while the client's connection has the marker's subscription. */
  #held: Array<readonly [Context, () => unknown]> | undefined

  constructor(parts: HandoverParts, old: OldConnection, from: ServerDescription, onEnd: (gap?: GapReason) => void) {
    this.#parts = parts
    this.#old = old
    this.#from = from
    this.#onEnd = onEnd
    this.#hasNotifications = parts.redis.subscriptions.some(({ args }) => args.some(asksForNotifications))
    void old.ended.then((reason) => this.#merger.state === 'complete' || this.#failure.abort(reason))
    void this.#run()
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
    } else this.#merger.fromNew(message)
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

  /**
   * Applies a change of the application's subscriptions. A new one is needed on the old connection too. An ended one stays
   * there, because messages from before its end may still arrive, so its reply waits for the end of the handover. So does
   * that of PING, by which an application makes sure that it has all earlier messages.
   */
  follow(command: Sendable): void {
    const { subscription, name } = specOf(command)
    if ((!subscription && name !== 'ping') || command.isOwn) return
    const { promise: ended } = this.#ended
    const applied =
      subscription === 'subscribe' ? Promise.race([this.#old.send([command], { mayBeDenied: true }), ended]) : ended
    const inOrder = this.#lastChange.then(() => applied)
    this.#lastChange = inOrder
    delayReply(command, () => {
      stopTimeout(command)
      return inOrder
    })
  }

  /** Delivers the messages that have waited, and returns to the client's own connection. */
  end(gap: GapReason | undefined): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#failure.abort(gap)
    this.#old.socket.destroy()
    this.#ended.resolve()
    for (const message of this.#merger.takeRest(this.#mayOverlap)) this.#parts.redis.emitMessage(message)
    this.#release()
    this.#onEnd(gap ?? (this.#hasNotifications ? 'notifications' : undefined))
  }

  async #run(): Promise<void> {
    const stopTimer = this.#parts.clock.after(HANDOVER_MS, () => this.#failure.abort('too-slow'))
    try {
      await this.#handOver()
      this.end(undefined)
    } catch (error) {
      this.#failure.abort(error instanceof Error && isDenied(error) ? 'not-permitted' : 'disconnected')
      this.#old.socket.destroy()
      await this.#catchUp()
      this.end(this.#failure.signal.reason)
    } finally {
      stopTimer()
    }
  }

  async #handOver(): Promise<void> {
    const { redis } = this.#parts
    void this.#old.send([]).then(() => {
      this.#hasCaughtUp = true
    })
    // The client is in the middle of closing its connection, which is no time to call the application's listeners.
    await undefined
    this.#old.listen((message) => {
      const isLateNotification = this.#hasCaughtUp && isNotification(message)
      this.#hasNotifications ||= isLateNotification
      if (!isLateNotification && this.#merger.fromOld(message)) redis.emitMessage(message)
      this.#checkMerger()
    })
    await this.#unlessFailed(this.#resubscribed.promise)
    const next = this.#next
    if (!next?.replication) return this.#fail('not-permitted')
    // No pattern matches a shard channel, so no other subscriber sees the marker.
    const shard = this.#from.abilities.hasShardChannels && next.abilities.hasShardChannels ? 's' : ''
    const isListening = this.#old.send([{ name: `${shard}subscribe`, args: [this.#marker] }])
    await this.#awaitReplication(next.replication)
    await this.#unlessFailed(isListening)
    const isDrained = await this.#awaitDrain()
    await this.#publishMarker(next, shard)
    await this.#unlessFailed(this.#merged.promise)
    if (relayOf(await this.#inspect(), next.replication) !== 'follows') this.#fail('not-replicated')
    if (!isDrained) this.#fail('too-slow')
    this.#failure.signal.throwIfAborted()
  }

  /** Waits until the old master follows the next one. If it does not, its backlog is still read to the end. */
  async #awaitReplication(next: ReplicationInfo): Promise<void> {
    const { clock } = this.#parts
    for (const startedAt = clock.now(); ; await this.#pause()) {
      const old = await this.#inspect()
      const relay = relayOf(old, next)
      if (relay === 'follows') return
      const isOverdue = clock.now() - startedAt > (old.role === 'master' ? DEMOTION_MS : 2 * DEMOTION_MS)
      if (this.#hasCaughtUp && (relay === 'never' || isOverdue)) {
        // The old master may have followed the next one between two polls, and then have been promoted again.
        this.#mayOverlap = old.history === next.history || old.formerHistory === next.history
        this.#fail('not-replicated')
      }
    }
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
    const { connector } = this.#parts
    const { socket } = this.#old
    for (let silences = 0; silences < 2; await this.#pause()) {
      const { bytesRead } = socket
      const asked = connector.watch.inspector.ask(connector.endpoint(this.#from.address), [['INFO', 'replication']])
      const inspection = await this.#unlessFailed(asked)
      const [info] = inspection?.replies ?? []
      if (info instanceof Error) throw info
      if (inspection) return parseReplication(String(info))
      silences = socket.bytesRead === bytesRead ? silences + 1 : 0
    }
    return this.#fail('disconnected')
  }

  /** The application's commands wait meanwhile, because its replies would count the marker's subscription. */
  async #publishMarker({ address }: ServerDescription, shard: string): Promise<void> {
    const { redis, connector, session } = this.#parts
    const call = (name: string): Promise<unknown> => redis.send(ownCommand(shard + name, [this.#marker]))
    const ask = (command: string[]) =>
      this.#unlessFailed(connector.watch.inspector.ask(connector.endpoint(address), [command]))
    // This opens the connection for the marker before any command has to wait.
    await ask(['INFO', 'replication'])
    while (session.isInMulti) await this.#pause()
    this.#held = []
    try {
      await this.#unlessFailed(call('subscribe'))
      const [receivers] = (await ask([`${shard}publish`, this.#marker, '']))?.replies ?? []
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
