import { channel } from 'node:diagnostics_channel'
import { type Address, formatAddress, sameAddress } from '../base/address.js'
import type { ClientEventBase } from '../base/client-name.js'
import { type Clock, nextTick, timeOfDay } from '../base/clock.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Adapter } from '../ioredis/adapter.js'
import { isStaleMaster, watchStaleMaster } from './stale-master.js'

/**
 * Why a subscriber may have missed messages.
 *
 * - `disconnected`: its connection has ended, for example in a crash.
 * - `not-replicated`: the old master did not follow the new one in time, or needed a full resync. A replaced master
 *   that could still have publishers is reported once more when it has been demoted.
 * - `not-permitted`: its Redis user lacks a permission for the handover, or for a subscription on the new master.
 * - `too-slow`: the handover ran out of time or memory.
 * - `notifications`: all published messages have arrived, but keyspace notifications cannot be handed over.
 */
export type GapReason = 'disconnected' | 'not-replicated' | 'not-permitted' | 'too-slow' | 'notifications'

/** The event `message-gap` of a client, and the message on the channel `switchmaster:message-gap`. */
export interface MessageGapEvent extends ClientEventBase {
  readonly reason: GapReason
  /** Messages that were published between `since` and `until`, which are `Date.now()` values, may be missing. */
  readonly since: number
  readonly until: number
}

export interface GapParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly clock: Clock
  /** For how many milliseconds the event loop has waited for input so far. */
  readonly idleMs: () => number
}

/** A message is in transit for a while, and the sentinels notice a promotion up to a second late. */
const MARGIN_MS = 2000

/** A loop that has waited this long had nothing to read. A shorter wait can be the pause between two packets. */
const IDLE_MS = 2

/** In a switchover, other libraries publish on the old master for up to this long, and a subscriber that has left misses that. */
const PUBLISHERS_MS = 3000

const gaps = channel('switchmaster:message-gap')

/** Tells the application for which period one subscriber may have missed messages. Interruptions in a row are one gap. */
export class GapReporter {
  readonly #parts: GapParts
  /** The subscriber has every message that its node had sent by this time. */
  #caughtUpAt = 0
  #lastRead = { at: 0, idleMs: 0 }
  #open: { since: number; readonly node: Address | undefined; reason?: GapReason } | undefined
  #cancelReport = (): void => {}
  /** The replaced masters that may still have publishers, by address. */
  readonly #watched = new Map<string, AbortController>()

  constructor(parts: GapParts) {
    this.#parts = parts
  }

  /** The client asks for its first subscription. */
  subscribing(): void {
    this.#caughtUpAt = this.#parts.clock.now()
  }

  /** The server has confirmed the subscriptions. Publishers may still be on the master of an earlier failover. */
  subscribed(): void {
    const { watch } = this.#parts.connector
    if (!watch.isFailingOver) for (const node of watch.replicas.filter(isStaleMaster)) this.#watch(node)
  }

  /** Bytes have arrived. They may be old if the subscriber is behind, but a process with a backlog is never idle. */
  read(): void {
    const last = this.#lastRead
    this.#lastRead = { at: this.#parts.clock.now(), idleMs: this.#parts.idleMs() }
    if (this.#lastRead.idleMs - last.idleMs >= IDLE_MS) this.#caughtUpAt = Math.max(this.#caughtUpAt, last.at)
  }

  /** The connection to this node has ended. That is no gap unless {@link missed} follows. */
  interrupted(node: Address | undefined): void {
    this.#cancelReport()
    this.#open ??= { since: this.#caughtUpAt, node }
  }

  missed(reason: GapReason): void {
    if (this.#open && (this.#open.reason ?? 'notifications') === 'notifications') this.#open.reason = reason
  }

  /** The subscriber gets the messages of the current master again. It may have left a demoted one ahead of its publishers. */
  resumed(mayLeavePublishers = false): void {
    this.#cancelReport()
    if (!mayLeavePublishers && this.#open?.reason !== 'not-permitted') this.#report()
    else this.#cancelReport = this.#parts.clock.after(PUBLISHERS_MS, () => this.#report())
  }

  ended(): void {
    this.#cancelReport()
    for (const watching of this.#watched.values()) watching.abort()
  }

  /** Reports another gap for what is published from now on, on a node that has been replaced and is still a master. */
  #watch(node: Address): void {
    const { redis, connector, clock } = this.#parts
    const key = formatAddress(node)
    if (this.#watched.has(key) || !connector.isForMaster || sameAddress(node, connector.watch.master)) return
    const [since, watching] = [clock.now(), new AbortController()]
    const report = (): void => {
      if (this.#open) {
        this.#open.since = Math.min(this.#open.since, since)
        this.missed('not-replicated')
      } else if (redis.isSubscriber && !watching.signal.aborted) this.#emit('not-replicated', since)
    }
    this.#watched.set(key, watching)
    const forget = (): void => void this.#watched.delete(key)
    watchStaleMaster(this.#parts, node, watching.signal, report).then(forget, forget)
  }

  #report(): void {
    const { watch, target } = this.#parts.connector
    const gap = this.#open
    this.#open = undefined
    if (!gap?.reason) return
    // In a partition, the old master goes on sending while others already publish on the new one.
    const hasMoved = target !== undefined && !sameAddress(target, gap.node)
    const promotedAt = hasMoved ? watch.facts.masterSince({ address: target, epoch: watch.topology.epoch }) : Infinity
    this.#emit(gap.reason, Math.min(gap.since, promotedAt))
    if (gap.reason === 'notifications') return
    if (gap.node) this.#watch(gap.node)
    this.subscribed()
  }

  #emit(reason: GapReason, since: number): void {
    const { redis, connector, clock } = this.#parts
    const { watch, access } = connector
    const until = timeOfDay()
    const lastedMs = clock.now() - since + watch.withLatency(MARGIN_MS)
    const { masterName } = access.settings
    const event: MessageGapEvent = {
      masterName,
      clientName: redis.name,
      reason,
      since: Math.floor(until - lastedMs),
      until,
    }
    nextTick(() => {
      gaps.publish(event)
      redis.emit('message-gap', event)
    })
  }
}
