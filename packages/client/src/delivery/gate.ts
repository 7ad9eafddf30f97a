import { AsyncResource } from 'node:async_hooks'
import type { SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import type { CommandKind } from '../commands/command-table.js'
import type { Item, Sendable } from '../ioredis/internals.js'
import { isOfHandshake, ownCommand } from '../ioredis/own-command.js'
import type { MasterFacts } from '../topology/master-facts.js'
import { databaseOf, withSelects } from './databases.js'
import { fenceTimeout, heldTooMuch, promotionPending, quorumLost } from './errors.js'
import { decide, type Event, type GateInput, type GateState } from './failover.js'
import type { HeldItem, Limits } from './held.js'
import type { Ledger } from './ledger.js'
import type { DeliveryOptions } from './options.js'
import type { Tally } from './tally.js'
import { controlEventOf } from './transactions/states.js'
import { membershipOf } from './transactions/transaction.js'

export interface GateParts extends Pick<DeliveryOptions, 'redis' | 'failover' | 'clock' | 'send'> {
  readonly ledger: Ledger
  readonly facts: Pick<MasterFacts, 'commands'>
  /** Whether replies are being withheld. A command that was sent now would overtake their commands' retry. */
  readonly isCollecting: () => boolean
  /** Whether a command has a longer limit of its own, because rejecting it here would leave it uncertain. */
  readonly keepsWaiting: (command: Sendable) => boolean
  /** Rejects a command that cannot be sent, or not again. */
  readonly reject: (command: Sendable, why: SwitchmasterError) => void
  readonly tally: Pick<Tally, 'count'>
}

/** The limits apply when a command is issued. A command that was accepted is not rejected for its size later. */
const NO_LIMITS: Limits = { maxHeldCommands: Number.POSITIVE_INFINITY, maxHeldBytes: Number.POSITIVE_INFINITY }

/** `AsyncLocalStorage.snapshot()` does the same at several times the cost. */
const currentContext = (): HeldItem['context'] => {
  const resource = new AsyncResource('switchmaster:held')
  return (work) => resource.runInAsyncScope(work)
}

const inThisContext = <T>(work: () => T): T => work()

/**
 * Holds one client's writes while their master is being replaced, and releases them in the order of issue: on the new
 * connection behind what was in flight, or on the old one if the failover was aborted.
 */
export class Gate {
  readonly #parts: GateParts
  #state: GateState = { type: 'open' }
  #stopWaiting: () => void = () => {}
  /** The commands that are released when ioredis reaches `mark`, which is the last command in its queue. */
  #next: { readonly mark: Sendable; readonly items: readonly HeldItem[] } | undefined

  constructor(parts: GateParts) {
    this.#parts = parts
  }

  get isClosed(): boolean {
    return this.#state.type !== 'open'
  }

  /** Whether ioredis is restoring a new connection. The commands that it sends meanwhile are not newly issued. */
  get isReplaying(): boolean {
    return this.#next !== undefined
  }

  update(input: GateInput): void {
    this.#decide({ type: 'changed', input })
  }

  /** Sends a command, or holds it if the gate is closed. */
  pass(command: Sendable, stream: unknown): unknown {
    if (command !== this.#next?.mark) return this.#admit({ command, stream }, this.#parts.failover)
    this.#readmit(this.#next.items)
    this.#next = undefined
    return undefined
  }

  /** Puts commands that were written before ahead of everything that is held, each for its own database. */
  requeue(older: readonly Item[]): void {
    this.putBack(withSelects(older, this.#parts.redis.condition?.select ?? 0))
  }

  /** Puts commands ahead of everything that is held, as they are. */
  putBack(older: readonly Item[]): void {
    if (older.length === 0) return
    const items = older.map((item) => ({ ...item, context: inThisContext }))
    this.#readmit([...items, ...this.#parts.ledger.held.take()])
  }

  /** Sends the first held write or transaction, if nothing but a refusal keeps the gate closed. Returns whether so. */
  releaseFirst(): boolean {
    const { ledger, send } = this.#parts
    if (this.#state.type !== 'refused') return false
    const items = ledger.held.take()
    const first = items.find(({ command }) => this.#kindOf(command) === 'write')
    const transaction = first && membershipOf(first.command)?.transaction
    const belongs = (item: HeldItem): boolean =>
      item === first ||
      (item.stream !== undefined && item.stream === first?.stream) ||
      (transaction !== undefined && membershipOf(item.command)?.transaction === transaction)
    let count = items.findLastIndex(belongs) + 1
    while (items[count]?.stream !== undefined && items[count]?.stream === items[count - 1]?.stream) count++
    for (const { command, stream, context } of items.slice(0, count)) context(() => send(command, stream))
    this.#readmit(items.slice(count))
    return true
  }

  /**
   * The connection has just become ready, and ioredis is about to send its queues. The held commands follow in the same
   * turn, ahead of anything that is issued later. A client of a replica has no `input`.
   */
  ready(input: GateInput | undefined): void {
    const { redis, ledger, send } = this.#parts
    if (input) this.#decide({ type: 'ready', input })
    if (this.isClosed) this.requeue([...ledger.take('left-behind'), ...ledger.take('queued')])
    // ioredis sends no queue on a connection that monitors.
    if (redis.options.monitor) return
    const select = redis.condition?.select ?? 0
    const items = this.isClosed ? [] : ledger.held.take()
    this.#next = { mark: ownCommand('ping'), items }
    ledger.put('queued', [{ command: this.#next.mark, select }])
    // ioredis ends by selecting the database that is selected now, so that has to be the one that is selected last.
    const last = items.reduce((selected, { command }) => databaseOf(command) ?? selected, select)
    if (last !== select) send(ownCommand('select', [last]), undefined)
  }

  /** The client has ended. Returns the commands that were held. */
  end(): readonly Item[] {
    this.#enter({ type: 'open' })
    return this.#parts.ledger.held.take()
  }

  #readmit(items: readonly HeldItem[]): void {
    for (const item of items) item.context(() => this.#admit(item, NO_LIMITS))
  }

  #admit(item: Item & Partial<HeldItem>, limits: Limits): unknown {
    const { redis, ledger, send, reject, tally } = this.#parts
    const { command, stream } = item
    if (!this.isClosed) return send(command, stream)
    const kind = this.#kindOf(command)
    if (this.#goesAhead(command, stream, kind)) return send(command, stream)
    if (this.#state.type === 'refusing' && !this.#outwaits(command, ledger.held.commands > 0)) {
      reject(command, quorumLost())
      return command.promise
    }
    const held = { command, stream, context: item.context ?? currentContext() }
    const { commands, bytes } = ledger.held
    const overflow = ledger.held.add(held, limits, kind === 'write' || holdsUpReads(command.name))
    const error = overflow.length > 0 ? heldTooMuch(commands, bytes) : undefined
    if (error) for (const rejected of overflow) reject(rejected, error)
    if (command.isSettled) return command.promise
    ledger.waits(held)
    const { wasHeld, isRetry, isInternal } = ledger.historyOf(command)
    if (!wasHeld && !isRetry && !isInternal) {
      tally.count('held', command)
      ledger.record(command, { wasHeld: true })
    }
    const { commandTimeout } = redis.options
    if (typeof commandTimeout === 'number') command.setTimeout(commandTimeout)
    return command.promise
  }

  #kindOf({ name, args }: Sendable): CommandKind {
    return this.#parts.facts.commands.kindOf(name, args[0])
  }

  #goesAhead(command: Sendable, stream: unknown, kind: CommandKind): boolean {
    const { redis, ledger, failover, isCollecting } = this.#parts
    const { type } = this.#state
    // The gate waits for these two, so they must not wait for the gate.
    if (redis.status === 'end' || isOfHandshake(redis, command, stream)) return true
    // A RESP2 subscriber accepts no other commands, and ioredis rejects them at once.
    if (redis.condition?.subscriber && redis.condition.protocol !== 3) return true
    // The connection is about to be closed, and would lose the reply.
    if (type === 'leaving' || type === 'moving' || isCollecting()) return false
    if (type === 'refused' && redis.status !== 'ready') return false
    if ((type === 'fenced' || type === 'overdue') && failover.fence === 'all') return false
    // A pipeline or a transaction waits whole or not at all.
    if (stream !== undefined || membershipOf(command)) return false
    // A read that blocks would keep every held command waiting behind it, so it waits its turn.
    if (kind === 'read' && !blocks(command)) return !ledger.held.isAbout(command)
    if (kind === 'write' || ledger.held.commands > 0 || type === 'refused') return false
    return controlEventOf(command.name) !== 'watch'
  }

  #decide(event: Event): void {
    const { ledger, clock, failover, reject, keepsWaiting } = this.#parts
    const { state, held } = decide(this.#state, event, clock.now(), failover)
    this.#enter(state)
    if (held === 'leave') this.#release()
    if (held !== 'reject') return
    const why = state.type === 'overdue' ? promotionPending : quorumLost
    const items = ledger.held.take()
    const keepsAny = items.some(({ command }) => keepsWaiting(command))
    for (const item of items) {
      if (this.#outwaits(item.command, keepsAny)) this.#readmit([item])
      else reject(item.command, why())
    }
  }

  /** A command that goes on waiting needs the SELECT commands around it. */
  #outwaits(command: Sendable, keepsAny: boolean): boolean {
    return this.#parts.keepsWaiting(command) || (keepsAny && databaseOf(command) !== undefined)
  }

  #enter(state: GateState): void {
    if (state === this.#state) return
    this.#stopWaiting()
    this.#stopWaiting = () => {}
    this.#state = state
    if (!('until' in state)) return
    const { clock } = this.#parts
    this.#stopWaiting = clock.after(state.until - clock.now(), () => this.#decide({ type: 'time-passed' }))
  }

  #release(): void {
    const { redis, ledger, send, failover, reject } = this.#parts
    const canQueue = redis.status === 'ready' || redis.options.enableOfflineQueue !== false
    for (const { command, stream, context } of ledger.held.take()) {
      if (canQueue) context(() => send(command, stream))
      else reject(command, fenceTimeout(failover.fenceTimeoutMs))
    }
  }
}

/** A read that overtook one of these would reach another database, a closed connection, or the inside of a MULTI. */
const holdsUpReads = (name: string): boolean => controlEventOf(name) !== undefined || name.toLowerCase() === 'select'
