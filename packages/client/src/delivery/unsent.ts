import type { CommandTable } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import { type Item, releaseValues, type Sendable, sizeOf } from '../ioredis/command.js'
import { definedScriptOf } from '../ioredis/scripts.js'
import { transactionOf } from '../session/transactions.js'
import { heldTooMuch } from './errors.js'
import { bytesOf, changesMeaning, type Gate } from './gate.js'
import type { HeldLimit, Size } from './held-limit.js'
import { historyOf, stillNeeded } from './history.js'
import type { DeliveryOptions } from './options.js'

/** A sweep looks at every waiting command, so the timeouts of this period share one. */
const SWEEP_MS = 250

export interface UnsentParts extends Pick<DeliveryOptions, 'redis' | 'connector' | 'policy' | 'clock'> {
  readonly gate: () => Pick<Gate, 'sweep'>
  readonly limit: HeldLimit
  /** Whether replies are being withheld, which refers to the commands in flight. */
  readonly isCollecting: () => boolean
  readonly reject: (command: Sendable, why: ReturnType<typeof heldTooMuch>) => void
}

/** Whether a command is settled and can be removed without affecting later commands. */
const isDispensable = (command: Sendable, table: CommandTable): boolean => {
  if (!command.isSettled || command.isShared || command.isOwn) return false
  const { control, changesSession, runsScript } = specOf(command)
  if (control === 'multi' || control === 'end') return true
  // ioredis takes a defined script for loaded once it has encoded its source.
  if (runsScript) return definedScriptOf(command) === undefined || command.name !== 'eval'
  return !changesSession && ['read', 'write'].includes(table.kindOf(command.name, command.args[0]))
}

/** Whether each transaction among these commands begins and ends among them, and has no WATCH that its EXEC would end. */
const hasWholeTransactions = (items: readonly Item[]): boolean => {
  const commands = new Set(items.map(({ command }) => command))
  return items.every(({ command }) => {
    const transaction = transactionOf(command)
    if (transaction === undefined) return true
    const {
      watch,
      end,
      commands: [multi = command],
    } = transaction
    return watch === undefined && end !== undefined && commands.has(end) && commands.has(multi)
  })
}

/**
 * Bounds the memory of commands that cannot be sent now. It applies the limits on held commands to ioredis' offline queue,
 * and forgets the commands whose callers have given up.
 */
export class UnsentCommands {
  readonly #parts: UnsentParts
  /** A bulk load that is issued before the first connection has no limit. */
  #hasConnected = false
  #queued: Size = { commands: 0, bytes: 0 }
  /** Pipelines over the limit. A pipeline is queued whole or not at all. */
  readonly #overflowed = new WeakSet<object>()
  #stopSweeping: (() => void) | undefined

  constructor(parts: UnsentParts) {
    this.#parts = parts
  }

  /** The size of ioredis' offline queue, as far as it counts toward the limits. */
  get size(): Size {
    const { queues } = this.#parts.redis
    if (!this.#hasConnected) return { commands: 0, bytes: 0 }
    if (queues.queuedCount !== this.#queued.commands) this.#measure()
    return this.#queued
  }

  connected(): void {
    this.#hasConnected = true
    this.#queued = { commands: 0, bytes: 0 }
  }

  ended(): void {
    this.#hasConnected = false
    this.#stopSweeping?.()
    this.#stopSweeping = undefined
  }

  /** ioredis has just appended this command to its offline queue. It is rejected if there is no room for it. */
  queued({ command, stream }: Item): void {
    if (!this.#hasConnected) return
    const { redis, limit, reject } = this.#parts
    const { commands, bytes } = this.#queued
    this.#queued = { commands: commands + 1, bytes: bytes + sizeOf(command) }
    if (limit.allows() && !this.#overflowed.has(stream as object)) return
    // A command that was accepted earlier is not rejected for its size later.
    const { wasHeld, isRetry } = historyOf(command)
    if (wasHeld || isRetry || command.isOwn) return
    // Later commands would have another meaning without a single MULTI, WATCH, SELECT or QUIT.
    if (stream === undefined && changesMeaning(specOf(command))) return
    if (stream) this.#overflowed.add(stream)
    const queued = this.size
    const removed = redis.queues.takeLastQueued()
    redis.database = removed[0]?.select ?? redis.database
    this.#queued = { commands: queued.commands - removed.length, bytes: queued.bytes - bytesOf(removed) }
    const { total } = limit
    const error = heldTooMuch(total.commands, total.bytes)
    for (const item of removed) reject(item.command, error)
  }

  /** A caller has given up a command. */
  sweepSoon(): void {
    if (this.#parts.redis.status !== 'end') this.#stopSweeping ??= this.#parts.clock.after(SWEEP_MS, this.#sweep)
  }

  readonly #sweep = (): void => {
    const { redis, gate, isCollecting, policy } = this.#parts
    this.#stopSweeping = undefined
    gate().sweep()
    for (const place of ['left-behind', 'queued'] as const)
      redis.queues.put(place, stillNeeded(redis.queues.take(place)))
    this.#measure()
    if (policy.sweep) policy.sweep()
    else if (isCollecting()) this.sweepSoon()
    else if (redis.status === 'ready') this.#sweepInFlight()
  }

  /** A frozen master reads nothing, so commands pile up in front of the socket and in its buffers. */
  #sweepInFlight(): void {
    const { redis, connector } = this.#parts
    const { commands } = connector.watch.facts
    const isDropped = (items: readonly Item[]): boolean =>
      items.every(({ command }) => isDispensable(command, commands)) && hasWholeTransactions(items)
    connector.dropUnsent(redis.queues.dropUnsent(connector.joinedWrites?.droppableWrites ?? 0, isDropped))
    for (const { command } of redis.queues.in('in-flight'))
      if (isDispensable(command, commands) && transactionOf(command) === undefined) releaseValues(command)
  }

  #measure(): void {
    const items = this.#parts.redis.queues.in('queued')
    this.#queued = { commands: items.length, bytes: bytesOf(items) }
  }
}
