import { copyOf, deliverReply } from '../../ioredis/command.js'
import type { Item, Sendable } from '../../ioredis/internals.js'
import { databaseOf } from '../databases.js'
import type { Ledger } from '../ledger.js'
import type { DeliveryOptions } from '../options.js'
import { controlEventOf } from './states.js'
import { type Membership, membershipOf, setMembership, type Transaction, watchOf } from './transaction.js'
import type { Transactions } from './transactions.js'

export interface WriterParts extends Pick<DeliveryOptions, 'redis' | 'send'> {
  readonly ledger: Ledger
  readonly transactions: Pick<Transactions, 'break' | 'reject'>
}

/**
 * Writes commands to one connection so that a transaction runs whole or not at all. EXEC is written only if every command
 * since MULTI was written to this connection without a gap, and its keys have been watched here.
 */
export class TransactionWriter {
  readonly #parts: WriterParts
  #connection: object = {}
  /** The command that must come next, while the server is inside a MULTI. */
  #expected: Membership | undefined

  constructor(parts: WriterParts) {
    this.#parts = parts
  }

  /** The transaction that the server is queueing commands for. */
  get open(): Transaction | undefined {
    return this.#expected?.transaction
  }

  /** Requires a connection that is ready. */
  write(command: Sendable, stream: unknown): unknown {
    const { redis, send, ledger } = this.#parts
    const member = membershipOf(command)
    const continues = member?.transaction === this.open && member?.position === this.#expected?.position
    if (!continues) this.#leaveOpen(command)
    if (member === undefined) {
      const watch = watchOf(command)
      if (watch?.first === command) watch.connection = this.#connection
      return send(command, stream)
    }
    const { transaction, position } = member
    if (transaction.isBroken || (!continues && position > 0)) return this.#skip(command, stream, transaction)
    if (position === 0) transaction.select = redis.condition?.select
    const isLast = transaction.end === transaction.commands[position]
    this.#expected = isLast ? undefined : { transaction, position: position + 1 }
    const isUnguarded = transaction.watch !== undefined && transaction.watch.connection !== this.#connection
    // The marker decides on a watched transaction that may have run, and never lets it run on another connection.
    const mustDiscard = isLast && isUnguarded && !ledger.mayHaveRun(command)
    if (!mustDiscard || command.name.toLowerCase() !== 'exec') return send(command, stream)
    // The keys may have changed unseen, so the caller gets the reply of a transaction whose watched key has changed.
    send(setMembership(ledger.internal('discard'), member), stream)
    deliverReply(command, null)
    return command.promise
  }

  /** These commands, the last ones that were written, have never left the process. */
  takenBack([first]: readonly Item[]): void {
    if (first === undefined) return
    const member = membershipOf(first.command)
    this.#expected = member && member.position > 0 ? member : undefined
  }

  /** The connection is lost. Returns the transaction that was open on it, and how many of its commands it had. */
  lost(): Membership | undefined {
    const expected = this.#expected
    this.#connection = {}
    this.#expected = undefined
    return expected
  }

  /** Prepares commands to be written again: each transaction among them starts over at its MULTI. */
  rewind(items: readonly Item[]): Item[] {
    const started = new Set<Transaction>()
    return items.flatMap((item) => {
      const member = membershipOf(item.command)
      const watch = member ? member.transaction.watch : watchOf(item.command)
      // EXECABORT and DISCARD end a WATCH. It stands again only if its first command is written again, too.
      if (watch) watch.connection = undefined
      if (member === undefined || started.has(member.transaction)) return item
      started.add(member.transaction)
      return [...this.copiesBefore(member), item]
    })
  }

  /** Copies of the commands that the server has queued before this place. A command that was given up leaves a gap. */
  copiesBefore({ transaction, position }: Membership): Item[] {
    const { ledger } = this.#parts
    let selected = transaction.select ?? 0
    return transaction.commands.slice(0, position).flatMap((original) => {
      if (!original.isResolved && !ledger.historyOf(original).hasFailedOnServer) return []
      const command = copyOf(original)
      command.pipelineIndex = undefined
      ledger.record(command, { isInternal: true })
      const select = selected
      selected = databaseOf(command) ?? selected
      return { command, select }
    })
  }

  /** Another command is about to be written while the server is still inside a MULTI. */
  #leaveOpen(next: Sendable): void {
    const { send, ledger } = this.#parts
    if (this.#expected === undefined) return
    this.#expected = undefined
    if (controlEventOf(next.name) !== 'reset') send(ledger.internal('discard'), undefined)
  }

  #skip(command: Sendable, stream: unknown, transaction: Transaction): unknown {
    const { send, ledger, transactions } = this.#parts
    if (transaction.watch?.connection === this.#connection) {
      transaction.watch.connection = undefined
      send(ledger.internal('unwatch'), undefined)
    }
    transactions.break(transaction)
    transactions.reject(command, transaction)
    // ioredis writes a pipeline only when it has as many commands as it expects.
    if (stream !== undefined) send(ledger.internal('ping'), stream)
    return command.promise
  }
}
