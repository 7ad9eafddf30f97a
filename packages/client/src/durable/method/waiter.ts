import { type Clock, nextTick } from '../../base/clock.js'
import { type Backoff, backoffMs } from '../../base/reconnect-delay.js'
import { sleep } from '../../base/sleep.js'
import type { TopologyConnector } from '../../connection/connector.js'
import type { Delivery } from '../../delivery/delivery.js'
import { endsConnection } from '../../delivery/refusal.js'
import type { Adapter } from '../../ioredis/adapter.js'
import { ownCommand } from '../../ioredis/command.js'
import { isReplyError } from '../../ioredis/results.js'
import type { ReplicaCount } from '../../options/once.js'
import type { Count, ReplicaCounter } from '../../replication/replica-counter.js'
import { type Cover, WAIT_SLICE_MS, WaitLoop } from '../../replication/wait-loop.js'
import { abilitiesOf, serverOf, versionInHello } from '../../server/description.js'
import type { WriteTracker } from '../../writes/tracker.js'
import type { WaitResult } from './verdict.js'

const CHANNEL = '__switchmaster__:durable'
const MORE_THAN_ANY_CLUSTER = 1_000_000
const POLL_BACKOFF: Backoff = { firstMs: 2, maxMs: 50 }

/** How long the reply to WAIT may take beyond a call's timeout. */
const GRACE_MS = 1000

const NONE_MISSING: Count = { required: 0, reached: 0 }

const isDemoted = (error: Error): boolean =>
  error.message.startsWith('ERR WAIT cannot be used with') || endsConnection(error)

interface WaiterParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector | undefined
  readonly delivery?: Delivery | undefined
  readonly writes?: WriteTracker | undefined
  /** The monitor of the application's client, and not of this connection. */
  readonly waits?: Delivery['waits'] | undefined
  readonly counter: ReplicaCounter
  readonly replicas: ReplicaCount
  readonly clock: Clock
}

interface Call {
  readonly ticket: number
  /** How long the replicas may take, from `since` on. */
  readonly timeoutMs: number
  since: number
  settle(result: WaitResult): void
}

/**
 * Runs the {@link WaitLoop} for the calls of `durable()` that require the same replicas. Their writes went on another
 * connection, so a round covers them in one of these ways:
 *
 * | method | for | how |
 * |---|---|---|
 * | `hello`, then `ping` | Redis before 7.2 | WAIT covers the master's offset as of the connection's last command. |
 * | `publish` | later servers | WAIT covers only what the connection has propagated, so it publishes an empty message. |
 * | `poll` | the same, for a user who may not publish | INFO lists the offset that each replica has acknowledged. |
 */
export class Waiter {
  readonly #parts: WaiterParts
  readonly #loop: WaitLoop
  readonly #calls = new Set<Call>()
  #method: 'hello' | 'ping' | 'publish' = 'hello'
  /** The socket that has answered the last round. */
  #socket: object | undefined
  /** The last ticket of the outstanding round; `undefined` while no call waits. */
  #sent: number | undefined
  #polls = 0

  constructor(parts: WaiterParts) {
    this.#parts = parts
    this.#loop = new WaitLoop(parts.clock)
  }

  /** Waits `timeoutMs` for the replicas to hold what the master has now, and somewhat over `limitMs` for the master. */
  wait(timeoutMs: number, limitMs: number): Promise<WaitResult> {
    const { redis, connector, counter, replicas, clock } = this.#parts
    const { promise, resolve } = Promise.withResolvers<WaitResult>()
    const settle = (result: WaitResult): void => {
      this.#calls.delete(call)
      cancel()
      resolve(result)
    }
    const call: Call = { ticket: this.#loop.issueForRead(), timeoutMs, since: clock.now(), settle }
    const graceMs = connector?.watch.withLatency(GRACE_MS) ?? GRACE_MS
    let cancel = clock.after(limitMs + WAIT_SLICE_MS, () => {
      // The replicas have not even acknowledged the earlier write, whose WAIT is not sliced.
      const isBehind = !counter.readsOffsets && redis.status === 'ready' && call.ticket > Number(this.#sent)
      if (isBehind) return settle(this.#counted({ required: counter.available(replicas).required, reached: 0 }))
      const cause = new Error(`no reply to WAIT within ${limitMs + graceMs} ms`)
      cancel = clock.after(graceMs - WAIT_SLICE_MS, () => settle(this.#failed(cause, this.#socket)))
    })
    this.#calls.add(call)
    if (this.#sent === undefined) nextTick(() => void this.#run())
    this.#sent ??= call.ticket
    return promise
  }

  async #run(): Promise<void> {
    while (this.#calls.size > 0) {
      this.#sent = this.#loop.issued
      const { status, socket } = this.#parts.redis
      const [calls, sentOn] = [[...this.#calls], status === 'ready' ? socket : undefined]
      const failure = await this.#round(calls).catch((cause: unknown) => this.#failed(cause, sentOn))
      if (!failure) continue
      for (const call of calls) call.settle(failure)
      this.#restart()
    }
    this.#sent = undefined
  }

  /** Settles the calls that one round decides, or returns the result for all that it was sent for. */
  async #round(calls: readonly Call[]): Promise<WaitResult | undefined> {
    const { redis, connector, delivery, writes, waits, counter, replicas, clock } = this.#parts
    const [loop, isPolling] = [this.#loop, this.#method === 'publish' && !counter.permissions.allows('publish')]
    const deadline = calls.reduce((first, call) => Math.min(first, call.since + call.timeoutMs), Infinity)
    // Without an offset, each slice would wait for newer writes than the last, and never catch a replica that lags.
    const ms = Math.max(1, Math.min(Math.ceil(deadline - clock.now()), counter.readsOffsets ? WAIT_SLICE_MS : Infinity))
    const round = isPolling
      ? loop.next((offset) => counter.poll(replicas, offset), undefined)
      : loop.next((offset) => counter.round(replicas, ms, offset, writes?.offer), this.#cover())
    const { replies, socket, at } = await exchange(redis, round.commands, clock)
    // A connection to a replaced master stays open until it has answered what it was sent.
    if (connector?.leadsTo === 'wrong') return { type: 'replaced' }
    if (socket !== this.#socket) for (const call of calls) call.since = Math.max(call.since, at)
    if (socket !== (this.#socket ?? socket)) return void this.#restart()
    this.#socket = socket
    const { confirmed } = loop
    const { error } = round.read(replies)
    if (error && delivery && isDemoted(error)) {
      // No other command of a round is refused by a replica, so the next round would be sent there again.
      delivery.changeover.refused()
      return { type: 'replaced' }
    }
    if (error) throw error
    if (loop.confirmed > confirmed) waits?.confirmed(replicas)
    else if (loop.shortage) waits?.unconfirmed(replicas, loop.shortage)
    const now = clock.now()
    for (const call of this.#calls) {
      const count = loop.countOf(call.ticket)
      if (call.ticket <= loop.confirmed) call.settle(this.#counted(NONE_MISSING))
      else if (count && now >= call.since + call.timeoutMs) call.settle(this.#counted(count))
      // The time behind a round that has succeeded was not spent waiting for replicas.
      else if (!count && !loop.shortage) call.since = Math.min(now, call.since + WAIT_SLICE_MS)
    }
    if (!loop.shortage || this.#calls.size === 0) this.#polls = 0
    else if (isPolling) {
      // Replicas acknowledge once a second, unless a WAIT that cannot be satisfied makes the master ask them.
      redis.send(ownCommand('wait', [MORE_THAN_ANY_CLUSTER, 1])).catch(() => {})
      await sleep(clock, backoffMs(POLL_BACKOFF, this.#polls++))
    }
    return undefined
  }

  #cover(): Cover {
    const method = this.#method
    return {
      command: method === 'publish' ? [method, CHANNEL, ''] : [method],
      read: (reply) => {
        const isError = reply instanceof Error
        if (method === 'publish' && isError) return this.#parts.counter.permissions.note(method, reply) ? false : reply
        if (isError) this.#method = 'publish'
        else if (method === 'hello')
          this.#method = abilitiesOf(versionInHello(reply)).waitCoversAllWrites ? 'ping' : 'publish'
        return this.#method === method || this.#method === 'ping'
      },
    }
  }

  #restart(): void {
    this.#loop.restart()
    this.#socket = undefined
    if (this.#method === 'ping') this.#method = 'hello'
  }

  #counted(count: Count): WaitResult {
    return { type: 'counted', count, server: serverOf(this.#socket) }
  }

  #failed(cause: unknown, sentOn: object | undefined): WaitResult {
    const { status, socket } = this.#parts.redis
    return { type: 'failed', cause, isConnectionLost: status !== 'ready' || socket !== (sentOn ?? socket) }
  }
}

/** Rejects unless one socket has answered every command. `at` is the time of the first reply. */
const exchange = async (redis: Adapter, commands: readonly (readonly string[])[], clock: Clock) => {
  let first: { readonly socket: object | undefined; readonly at: number } | undefined
  const replies = await Promise.all(
    commands.map(async ([name = '', ...args]) => {
      const reply = await redis.send(ownCommand(name, args)).catch((error: unknown) => {
        if (isReplyError(error)) return error
        throw error
      })
      first ??= { socket: redis.socket, at: clock.now() }
      if (first.socket !== redis.socket) throw new Error('the connection was lost')
      return reply
    }),
  )
  return { replies, socket: first?.socket, at: first?.at ?? 0 }
}
