import type { Readable } from 'node:stream'
import { changesData } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { Gate } from '../delivery/gate.js'
import type { SubscriberMove } from '../delivery/options.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { isMessage } from '../ioredis/input.js'
import { onResult } from '../ioredis/results.js'
import type { Input, Send, Stage, Status } from '../ioredis/stage.js'
import { serverOf } from '../server/description.js'
import { isMarker } from './channels.js'
import { type GapParts, type GapReason, GapReporter } from './gap.js'
import { Handover, type HandoverParts } from './handover.js'
import { OldConnection } from './old-connection.js'

/** The client's writes wait while a second connection to the old master is opened. */
const SECOND_CONNECTION_MS = 250

export interface SubscriberParts extends HandoverParts, GapParts {
  readonly gate: () => Gate
}

/** Keeps one client's messages complete when it moves to another master, and otherwise reports the gap. */
export class Subscriber implements Stage, SubscriberMove {
  readonly #parts: SubscriberParts
  readonly #gaps: GapReporter
  /** The connection that delivers the old master's messages once the client's own has closed, or why there is none. */
  #successor: OldConnection | GapReason = 'disconnected'
  #handover: Handover | undefined
  #isResubscribed = true

  constructor(parts: SubscriberParts) {
    this.#parts = parts
    this.#gaps = new GapReporter(parts)
  }

  send(command: Sendable, stream: unknown, next: Send): unknown {
    const { redis, gate } = this.#parts
    if (specOf(command).subscription && !redis.isSubscriber && !gate().isReplaying) this.#subscribing(command)
    if (!this.#handover) return next(command, stream)
    if (gate().isReplaying) this.#handover.restore(command)
    else this.#handover.follow(command)
    return this.#handover.send(command, stream, next)
  }

  input(_socket: Readable, next: Input): Input {
    return (chunk) => {
      if (chunk !== null && this.#parts.redis.isSubscriber) this.#gaps.read()
      return next(chunk)
    }
  }

  divert(data: unknown): boolean {
    if (!Array.isArray(data)) return false
    if (!this.#handover) return isMarker(data) && isMessage(data)
    if (!isMessage(data)) return false
    this.#handover.receive(data)
    return true
  }

  status(status: Status): void {
    if (status === 'closing' && this.#parts.redis.status === 'ready') this.#lost()
    else if (status === 'end') {
      this.#handover?.end('disconnected')
      this.#gaps.ended()
    }
  }

  async leave(unanswered: readonly Item[]): Promise<void> {
    const { redis, connector, session, clock } = this.#parts
    const { socket, options } = redis
    const server = serverOf(socket)
    if (!socket?.writable || !redis.isSubscriber || !options.autoResubscribe || redis.isEnding) return
    if (this.#handover && !this.#handover.hasDiverged) return
    if (!server?.replication) {
      this.#successor = 'not-permitted'
      return
    }
    const { commands } = connector.watch.facts
    const isOccupied = ({ command }: Item): boolean => {
      const { control, mayBlock } = specOf(command)
      return mayBlock || control !== undefined || changesData(commands, command)
    }
    if (!session.isInMulti && !unanswered.some(isOccupied)) {
      connector.detach(() => {
        const old = new OldConnection(socket)
        redis.redirectInput(old.receive)
        this.#successor = old
      })
      return
    }
    // Only closing this connection withdraws a paused write. A paused node sends no messages, so another one can take over.
    const { bytesRead } = socket
    const limit = { clock, ms: connector.watch.withLatency(SECOND_CONNECTION_MS) }
    const second = await OldConnection.open(connector.endpoint(server.address), limit, redis.subscriptions).catch(
      () => {},
    )
    if (!second) return
    if (socket.destroyed || connector.leadsTo !== 'wrong') second.socket.destroy()
    else
      socket.prependOnceListener('close', () => {
        if (socket.readableEnded && socket.bytesRead === bytesRead) this.#successor = second
        else second.socket.destroy()
      })
  }

  resubscribed(): void {
    this.#isResubscribed = true
    if (this.#handover) this.#handover.resubscribed()
    else this.#gaps.resumed()
  }

  #subscribing(first: Sendable): void {
    this.#gaps.subscribing()
    onResult(first, (error) => error || this.#handover || this.#gaps.subscribed())
  }

  #lost(): void {
    const { redis, gate } = this.#parts
    const server = serverOf(redis.socket)
    const successor = this.#successor
    this.#successor = 'disconnected'
    this.#isResubscribed = false
    this.#handover?.end('disconnected')
    if (!redis.isSubscriber || !redis.options.autoResubscribe || !server) return
    this.#gaps.interrupted(server.address)
    if (typeof successor === 'string') {
      this.#gaps.missed(successor)
      return
    }
    const handover: Handover = new Handover(this.#parts, successor, server, {
      changedOver: (gap) => {
        if (gap) this.#gaps.missed(gap)
        const isEarly = gap === 'not-replicated' && !handover.hasDiverged && !successor.isDrained
        if (this.#isResubscribed && !redis.isEnding) this.#gaps.resumed(isEarly)
      },
      ended: () => {
        this.#handover = undefined
      },
    })
    this.#handover = handover
    for (const { command } of [...redis.queues.all, ...gate().held]) handover.follow(command)
  }
}
