import { blocks, latestEntryIds, shorten } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import { connectionClosed } from '../ioredis/adapter.js'
import { copyOf, type Item, type Sendable } from '../ioredis/command.js'
import {
  type Membership,
  membershipOf,
  setMembership,
  type Transaction,
  transactionOf,
  watchOf,
} from '../session/transactions.js'
import { selectedBy } from './databases.js'
import { transactionLost, withOutcome } from './errors.js'
import { historyOf, internalCommand, markUnsent, markWritten, mayHaveRun, record, rejectQuietly } from './history.js'
import type { DeliveryOptions } from './options.js'
import { ScriptCache } from './script-cache.js'

const runsScript = (command: Sendable): boolean => specOf(command).runsScript

/**
 * Hands the commands that have passed the gate to ioredis, adapted to the connection that they are written to. A
 * transaction runs whole or not at all: EXEC is written only if every command since MULTI was written to this connection
 * without a gap, and its keys have been watched here.
 */
export class Writer {
  readonly scripts: ScriptCache = new ScriptCache()
  readonly #options: DeliveryOptions
  readonly #changed: () => void
  readonly #onQueued: (item: Item) => void
  #connection: object = {}
  /** The command that must come next, while the server is inside a MULTI. */
  #expected: Membership | undefined

  /** `changed` is called when the gate has to look at its input again, and `onQueued` for each offline command. */
  constructor(options: DeliveryOptions, changed: () => void, onQueued: (item: Item) => void) {
    this.#options = options
    this.#changed = changed
    this.#onQueued = onQueued
  }

  /** Whether a transaction has been written in part. */
  get isInsideTransaction(): boolean {
    return this.#expected !== undefined
  }

  readonly send = (command: Sendable, stream?: unknown): unknown => {
    const { redis, clock } = this.#options
    if (!redis.isWritable) return this.#queue(command, stream)
    const member = membershipOf(command)
    markWritten(command)
    if (member) return this.#writeMember(command, stream, member)
    const { isRetry, mayHaveRun, waitingSince } = historyOf(command)
    if (isRetry) this.scripts.beforeRetry(command)
    if (mayHaveRun && specOf(command).setsExpiry) record(command, { isExamined: true })
    if (waitingSince !== undefined) {
      shorten(command, clock.now() - waitingSince)
      record(command, { waitingSince: undefined })
    }
    this.#leaveTransaction(command)
    // A command cannot be written in the middle of a pipeline.
    if (stream === undefined) this.#pinStreamPositions(command)
    const watch = watchOf(command)
    if (watch?.first === command) watch.connection = this.#connection
    return redis.transmit(command, stream)
  }

  /** Notes that a command that was written is going to be written again. */
  retrying({ command, stream }: Item): void {
    const { clock, waitedMs } = this.#options
    record(command, { isRetry: true })
    markUnsent(command, stream)
    // The time of a blocking command runs on while there is no connection for it.
    if (blocks(command) && !transactionOf(command))
      record(command, { waitingSince: historyOf(command).waitingSince ?? clock.now() - waitedMs(command) })
  }

  /** Settles a command of a broken transaction. */
  rejectMember(command: Sendable, transaction: Transaction): void {
    const { session, clock, failover } = this.#options
    session.transactions.report(transaction, clock, failover.fenceTimeoutMs, this.#changed)
    if (specOf(command).name === 'discard') command.resolve(Buffer.from('OK'))
    else rejectQuietly(command, transactionLost(command.name, mayHaveRun(command)))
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
    let selected = transaction.select ?? 0
    return transaction.commands.slice(0, position).flatMap((original) => {
      if (!original.isResolved && !historyOf(original).hasFailedOnServer) return []
      const command = record(copyOf(original), { isInternal: true })
      command.pipelineIndex = undefined
      const select = selected
      selected = selectedBy(command) ?? selected
      return { command, select }
    })
  }

  #writeMember(command: Sendable, stream: unknown, member: Membership): unknown {
    const { redis } = this.#options
    const { transaction, position } = member
    const isLast = transaction.end === transaction.commands[position]
    this.scripts.beforeQueueing(command, transaction, position)
    // A replica queues a script, and refuses it only inside EXEC's reply.
    if (command === transaction.end && transaction.commands.some(runsScript)) record(command, { isExamined: true })
    const continues = transaction === this.#expected?.transaction && position === this.#expected.position
    if (!continues) this.#leaveTransaction(command)
    if (transaction.isBroken || (!continues && position > 0)) return this.#skip(command, stream, transaction)
    if (position === 0) transaction.select = redis.database
    this.#expected = isLast ? undefined : { transaction, position: position + 1 }
    const isUnguarded = transaction.watch !== undefined && transaction.watch.connection !== this.#connection
    // The retry policy decides on a watched transaction that may have run, and never lets it run on another connection.
    const mustDiscard = isLast && isUnguarded && !mayHaveRun(command)
    if (!mustDiscard || specOf(command).name !== 'exec') return redis.transmit(command, stream)
    // The keys may have changed unseen, so the caller gets the reply of a transaction whose watched key has changed.
    redis.transmit(setMembership(internalCommand('discard'), member), stream)
    command.resolve(null)
    return command.promise
  }

  /** Ends a MULTI that the server is still in when a command that does not continue it is about to be written. */
  #leaveTransaction(next: Sendable): void {
    if (this.#expected === undefined) return
    this.#expected = undefined
    if (specOf(next).control !== 'reset') this.#options.redis.transmit(internalCommand('discard'))
  }

  #skip(command: Sendable, stream: unknown, transaction: Transaction): unknown {
    const { redis, session } = this.#options
    if (transaction.watch?.connection === this.#connection) {
      transaction.watch.connection = undefined
      redis.transmit(internalCommand('unwatch'))
    }
    session.break(transaction)
    this.rejectMember(command, transaction)
    // ioredis writes a pipeline only when it has as many commands as it expects.
    if (stream !== undefined) redis.transmit(internalCommand('ping'), stream)
    return command.promise
  }

  /**
   * `$` in a blocking XREAD stands for the stream's last ID when the command arrives, so a retry would skip the entries that
   * were added in between. This asks for that ID just ahead of the command, and puts it in place of `$` for a retry.
   */
  #pinStreamPositions(xread: Sendable): void {
    const args = xread.args as unknown[]
    for (const { key, index } of latestEntryIds(xread)) {
      const lookup = internalCommand('xrevrange', [key, '+', '-', 'COUNT', '1'])
      const pin = (entries: unknown): void => {
        const [[id] = ['0-0']] = entries as ReadonlyArray<readonly [id: unknown]>
        if (String(args[index]) === '$') args[index] = String(id)
      }
      // If the lookup fails, `$` stays, and the command is not retried.
      lookup.promise.then(pin, () => {})
      this.#options.redis.transmit(lookup)
    }
  }

  #queue(command: Sendable, stream: unknown): unknown {
    const { redis } = this.#options
    const { queues } = redis
    if (redis.status === 'end') command.reject(withOutcome(connectionClosed(), mayHaveRun(command)))
    // ioredis would end the client at once, because it overlooks the commands of the lost connection.
    else if (command.name === 'quit' && queues.has('left-behind'))
      queues.put('queued', [{ command, stream, select: redis.database }])
    else {
      const result = redis.transmit(command, stream)
      if (queues.lastQueued?.command !== command) markWritten(command)
      else {
        markUnsent(command, stream)
        this.#onQueued({ command, stream })
      }
      return result
    }
    return command.promise
  }
}
