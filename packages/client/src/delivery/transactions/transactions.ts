import { changesData } from '../../commands/command-table.js'
import { deliverReply } from '../../ioredis/command.js'
import type { MultiPipeline, Sendable } from '../../ioredis/internals.js'
import type { MasterFacts } from '../../topology/master-facts.js'
import { transactionLost } from '../errors.js'
import type { Ledger } from '../ledger.js'
import type { DeliveryOptions } from '../options.js'
import { controlEventOf, type Incident, type Issued, type Role, type State, transition } from './states.js'
import { setMembership, setWatch, type Transaction, type Watch } from './transaction.js'

export interface TransactionsParts extends Pick<DeliveryOptions, 'failover' | 'clock'> {
  readonly ledger: Ledger
  readonly facts: Pick<MasterFacts, 'commands'>
  /** Called when {@link Transactions.isUndecided} has changed. */
  readonly changed: () => void
}

/** Follows the application's WATCH, MULTI and EXEC, and binds each command to its transaction when it is issued. */
export class Transactions {
  readonly #parts: TransactionsParts
  #state: State = 'idle'
  #watch: Watch | undefined
  /** The transaction of the states `open`, `lost` and `reported`. */
  #current: Transaction | undefined
  #lastEnd: Sendable | undefined
  #cancelExpiry: () => void = () => {}

  constructor(parts: TransactionsParts) {
    this.#parts = parts
  }

  /** Whether the application is between a WATCH or MULTI and its EXEC. */
  get isUnderWay(): boolean {
    return this.#state !== 'idle'
  }

  /** Whether it is still unknown if the application goes on with a transaction that was lost. */
  get isUndecided(): boolean {
    return this.#state === 'reported'
  }

  /** Must be called once for each command of the application, in the order of issue. */
  issued(command: Sendable, stream: unknown): void {
    const event = controlEventOf(command.name) ?? this.#eventOf(command)
    const wasUndecided = this.isUndecided
    const before = this.#current
    const role = this.#advance(event)
    if (role === 'watch') this.#watched(command)
    if (role === 'begin') this.#begin(command, stream)
    const transaction = role === 'begin' ? this.#current : before
    if (transaction && role !== 'none' && role !== 'watch') {
      setMembership(command, { transaction, position: transaction.commands.push(command) - 1 })
      if (role === 'end') transaction.end = this.#lastEnd = command
    }
    if (this.#state !== 'watching') this.#watch = undefined
    if (wasUndecided && !this.isUndecided) this.#decided(role === 'end' ? undefined : before)
  }

  /** Gives up a transaction of which a part is lost. */
  break(transaction: Transaction): void {
    transaction.isBroken = true
    if (transaction === this.#current) this.#advance('broken')
  }

  /** Settles a command of a broken transaction. */
  reject(command: Sendable, transaction: Transaction): void {
    // The state changes when the caller can know, and never in the middle of a pipeline.
    if (this.#state === 'lost') queueMicrotask(() => this.#reported(transaction))
    if (command.name.toLowerCase() === 'discard') deliverReply(command, Buffer.from('OK'))
    else this.#parts.ledger.reject(command, transactionLost(command.name, this.#parts.ledger.mayHaveRun(command)))
  }

  /** Wraps `exec()` and `multi()`, whose results are promises that ioredis derives from that of EXEC. */
  trackResult(method: 'multi' | 'exec', call: () => unknown): unknown {
    if (method === 'exec') return this.#withResult(call)
    const pipeline = call()
    if (pipeline instanceof Promise) return pipeline
    const { exec } = pipeline as MultiPipeline
    return Object.assign(pipeline as MultiPipeline, {
      exec: (...args: Parameters<typeof exec>) => this.#withResult(() => exec.apply(pipeline, args)),
    })
  }

  /** The client has ended; a later `connect()` starts outside any transaction. */
  reset(): void {
    this.#cancelExpiry()
    this.#advance('reset')
    this.#watch = undefined
  }

  #withResult(call: () => unknown): unknown {
    this.#lastEnd = undefined
    const result = call()
    if (this.#lastEnd && result instanceof Promise) this.#parts.ledger.record(this.#lastEnd, { result })
    this.#lastEnd = undefined
    return result
  }

  /** Only the state `reported` treats reads and writes differently. */
  #eventOf(command: Sendable): Issued {
    return this.isUndecided && changesData(this.#parts.facts.commands, command) ? 'write' : 'read'
  }

  #advance(event: Issued | Incident): Role {
    const { next, role } = transition(this.#state, event)
    this.#state = next
    if (next === 'idle' || next === 'watching') this.#current = undefined
    return role
  }

  /** A WATCH that was rejected guards nothing, and its caller has been told. */
  get #standingWatch(): Watch | undefined {
    const first = this.#watch?.first
    return first?.isSettled && !first.isResolved && !this.#watch?.connection ? undefined : this.#watch
  }

  #watched(command: Sendable): void {
    this.#watch = this.#standingWatch ?? { first: command }
    setWatch(command, this.#watch)
  }

  #begin(multi: Sendable, stream: unknown): void {
    const transaction: Transaction = { commands: [], watch: this.#standingWatch }
    this.#current = transaction
    if (stream !== undefined) return
    multi.promise.catch(() => {
      if (transaction === this.#current) this.#advance('failed')
    })
  }

  #reported(transaction: Transaction): void {
    if (transaction !== this.#current || this.#state !== 'lost') return
    const { clock, failover, changed } = this.#parts
    this.#advance('rejected')
    this.#cancelExpiry = clock.after(failover.fenceTimeoutMs, () => {
      this.#advance('expired')
      this.#decided(transaction)
    })
    changed()
  }

  /** If the application has `dropped` the transaction, the pipelines that it has issued since were no part of it. */
  #decided(dropped: Transaction | undefined): void {
    this.#cancelExpiry()
    for (const command of dropped?.commands ?? []) if (!command.isSettled) setMembership(command, undefined)
    this.#parts.changed()
  }
}
