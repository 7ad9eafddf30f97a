import { afterReading } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { Limit } from '../base/within.js'
import { blocks } from '../commands/blocking.js'
import { changesData } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { Owner } from '../connection/connector.js'
import { mayBeHeldOpen } from '../connection/held-open.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { aroundResult } from '../ioredis/results.js'
import type { GateInput } from './failover.js'
import type { Gate } from './gate.js'
import type { DeliveryOptions, Departure } from './options.js'

/**
 * How long the replies of a master that still responds are awaited before its connection is closed. A master that a
 * switchover has paused replies READONLY only after the promotion.
 */
const DRAIN_MS = 500

/** Only the old master's reply shows whether its subscribers have got a message, so that is awaited this many times longer. */
const MESSAGE_DRAINS = 4

/** On a connection that a child process holds open, paused commands wait this long for a refusal or for its end. */
const HELD_OPEN_MS = 1400

/** How often a replaced master that owes replies is asked whether it has been demoted. */
const DEMOTION_POLL_MS = 5

/**
 * Why a connection is left, from the weakest reason to the strongest. A connection to a `replaced` master is kept if that
 * node becomes the master again. One that has `refused` a command is not. `unwanted`: the application wants a new one.
 */
const REASONS = ['replaced', 'refused', 'unwanted'] as const
type Reason = (typeof REASONS)[number]

/** Sentinel promotes a replica this long after it has announced its choice, at the earliest. */
const PROMOTION_MS = 53

/** A reply that arrives within this time after the announcement was sent before the promotion. */
const PROMPT_MS = 40

/** With more commands than this in flight, the replica may lag too far behind for that reasoning. */
export const MOST_PROMPT_COMMANDS = 1000

/** When a reply arrives: outside of a failover, certainly before its promotion, or perhaps after it. */
export type ReplyTiming = 'steady' | 'prompt' | 'late'

export interface ChangeoverParts
  extends Pick<
    DeliveryOptions,
    'redis' | 'connector' | 'policy' | 'failover' | 'clock' | 'reading' | 'subscriberMove'
  > {
  readonly gate: Gate
  /** What later writes have to wait for. */
  readonly unfinished: () => GateInput['unfinished']
  /** Gets the commands that were written and have never left the process. */
  readonly takenBack: (items: readonly Item[]) => void
  /** Called when the connected master is about to be replaced, and again when it has been. */
  readonly failingOver: () => void
}

/**
 * Moves one client from the master that is being replaced to the next one. It tells the gate what the client sees, lets
 * the old node reply to what is in flight, and then closes the connection.
 */
export class Changeover implements Owner {
  readonly #parts: ChangeoverParts
  /** The strongest reason so far, while the connection is being left. */
  #reason: Reason | undefined
  #isReplaced = false
  #isFailingOver = false
  #promptUntil = 0
  #switchedAt: number
  /** How many bytes had arrived when this side of the connection was closed. */
  #halfClosedAt: number | undefined
  /** Whether the last connection has ended in a planned move. */
  hasMoved = false
  #stopDraining: () => void = () => {}
  readonly #subscribers: MovingSubscribers
  /** Defined while this client waits for the subscribers of its process. */
  #stopWaiting: (() => void) | undefined

  constructor(parts: ChangeoverParts) {
    this.#parts = parts
    this.#switchedAt = parts.connector.watch.switchedAt
    this.#subscribers = MovingSubscribers.of(parts.connector.watch)
  }

  get replyTiming(): ReplyTiming {
    if (!this.#isFailingOver) return 'steady'
    const { failover, clock } = this.#parts
    // Without a fence the application has chosen to write to the old master until the switch.
    return this.#isReplaced || (failover.fence !== 'off' && clock.now() >= this.#promptUntil) ? 'late' : 'prompt'
  }

  /** The topology has changed, or what this client waits for. */
  reconsider(): void {
    const { connector, redis, gate, failingOver, clock, reading } = this.#parts
    const input = this.#input()
    const [wasFailingOver, wasReplaced] = [this.#isFailingOver, this.#isReplaced]
    if (connector.leadsTo !== 'none') {
      this.#isReplaced = connector.leadsTo === 'wrong'
      this.#isFailingOver = this.#isReplaced || connector.watch.isFenced
    }
    const hasBegun = this.#isFailingOver && !wasFailingOver
    const isAhead = connector.watch.isChoiceFresh && redis.queues.inFlight.length <= MOST_PROMPT_COMMANDS
    if (hasBegun) this.#promptUntil = clock.now() + (isAhead ? Math.min(PROMPT_MS, PROMOTION_MS - reading.unreadMs) : 0)
    if (hasBegun || (this.#isReplaced && !wasReplaced)) failingOver()
    if (connector.isForMaster) gate.update(input)
    else void this.#renewAfterSwitch()
    connector.takeBack()
    if (input.connection === 'wrong') void this.#leave('replaced')
    if (connector.hasNews) redis.reconnectNow()
  }

  /** Sentinel closes a replica's connections when it repoints it, and one that is held open would only fall silent. */
  async #renewAfterSwitch(): Promise<void> {
    const { connector, redis } = this.#parts
    const { socket } = redis
    if (this.#switchedAt === connector.watch.switchedAt) return
    this.#switchedAt = connector.watch.switchedAt
    const isInUse = (): boolean => redis.socket === socket && redis.status === 'ready' && connector.leadsTo === 'right'
    if (isInUse() && (await mayBeHeldOpen(socket, connector.access)) && isInUse()) this.reconnect()
  }

  takenBack(writes: number): void {
    const { redis } = this.#parts
    const items = redis.queues.takeUnsent(writes)
    redis.database = items[0]?.select ?? redis.database
    this.#parts.takenBack(items)
  }

  mustAwaitReply(writes: number): boolean {
    const { redis, connector } = this.#parts
    const unsent = redis.queues.unsent(writes)
    const first = redis.queues.inFlight.peekFront()
    if (first === undefined || first === unsent[0]) return false
    // After CLIENT REPLY OFF, no reply would end the wait.
    if (specOf(first.command).name === 'client' && /^reply$/i.test(String(first.command.args[0]))) return false
    return unsent.some(({ command }) => changesData(connector.watch.facts.commands, command))
  }

  /** Replaces a connection to the right node, once it has replied to what is in flight. */
  reconnect(): void {
    void this.#leave('unwanted')
    this.reconsider()
  }

  /** Replaces a connection on which a blocking command keeps withheld replies from their callers. */
  unblock(): void {
    const { connector, redis } = this.#parts
    if (connector.leadsTo === 'right' && redis.queues.in('in-flight').some(({ command }) => blocks(command)))
      this.reconnect()
  }

  /** The node has refused a command because it is not the master. */
  refused(): void {
    if (this.#reason === 'refused') return
    this.#parts.connector.watch.refresh()
    void this.#leave('refused')
    this.reconsider()
  }

  /** A subscriber's retry policy expects no more replies from the old master, whatever ioredis has in flight. */
  async handOver(): Promise<void> {
    const { connector, redis, subscriberMove } = this.#parts
    const { socket } = redis
    // The caller may be handling a reply, and the rest of that packet is handled first.
    await undefined
    if (redis.status === 'ready' && connector.watch.oldMasterAnswers) await subscriberMove?.leave([])
    if (redis.socket === socket) connector.halfClose()
  }

  async #leave(reason: Reason): Promise<void> {
    const { connector, redis, clock, failover } = this.#parts
    const isUnderWay = this.#reason !== undefined
    if (REASONS.indexOf(reason) >= REASONS.indexOf(this.#reason ?? 'replaced')) this.#reason = reason
    if (isUnderWay) return
    const { socket, queues } = redis
    const isOver = () => redis.socket !== socket || redis.status !== 'ready'
    const responds = !isOver() && (reason !== 'replaced' || connector.watch.oldMasterAnswers)
    if (this.#isSubscriber) this.#subscribers.add(this)
    let heldOpenUntil = Number.NEGATIVE_INFINITY
    const isHeldOpen = (): boolean => clock.now() < heldOpenUntil && !isOver() && queues.has('in-flight')
    const first = queues.inFlight.peekFront()
    if (responds && first && (reason === 'refused' || !blocks(first.command))) {
      const drained = this.#drain(1, queues.inFlight.peekBack())
      if (reason === 'replaced') {
        const limitMs = Math.min(connector.watch.withLatency(HELD_OPEN_MS), 0.7 * failover.fenceTimeoutMs)
        const deadline = clock.now() + limitMs
        void mayBeHeldOpen(socket, connector.access).then((isHeld) => {
          if (isHeld) heldOpenUntil = deadline
        })
        void this.#endDrainIfPaused(drained)
      }
      await drained
      // A refusal comes sooner than the end of such a connection, but a named one is closed before it can be refused.
      while (isHeldOpen() && socket?.writable && !redis.options.connectionName) await sleep(clock, DEMOTION_POLL_MS)
    }
    // The caller may be handling a reply, and the rest of that packet is handled first.
    else if (reason !== 'replaced' || this.#isSubscriber) await undefined
    if (responds && !isOver() && this.#isSubscriber && (connector.leadsTo === 'wrong' || this.#reason === 'refused'))
      await this.#parts.subscriberMove?.leave(queues.in('in-flight'))
    if (responds && !isOver() && connector.leadsTo === 'wrong' && (queues.has('in-flight') || this.#isSubscriber)) {
      // A server that reads the end of its input has sent every message and reply so far. It then frees a blocked or paused
      // client without executing the rest.
      this.#halfClosedAt = socket?.bytesRead
      connector.halfClose()
      await this.#drain(0.5)
      // The server scripts cancel the child that holds the connection open.
      while (isHeldOpen()) await sleep(clock, DEMOTION_POLL_MS)
      for (let left = MESSAGE_DRAINS; left > 0 && !isOver() && this.#parts.policy.awaitsMessage?.(); left--)
        await this.#drain(1)
    }
    // Another connection may have taken its place meanwhile, or its node may be the master again.
    if (redis.socket !== socket || this.#reason === undefined) return
    if (this.#reason !== 'replaced' || connector.leadsTo === 'wrong' || !socket?.writable) connector.drop()
    else {
      this.#reason = undefined
      this.#subscribers.delete(this)
    }
  }

  /** The connection is lost. */
  lost(): Departure {
    const { socket } = this.#parts.redis
    const isRestUnexecuted = socket?.readableEnded === true && socket.bytesRead === this.#halfClosedAt
    const isPlanned = this.#reason !== undefined || this.#isFailingOver
    this.hasMoved = isPlanned
    const departure = { isPlanned, isReplaced: this.#isReplaced, isRestUnexecuted }
    if (this.#isSubscriber) this.#subscribers.add(this)
    this.#stopDraining()
    this.#stopWaiting?.()
    this.#stopWaiting = undefined
    this.#reason = undefined
    this.#halfClosedAt = undefined
    this.#isReplaced = false
    this.#isFailingOver = false
    return departure
  }

  /** The next connection is ready. */
  ready(): void {
    const { redis, connector, gate, clock } = this.#parts
    const arrived = (): void => {
      this.#stopWaiting = undefined
      this.reconsider()
    }
    const limit = { clock, ms: connector.watch.withLatency(SUBSCRIBERS_MS) }
    if (gate.isClosed) this.#stopWaiting = this.#subscribers.wait(this, limit, arrived)
    void this.#resubscribed()
    gate.ready(connector.isForMaster ? this.#input() : undefined)
    redis.keepSubscriptions(() => this.#subscribing)
  }

  ended(): void {
    this.#subscribers.delete(this)
  }

  get #isSubscriber(): boolean {
    const { connector, redis } = this.#parts
    return connector.isForMaster && redis.isSubscriber
  }

  get #subscribing(): readonly Item[] {
    const { redis, gate } = this.#parts
    return [...gate.held, ...redis.queues.all].filter(({ command }) => specOf(command).subscription === 'subscribe')
  }

  async #resubscribed(): Promise<void> {
    const { redis, subscriberMove } = this.#parts
    const { socket } = redis
    // ioredis subscribes again in the call that has reported the connection as ready.
    await undefined
    await Promise.all(this.#subscribing.map(({ command }) => replyTo(command)))
    if (redis.socket === socket && redis.status === 'ready') subscriberMove?.resubscribed()
    if (this.#reason === undefined) this.#subscribers.delete(this)
  }

  #input(): GateInput {
    const { connector, redis, policy, unfinished } = this.#parts
    const { isFenced, isOverdue, isIsolated, lease } = connector.watch
    // A connection to the right node counts once its handshake is over. Any other is left before that.
    const leadsTo = connector.leadsTo === 'right' && redis.status !== 'ready' ? 'none' : connector.leadsTo
    const isLeaving = this.#reason === 'unwanted' || (this.#reason === 'refused' && leadsTo !== 'wrong')
    return {
      fence: isOverdue ? 'overdue' : isFenced ? 'closed' : 'open',
      quorum: isIsolated ? 'lost' : 'held',
      lease: lease.status === 'valid' || (lease.status === 'waived' && !policy.leaseLimit) ? 'valid' : 'expired',
      connection: isLeaving ? 'unwanted' : leadsTo,
      unfinished: this.#stopWaiting ? 'subscribers' : unfinished(),
    }
  }

  /**
   * A demoted master stays paused until other libraries are disconnected, and this client need not wait for that. Such a
   * node replies as a replica on another connection, while this one stays silent.
   */
  async #endDrainIfPaused(drained: Promise<void>): Promise<void> {
    const { clock, redis, connector } = this.#parts
    const { target, permissions, watch } = connector
    const { socket } = redis
    const stopDraining = this.#stopDraining
    let isDraining = true
    void drained.then(() => {
      isDraining = false
    })
    while (isDraining && target && permissions.allows('role')) {
      const bytesRead = socket?.bytesRead
      const inspection = await watch.inspector.ask(connector.endpoint(target), [['ROLE']], 0, permissions)
      const role = inspection?.replies[0]
      if (permissions.note('role', role) || !Array.isArray(role)) return
      if (String(role[0]) === 'slave' && socket?.bytesRead === bytesRead) return stopDraining()
      await sleep(clock, DEMOTION_POLL_MS)
    }
  }

  /** Resolves when `last` has its reply, when the connection has ended, or after this share of the time for draining. */
  #drain(share: number, last?: Item): Promise<void> {
    const { clock, failover, redis, connector, reading } = this.#parts
    // The connection must be gone before the gate stops holding writes, which would otherwise go to the old master.
    const limitMs = Math.min(connector.watch.withLatency(DRAIN_MS), failover.fenceTimeoutMs / 2)
    const { promise, resolve } = Promise.withResolvers<void>()
    // A process that has stalled may not have read the server's end yet, or may hold its last replies until it has read the
    // sentinels' messages. Before the half-close, a further wait would let the gate's timer come first.
    const isHalfClosed = this.#halfClosedAt !== undefined
    const cancel = isHalfClosed
      ? afterReading(clock, share * limitMs, () => reading.whenRecent(resolve))
      : clock.after(share * limitMs, resolve)
    // This function outlives the drain, so no closure here may refer to `last`.
    this.#stopDraining = () => {
      cancel()
      resolve()
    }
    if (last) redis.queues.whenGone(last, this.#stopDraining)
    return promise
  }
}

/** Resolves with the server's reply, which a handover may pass on to the caller much later. */
const replyTo = (command: Sendable): Promise<void> =>
  new Promise((resolve) => {
    if (command.isSettled) resolve()
    aroundResult(command, (_, settle) => {
      resolve()
      settle()
    })
  })

/** The longest time for which writes wait for the subscribers of their own process. */
const SUBSCRIBERS_MS = 250

/**
 * The subscribing clients of this process that have not subscribed on their master's current node yet. After a switch,
 * the other clients release their held writes only when these have arrived. Without a handover, as after a crash, they would
 * miss those messages.
 */
class MovingSubscribers {
  static readonly #byMaster = new WeakMap<object, MovingSubscribers>()
  readonly #clients = new Set<object>()
  readonly #waiting = new Set<() => void>()

  static of(master: object): MovingSubscribers {
    const subscribers = MovingSubscribers.#byMaster.get(master) ?? new MovingSubscribers()
    MovingSubscribers.#byMaster.set(master, subscribers)
    return subscribers
  }

  add(client: object): void {
    this.#clients.add(client)
  }

  delete(client: object): void {
    if (this.#clients.delete(client) && this.#clients.size === 0) for (const done of [...this.#waiting]) done()
  }

  /**
   * Calls `done` when all have arrived, or at the limit, and returns a function that cancels this. Returns nothing if there
   * is no need to wait. A subscriber waits for no other, since two would wait for each other.
   */
  wait(client: object, { clock, ms }: Limit, done: () => void): (() => void) | undefined {
    if (this.#clients.size === 0 || this.#clients.has(client)) return undefined
    const cancel = (): void => {
      stopTimer()
      this.#waiting.delete(finish)
    }
    const finish = (): void => {
      cancel()
      done()
    }
    const stopTimer = clock.after(ms, finish)
    this.#waiting.add(finish)
    return cancel
  }
}
