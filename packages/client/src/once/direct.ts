import type { Ledger } from '../delivery/ledger.js'
import { controlEventOf } from '../delivery/transactions/states.js'
import type { Item, Sendable } from '../ioredis/internals.js'
import type { Backlog } from './backlog.js'
import type { Opening } from './batches.js'
import type { Chain } from './chain.js'
import { type Entry, isSelect } from './entry.js'
import type { Wire } from './wire.js'

export interface DirectParts {
  readonly wire: Wire
  readonly backlog: Backlog
  readonly chain: Chain
  readonly ledger: Ledger
  /** Called when the last command of a run has left ioredis' queue. */
  readonly onDone: () => void
  /** Called before QUIT is sent. */
  readonly onQuit: () => void
}

/**
 * Sends the commands whose replies ioredis handles by itself, and follows the state that they give the connection.
 * Nothing else is sent until such a run has its replies.
 */
export class DirectCommands {
  /** Whether the application has watched keys, which the EXEC of a batch would release. */
  isWatching = false
  isInMulti = false
  /** Defined inside a MULTI that has updated the marker. */
  opening: Opening | undefined
  isRunning = false
  readonly #parts: DirectParts
  #sent: readonly Sendable[] = []

  constructor(parts: DirectParts) {
    this.#parts = parts
    this.#await(parts.ledger.in('in-flight'))
  }

  /** Sends the first entries of the backlog while they satisfy `isDirect`. */
  send(isDirect: (entry: Entry) => boolean): void {
    const { wire, backlog, ledger, onQuit } = this.#parts
    let count = 0
    for (let entry = backlog.first; entry && isDirect(entry); entry = backlog.first) {
      if (entry.command.name.toLowerCase() === 'quit') {
        if (count > 0) break
        onQuit()
      }
      wire.add(entry.data)
      backlog.shift()
      count++
    }
    this.#await(ledger.firstInFlights(count))
  }

  /** Applies the last run. It must not be called before ioredis has handled the last reply. */
  update(): void {
    if (this.isRunning || this.#sent.length === 0) return
    const { ledger, chain } = this.#parts
    for (const command of this.#sent) {
      const event = controlEventOf(command.name)
      const hasFailed = ledger.historyOf(command).hasFailedOnServer
      // Each database has a marker of its own.
      if (isSelect(command) || event === 'reset') chain.break()
      if (event === 'end' || event === 'reset') {
        if (this.opening) chain.break()
        this.endTransaction()
      } else if (hasFailed || this.isInMulti) continue
      else if (event === 'multi') this.isInMulti = true
      else if (event !== undefined) this.isWatching = event === 'watch'
      // A marker that has been flushed since the last write would abort the transaction.
      if (event === 'watch') chain.break(true)
    }
    this.#sent = []
  }

  endTransaction(): void {
    this.isWatching = false
    this.isInMulti = false
    this.opening = undefined
  }

  #await(items: readonly Item[]): void {
    const { ledger, onDone } = this.#parts
    const last = items.at(-1)
    if (last === undefined) return
    this.#sent = items.map(({ command }) => command)
    this.isRunning = true
    // ioredis puts a subscription back into its queue until every channel has been confirmed.
    const check = (): void => {
      if (ledger.firstInFlight === last) ledger.whenGone(last, () => process.nextTick(check))
      else {
        this.isRunning = false
        onDone()
      }
    }
    ledger.whenGone(last, () => process.nextTick(check))
  }
}
