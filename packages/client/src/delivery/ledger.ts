import type { Internals, Item, Sendable } from '../ioredis/internals.js'
import { ownCommand } from '../ioredis/own-command.js'
import { takeAll, whenGone } from '../ioredis/waiting.js'
import { Held } from './held.js'
import { membershipOf } from './transactions/transaction.js'

/**
 * The queues of ioredis. A command that is in none of them is held by the gate, is part of a refused tail, or is settled.
 *
 * - `queued`: waiting for the connection to be ready.
 * - `in-flight`: written, and without a reply.
 * - `left-behind`: waiting to be sent first on the next connection, because the last one was lost.
 */
export type Place = (typeof PLACES)[number]

const PLACES = ['queued', 'in-flight', 'left-behind'] as const

/** What has happened to a command besides being sent and replied to. Most commands have no history. */
export interface History {
  /** It changes data, and a connection was lost after it had been sent. */
  mayHaveRun?: true
  /** It was counted as held, which happens once however often it waits. */
  wasHeld?: true
  /** It was written before, so ioredis may wrongly believe that the server has its script. */
  isRetry?: true
  /** This client has made it for one connection. It has no caller, and is retried only with a transaction. */
  isInternal?: true
  /** The server has replied to it with an error. */
  hasFailedOnServer?: true
  /** When a blocking command that is retried began to wait. */
  waitingSince?: number | undefined
  /** How often it was refused, and when first. */
  refusals?: { readonly times: number; readonly since: number }
  /** How many connections were lost while it was in flight. */
  losses?: number
  /** The promise that the application holds in place of this EXEC's own. */
  result?: Promise<unknown>
}

const NO_HISTORY: Readonly<History> = {}

/** On the promise of a single command that waits to be written: that command. */
const UNSENT: unique symbol = Symbol('unsent')

// These are properties, because WeakMaps with an entry for each held command make garbage collection superlinear.
type WithHistory = Sendable & { history?: History }
type Reply = Promise<unknown> & { [UNSENT]?: Sendable | undefined }

/** Knows where each command of one client is, and whether it may have been executed. */
export class Ledger {
  readonly held: Held = new Held()
  readonly #redis: Internals

  constructor(redis: Internals) {
    this.#redis = redis
  }

  historyOf(command: WithHistory): Readonly<History> {
    return command.history ?? NO_HISTORY
  }

  record(command: WithHistory, facts: History): void {
    command.history = Object.assign(command.history ?? {}, facts)
  }

  mayHaveRun(command: Sendable): boolean {
    return this.historyOf(command).mayHaveRun ?? false
  }

  /** Whether a command is internal and belongs to no transaction: it has no meaning on another connection. */
  isDisposable(command: Sendable): boolean {
    return this.historyOf(command).isInternal === true && membershipOf(command) === undefined
  }

  /** A command that this client sends for its own purposes on the current connection. */
  internal(name: string, args: readonly unknown[] = []): Sendable {
    const command = Object.assign(ownCommand(name, args), { isTraced: true })
    this.record(command, { isInternal: true })
    return command
  }

  in(place: Place): readonly Item[] {
    return this.#queue(place)?.toArray() ?? []
  }

  has(place: Place): boolean {
    return (this.#queue(place)?.length ?? 0) > 0
  }

  get all(): readonly Item[] {
    return [...this.held.items, ...PLACES.flatMap((place) => this.in(place))]
  }

  take(place: Place): Item[] {
    const queue = this.#queue(place)
    return queue ? takeAll(queue) : []
  }

  put(place: Place, items: readonly Item[]): void {
    for (const item of items) this.#queue(place)?.push(item)
  }

  get firstInFlight(): Item | undefined {
    return this.#redis.commandQueue.peekFront()
  }

  firstInFlights(count: number): Item[] {
    return Array.from({ length: count }, (_, i) => this.#redis.commandQueue.peekAt(i) ?? []).flat()
  }

  get lastInFlight(): Item | undefined {
    return this.#redis.commandQueue.peekBack()
  }

  /** Calls `done` once, when an item is no longer in flight: it was replied to, taken back, or lost. */
  whenGone(inFlight: Item, done: () => void): void {
    whenGone(this.#redis.commandQueue, inFlight, done)
  }

  /** A command waits to be written. Until it is, {@link giveUp} can withdraw it. */
  waits({ command, stream }: Item): void {
    const reply: Reply = command.promise
    if (stream === undefined) reply[UNSENT] = command
  }

  written(command: Sendable): void {
    const reply: Reply = command.promise
    if (reply[UNSENT]) reply[UNSENT] = undefined
  }

  /** Rejects a single command that still waits and has certainly not been executed. Returns whether there was one. */
  giveUp(reply: Reply, error: Error, unsent?: Sendable): boolean {
    const command = reply[UNSENT] ?? unsent
    if (command === undefined || command.isSettled || this.mayHaveRun(command)) return false
    command.reject(error)
    return true
  }

  /** Rejects a command without ending an application that does not await it. */
  reject(command: Sendable, error: Error): void {
    for (const promise of [command.promise, this.historyOf(command).result]) promise?.catch(() => {})
    command.reject(error)
  }

  #queue(place: Place) {
    const { commandQueue, offlineQueue, prevCommandQueue } = this.#redis
    if (place === 'in-flight') return commandQueue
    return place === 'queued' ? offlineQueue : prevCommandQueue
  }
}
