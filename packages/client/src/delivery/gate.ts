import { type Context, currentContext } from '../base/context.js'
import type { SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import type { CommandKind } from '../commands/command-table.js'
import { type Spec, specOf } from '../commands/spec.js'
import { type Item, ownCommand, type Sendable, sizeOf } from '../ioredis/command.js'
import type { Send } from '../ioredis/stage.js'
import { sourceOf } from '../server/loaded-scripts.js'
import { ReadBarrier, type SourceLookup } from '../session/ordering.js'
import { membershipOf, transactionOf } from '../session/transactions.js'
import { selectedBy, withSelects } from './databases.js'
import { fenceTimeout, heldTooMuch, promotionPending, quorumLost } from './errors.js'
import { decide, type Event, type GateInput, type GateState } from './failover.js'
import type { HeldLimit, Size } from './held-limit.js'
import { historyOf, markUnsent, record, stillNeeded, stillWaiting } from './history.js'
import type { DeliveryOptions, RetryPolicy } from './options.js'
import { isSuspect } from './suspects.js'
import type { Tally } from './tally.js'

export interface GateParts extends Pick<DeliveryOptions, 'redis' | 'connector' | 'policy' | 'failover' | 'clock'> {
  /** Writes a command that has passed. */
  readonly send: Send
  /** Whether replies are being withheld. A command that was sent now would overtake their commands' retry. */
  readonly isCollecting: () => boolean
  /** Rejects a command that cannot be sent, or not again. */
  readonly reject: (command: Sendable, why: SwitchmasterError) => void
  readonly tally: Pick<Tally, 'count'>
  readonly limit: HeldLimit
}

const HEALTH_CHECKS: ReadonlySet<string> = new Set(['ping', 'echo', 'info', 'role'])

/** Durable writes that wait for the lease are checked against their time limit at this interval. */
const LEASE_CHECK_MS = 100

/** Raises the number of items to take until it divides no pipeline. */
const withWholePipeline = (items: readonly Item[], least: number): number => {
  let count = least
  while (items[count]?.stream !== undefined && items[count]?.stream === items[count - 1]?.stream) count++
  return count
}

/** A rejected QUIT would leave the client open, and its process running. So it only waits for the commands before it. */
const endsClient = ({ command, stream }: Item): boolean => stream === undefined && specOf(command).name === 'quit'

const inThisContext = <T>(work: () => T): T => work()

/**
 * Holds one client's writes while their master is being replaced, and releases them in the order of issue: on the new
 * connection behind what was in flight, or on the old one if the failover was aborted.
 */
export class Gate {
  readonly #parts: GateParts
  readonly #held = new Held((command) => sourceOf(command, this.#parts.connector.watch.facts.scripts))
  #state: GateState = { type: 'open' }
  #stopWaiting: (() => void) | undefined
  /** The commands that follow when ioredis has sent its queues, and the database that the first is meant for. */
  #next: { readonly items: readonly HeldItem[]; readonly select: number } | undefined

  constructor(parts: GateParts) {
    this.#parts = parts
  }

  get state(): GateState['type'] {
    return this.#state.type
  }

  get isClosed(): boolean {
    return this.#state.type !== 'open'
  }

  /** Whether ioredis is restoring a new connection. The commands that it sends meanwhile are not newly issued. */
  get isReplaying(): boolean {
    return this.#next !== undefined
  }

  get held(): readonly Item[] {
    return this.#held.items
  }

  get size(): Size {
    return this.#held
  }

  /** Forgets the held commands whose callers have given up. */
  sweep(): void {
    this.#held.sweep()
  }

  update(input: GateInput): void {
    this.#decide({ type: 'changed', input })
    if (!this.isReplaying) this.#releaseSuspect()
  }

  /** Sends a command, or holds it if the gate is closed. */
  pass(command: Sendable, stream: unknown): unknown {
    const item = { command, stream }
    return this.#admit(item, this.isClosed && endsClient(item) ? undefined : this.#parts.limit)
  }

  /** Puts commands that were written before ahead of everything that is held, each for its own database. */
  requeue(older: readonly Item[]): void {
    this.putBack(withSelects(older, this.#parts.redis.database))
  }

  /** Puts commands ahead of everything that is held, as they are. */
  putBack(older: readonly Item[]): void {
    if (older.length === 0) return
    const items = older.map((item) => ({ ...item, context: inThisContext }))
    this.#readmit([...items, ...this.#held.take()])
  }

  /** Sends the first held write or transaction, if nothing but a refusal keeps the gate closed. Returns whether so. */
  releaseFirst(): boolean {
    if (this.#state.type !== 'refused') return false
    this.#releaseThrough((command) => this.#kindOf(command) === 'write')
    return true
  }

  #releaseSuspect(): void {
    const { redis, connector, isCollecting } = this.#parts
    if (this.#state.type !== 'quarantine' || connector.watch.facts.isProvisional || isCollecting()) return
    if (!redis.queues.in('in-flight').some(({ command }) => isSuspect(command))) this.#releaseThrough(isSuspect)
  }

  /** Sends the held commands up to the first one that matches, with the rest of its pipeline or transaction. */
  #releaseThrough(matches: (command: Sendable) => boolean): void {
    const { send } = this.#parts
    const items = this.#held.take()
    const first = items.find(({ command }) => matches(command))
    const transaction = first && transactionOf(first.command)
    const belongs = (item: HeldItem): boolean =>
      item === first ||
      (item.stream !== undefined && item.stream === first?.stream) ||
      (transaction !== undefined && transactionOf(item.command) === transaction)
    const count = withWholePipeline(items, items.findLastIndex(belongs) + 1)
    for (const { command, stream, context } of items.slice(0, count)) context(() => send(command, stream))
    this.#readmit(items.slice(count))
  }

  /**
   * The connection has just become ready, and ioredis is about to send its queues. The held commands follow in the same
   * turn, ahead of anything that is issued later. A client of a replica has no `input`.
   */
  ready(input: GateInput | undefined): void {
    const { redis, send } = this.#parts
    if (input) this.#decide({ type: 'ready', input })
    if (this.isClosed) this.requeue([...redis.queues.take('left-behind'), ...redis.queues.take('queued')])
    // ioredis sends no queue on a connection that monitors.
    if (redis.options.monitor) return
    const select = redis.database
    const items = this.isClosed ? [] : this.#held.take()
    this.#next = { items, select }
    // ioredis ends by selecting the database that is selected now, so that has to be the one that is selected last.
    const last = items.reduce((selected, { command }) => selectedBy(command) ?? selected, select)
    if (last !== select) send(ownCommand('select', [last]), undefined)
  }

  /** ioredis has sent its queues. */
  restored(): void {
    if (this.#next === undefined) return
    const { items, select } = this.#next
    if (this.#parts.redis.database !== select) this.pass(ownCommand('select', [select]), undefined)
    this.#readmit(items)
    this.#next = undefined
    this.#releaseSuspect()
  }

  /** The client has ended. Returns the commands that were held. */
  end(): readonly Item[] {
    this.#enter({ type: 'open' })
    return this.#held.take()
  }

  #readmit(items: readonly HeldItem[]): void {
    for (const item of items) item.context(() => this.#admit(item, undefined))
  }

  #admit(item: Item & Partial<HeldItem>, limit: HeldLimit | undefined): unknown {
    const { redis, send, reject, tally, connector, clock } = this.#parts
    const { command, stream } = item
    if (!this.isClosed) return send(command, stream)
    const kind = this.#kindOf(command)
    if (this.#goesAhead(command, stream, kind)) return send(command, stream)
    if (this.#state.type === 'refusing' && !this.#outwaits(item, this.#held.commands > 0)) {
      reject(command, quorumLost())
      return command.promise
    }
    const held = { command, stream, context: item.context ?? currentContext(), since: item.since ?? clock.now() }
    const fits = limit?.allows(1, sizeOf(command)) ?? true
    // A full buffer waives the lease instead of rejecting, unless the writes are durable.
    if (this.#state.type === 'unleased' && this.#mayWaive(command) && !fits) connector.watch.lease.waive()
    if (!this.isClosed) return send(command, stream)
    const { total } = this.#parts.limit
    const overflow = this.#held.add(held, fits, kind)
    const error = overflow.length > 0 ? heldTooMuch(total.commands, total.bytes) : undefined
    if (error) for (const rejected of overflow) reject(rejected, error)
    if (command.isSettled) return command.promise
    markUnsent(command, stream)
    const { wasHeld, isRetry, isInternal } = historyOf(command)
    if (!wasHeld && !isRetry && !isInternal) {
      tally.count('held', command)
      record(command, { wasHeld: true })
    }
    redis.startTimeout(command)
    this.#tellLease([held])
    return command.promise
  }

  /** The lease's time limit runs from the first command that waits for it. */
  #tellLease(waiting: readonly Item[] = this.#held.items): void {
    const { connector, policy, clock } = this.#parts
    const { type } = this.#state
    if (this.#held.commands === 0 || (type !== 'unleased' && type !== 'isolated')) return
    const limit = policy.leaseLimit
    if (limit && type === 'unleased')
      this.#stopWaiting ??= clock.after(LEASE_CHECK_MS, () => this.#rejectUnleased(limit))
    connector.watch.lease.held(!limit && waiting.some(({ command }) => this.#mayWaive(command)))
  }

  /** Neither a durable write nor a command that confirms one is a reason to go without the lease. */
  #mayWaive(command: Sendable): boolean {
    return !this.#parts.policy.leaseLimit && !historyOf(command).leaseError && !command.isOwn
  }

  /** Rejects the commands that have waited for the lease up to their limit, and sends those that waited only behind them. */
  #rejectUnleased({ ms, error }: NonNullable<RetryPolicy['leaseLimit']>): void {
    const { clock, reject } = this.#parts
    const now = clock.now()
    const isOverdue = (item: HeldItem | undefined): boolean => now - (item?.since ?? now) >= ms
    this.#stopWaiting = undefined
    if (isOverdue(this.#held.items[0])) {
      const items = this.#held.take()
      const count = withWholePipeline(items, items.findLastIndex(isOverdue) + 1)
      // The commands behind a rejected SELECT would reach another database than the one that they were issued for.
      let hasLostSelect = false
      for (const [index, item] of items.entries()) {
        const { command, stream } = item
        const goesOn = !hasLostSelect && (index >= count || this.#goesAhead(command, stream, this.#kindOf(command)))
        if (goesOn || endsClient(item)) this.#readmit([item])
        else {
          reject(command, error())
          hasLostSelect ||= selectedBy(command) !== undefined
        }
      }
    }
    this.#tellLease()
  }

  #kindOf({ name, args }: Sendable): CommandKind {
    return this.#parts.connector.watch.facts.commands.kindOf(name, args[0])
  }

  #goesAhead(command: Sendable, stream: unknown, kind: CommandKind): boolean {
    const { redis, failover, isCollecting } = this.#parts
    const { type } = this.#state
    // The gate waits for these two, so they must not wait for the gate.
    if (redis.status === 'end' || redis.isHandshake(command, stream)) return true
    // A RESP2 subscriber accepts no other commands, and ioredis rejects them at once.
    if (redis.isResp2Subscriber) return true
    // A held command can be rejected, and ioredis would never restore that subscription again.
    const subscribes = specOf(command).subscription === 'subscribe'
    if (subscribes && this.isReplaying) return true
    // The connection is about to be closed, and would lose the reply.
    if (type === 'leaving' || type === 'moving' || isCollecting()) return false
    if (type === 'quarantine' || isSuspect(command)) return false
    if (type === 'refused' && redis.status !== 'ready') return false
    // The old connection can end before the promotion is known, and ioredis would then reject the command.
    if (type === 'fenced' && !redis.isWritable && redis.options.enableOfflineQueue === false) return false
    if ((type === 'fenced' || type === 'overdue') && failover.fence === 'all' && !subscribes) return false
    // A pipeline or a transaction waits whole or not at all.
    if (stream !== undefined || membershipOf(command)) return false
    // A read that blocks would keep every held command waiting behind it, so it waits its turn.
    if (kind === 'read' && !blocks(command)) return this.#held.mayBeOvertakenBy(command)
    // A master can lack replicas for minutes, and a health check must not fail for that.
    const isLongWait = type === 'refused' || type === 'unleased'
    if (isLongWait && !command.isOwn && HEALTH_CHECKS.has(specOf(command).name)) return !this.#held.beginsInTransaction
    if (kind === 'write' || this.#held.commands > 0 || type === 'refused') return false
    return specOf(command).control !== 'watch'
  }

  #decide(event: Event): void {
    const { clock, failover, reject, policy } = this.#parts
    const { state, held } = decide(this.#state, event, clock.now(), failover)
    this.#enter(state)
    if (held === 'wait') this.#tellLease()
    if (held === 'leave') this.#release()
    if (held !== 'reject') return
    const why = state.type === 'overdue' ? promotionPending : quorumLost
    const items = this.#held.take()
    const keepsAny = items.some(({ command }) => policy.keepsWaiting(command))
    for (const item of items) {
      if (this.#outwaits(item, keepsAny)) this.#readmit([item])
      else reject(item.command, why())
    }
  }

  /** A command that goes on waiting needs the SELECT commands around it. */
  #outwaits(item: Item, keepsAny: boolean): boolean {
    const { command } = item
    return (
      this.#parts.policy.keepsWaiting(command) || endsClient(item) || (keepsAny && selectedBy(command) !== undefined)
    )
  }

  #enter(state: GateState): void {
    if (state === this.#state) return
    this.#stopWaiting?.()
    this.#stopWaiting = undefined
    this.#state = state
    if (!('until' in state)) return
    const { clock } = this.#parts
    this.#stopWaiting = clock.after(Math.max(0, state.until - clock.now()), () => this.#decide({ type: 'time-passed' }))
  }

  #release(): void {
    const { redis, send, failover, reject } = this.#parts
    const canQueue = redis.status === 'ready' || redis.options.enableOfflineQueue !== false
    for (const { command, stream, context } of this.#held.take()) {
      if (canQueue) context(() => send(command, stream))
      else reject(command, fenceTimeout(failover.fenceTimeoutMs))
    }
  }
}

/** A command that overtook one of these would reach another database, a closed connection, or the inside of a MULTI. */
export const changesMeaning = ({ name, control }: Spec): boolean => control !== undefined || name === 'select'

export interface HeldItem extends Item {
  readonly context: Context
  /** When the gate began to hold it. */
  readonly since?: number
}

export const bytesOf = (items: readonly Item[]): number => items.reduce((sum, { command }) => sum + sizeOf(command), 0)

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** The commands that wait in this client, in the order of issue. */
export class Held {
  #items: HeldItem[] = []
  readonly #barrier: ReadBarrier
  /** Pipelines over the limit. A pipeline is held whole or not at all. */
  readonly #overflowed = new WeakSet<object>()
  #bytes = 0

  constructor(sourceOf: SourceLookup) {
    this.#barrier = new ReadBarrier(sourceOf)
  }

  get commands(): number {
    return this.#items.length
  }

  get bytes(): number {
    return this.#bytes
  }

  get items(): readonly HeldItem[] {
    return this.#items
  }

  /** Whether the server is inside a MULTI, which any other command would break. */
  get beginsInTransaction(): boolean {
    const [first] = this.#items
    return first !== undefined && (membershipOf(first.command)?.position ?? 0) > 0
  }

  /** Appends a command, and returns the commands for which there is no room. */
  add(item: HeldItem, fits: boolean, kind: CommandKind): readonly Sendable[] {
    const { command, stream } = item
    if (isObject(stream) && this.#overflowed.has(stream)) return [command]
    if (!fits) {
      if (!isObject(stream)) return [command]
      this.#overflowed.add(stream)
      return [...this.#removePipeline(stream), command]
    }
    this.#items.push(item)
    this.#bytes += sizeOf(command)
    this.#barrier.add(command, kind === 'write' && !changesMeaning(specOf(command)))
    return []
  }

  mayBeOvertakenBy(read: Sendable): boolean {
    return this.#items.length === 0 || this.#barrier.allows(read)
  }

  /** Empties the list, and returns the commands that have not been given up meanwhile. */
  take(): HeldItem[] {
    const items = stillWaiting(this.#items)
    this.#items = []
    this.#barrier.clear()
    this.#bytes = 0
    return items
  }

  /** The keys of the commands that go are kept, so a read of one still waits for the others. */
  sweep(): void {
    this.#items = stillNeeded(this.#items)
    this.#bytes = bytesOf(this.#items)
    if (this.#items.length === 0) this.#barrier.clear()
  }

  /** A pipeline is issued in one call, so its commands are the last ones. */
  #removePipeline(stream: object): Sendable[] {
    const first = this.#items.findLastIndex((item) => item.stream !== stream) + 1
    const removed = this.#items.splice(first).map(({ command }) => command)
    for (const command of removed) this.#bytes -= sizeOf(command)
    return removed
  }
}
