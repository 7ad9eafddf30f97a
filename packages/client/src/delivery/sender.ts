import { blocks, shorten } from '../commands/blocking.js'
import { isExpiry } from '../commands/idempotent.js'
import { divertReply } from '../ioredis/command.js'
import type { Item, Sendable } from '../ioredis/internals.js'
import { connectionClosed, withOutcome } from './errors.js'
import type { Ledger } from './ledger.js'
import type { DeliveryOptions } from './options.js'
import { isScript } from './retry/tail.js'
import type { ScriptCache } from './script-cache.js'
import { pinStreamPositions } from './stream-position.js'
import { membershipOf } from './transactions/transaction.js'
import type { TransactionWriter } from './transactions/writer.js'

export interface SenderParts extends Pick<DeliveryOptions, 'redis' | 'clock' | 'send' | 'waitedMs'> {
  readonly ledger: Ledger
  readonly writer: TransactionWriter
  readonly scripts: ScriptCache
  /** Gets the successful replies that have to be examined before their callers see them. */
  readonly onReply: (item: Item, value: unknown) => void
}

/** Hands a command that has passed the gate to ioredis, and first adapts it to the connection that it is written to. */
export class Sender {
  readonly #parts: SenderParts

  constructor(parts: SenderParts) {
    this.#parts = parts
  }

  readonly send = (command: Sendable, stream?: unknown): unknown => {
    const { redis, ledger, writer, scripts } = this.#parts
    if (redis.status !== 'ready' || redis.stream?.writable !== true) return this.#queue(command, stream)
    const { isRetry, mayHaveRun, waitingSince } = ledger.historyOf(command)
    const member = membershipOf(command)
    ledger.written(command)
    if (member) {
      const { transaction, position } = member
      scripts.beforeQueueing(command, transaction, position)
      const mayHideRefusal = command === transaction.end && transaction.commands.some(({ name }) => isScript(name))
      if (mayHideRefusal) this.#divert(command)
      return writer.write(command, stream)
    }
    if (isRetry) scripts.beforeRetry(command)
    if (mayHaveRun && isExpiry(command.name)) this.#divert(command)
    if (waitingSince !== undefined) this.#shorten(command, waitingSince)
    // A command cannot be written in the middle of a pipeline.
    if (stream === undefined) pinStreamPositions(command, ledger, (lookup) => writer.write(lookup, undefined))
    return writer.write(command, stream)
  }

  /** Notes that a command that was written is going to be written again. */
  readonly retrying = (item: Item): void => {
    const { ledger, clock, waitedMs } = this.#parts
    const { command } = item
    ledger.record(command, { isRetry: true })
    ledger.waits(item)
    // The time of a blocking command runs on while there is no connection for it.
    if (blocks(command) && !membershipOf(command))
      ledger.record(command, {
        waitingSince: ledger.historyOf(command).waitingSince ?? clock.now() - waitedMs(command),
      })
  }

  #divert(command: Sendable): void {
    const { redis, onReply } = this.#parts
    divertReply({ command, select: redis.condition?.select ?? 0 }, onReply)
  }

  #shorten(command: Sendable, waitingSince: number): void {
    const { ledger, clock } = this.#parts
    shorten(command, clock.now() - waitingSince)
    ledger.record(command, { waitingSince: undefined })
  }

  #queue(command: Sendable, stream: unknown): unknown {
    const { redis, ledger, send } = this.#parts
    if (redis.status === 'end') {
      command.reject(withOutcome(connectionClosed(), ledger.mayHaveRun(command)))
      return command.promise
    }
    const item = { command, stream, select: redis.condition?.select ?? 0 }
    // ioredis would end the client at once, because it overlooks the commands of the lost connection.
    if (command.name === 'quit' && ledger.has('left-behind')) {
      ledger.put('queued', [item])
      return command.promise
    }
    const result = send(command, stream)
    if (redis.offlineQueue.peekBack()?.command === command) ledger.waits(item)
    return result
  }
}
