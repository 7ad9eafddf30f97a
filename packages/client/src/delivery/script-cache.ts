import { prepareWrite, type Sendable } from '../ioredis/command.js'
import { definedScriptOf } from '../ioredis/scripts.js'
import type { Transaction } from '../session/transactions.js'

/**
 * Chooses between EVAL and EVALSHA for the scripts of `defineCommand`. A script counts as loaded as soon as it has been
 * written once. That is wrong if the command was refused, discarded or taken back, and NOSCRIPT inside EXEC would leave
 * a transaction half applied.
 */
export class ScriptCache {
  /** For each script that a transaction has executed on this connection, the key under which it counts as loaded. */
  #confirmed = new Map<object, object>()
  /** The scripts that were written as EVAL since the last retry began. */
  #reloaded = new Set<object>()
  /** The key of the transaction that is being written: the first use of each script in it is an EVAL. */
  #attempt: object = {}
  readonly #pending = new WeakMap<Transaction, Map<object, object>>()

  /** The connection was lost, or commands are about to be written again. */
  reset(): void {
    this.#confirmed = new Map()
    this.#reloaded = new Set()
    // The rest of an open transaction can be written again without its MULTI.
    this.#attempt = {}
  }

  /** A single command is written again. */
  beforeRetry(command: Sendable): void {
    const script = definedScriptOf(command)
    if (script === undefined || this.#reloaded.has(script)) return
    this.#reloaded.add(script)
    prepareWrite(command).scriptCache = {}
  }

  /** A command of a transaction is written. */
  beforeQueueing(command: Sendable, transaction: Transaction, position: number): void {
    if (position === 0) this.#attempt = {}
    const script = definedScriptOf(command)
    if (script === undefined) return
    const key = this.#confirmed.get(script) ?? this.#attempt
    this.#pending.set(transaction, (this.#pending.get(transaction) ?? new Map()).set(script, key))
    prepareWrite(command).scriptCache = key
  }

  /** EXEC has replied with these results. */
  executed(transaction: Transaction, results: readonly unknown[]): void {
    if (results.some((result) => result instanceof Error)) this.#confirmed.clear()
    else for (const [script, key] of this.#pending.get(transaction) ?? []) this.#confirmed.set(script, key)
  }
}
