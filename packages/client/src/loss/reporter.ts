import { channel } from 'node:diagnostics_channel'
import type { EventEmitter } from 'node:events'
import type { TopologyConnector } from '../connection/connector.js'
import type { Ledger } from '../delivery/ledger.js'
import type { Stats } from '../delivery/tally.js'
import { membershipOf, type Transaction } from '../delivery/transactions/transaction.js'
import { internals, type Sendable } from '../ioredis/internals.js'
import { observeReplies, type ReplyObserver } from '../ioredis/replies.js'
import type { JournalLimits } from '../options/loss.js'
import { Effects } from './effect.js'
import type { LossGroup } from './group.js'
import { Journal } from './journal.js'
import type { WritesLostEvent } from './report.js'
import { LossTracker } from './tracker.js'

const writesLost = channel('switchmaster:writes-lost')

/** A command whose reply the client has withheld from its caller. */
interface Withheld extends Sendable {
  wasWithheld?: true
  transformReply(reply: unknown): unknown
}

/** No command takes this for a reply which shows that nothing has changed. */
const UNKNOWN_REPLY = 1

const isSelect = ({ name }: Sendable): boolean => name.length === 6 && name.toLowerCase() === 'select'

/** WATCH and MULTI are refused inside a transaction without aborting it, and have no element in EXEC's reply. */
const queuedIn = ({ commands }: Transaction): Sendable[] =>
  commands.filter(({ name }) => name.length < 4 || name.length > 5 || !/^(multi|watch|exec)$/i.test(name))

export interface ReporterParts {
  readonly client: Pick<EventEmitter, 'emit'>
  readonly connector: TopologyConnector
  readonly ledger: Ledger
  readonly journal: JournalLimits | undefined
}

/** Shows the tracker each acknowledged write of one client, and tells the application about the lost ones. */
export class LossReporter implements ReplyObserver {
  /** The sums of all reports so far. */
  lost: Stats['lost'] = { atLeast: 0, atMost: 0 }
  readonly #parts: ReporterParts
  readonly #tracker: LossTracker
  readonly #effects: Effects
  /** The database in which the server has executed the command whose reply is next. */
  #db = 0

  constructor(parts: ReporterParts) {
    const { watch, settings } = parts.connector.access
    const redis = internals(parts.client)
    const journal = parts.journal && new Journal(parts.journal)
    this.#parts = parts
    this.#effects = new Effects(() => watch.facts.commands)
    this.#tracker = new LossTracker({ redis, settings, watch, journal, report: (event) => this.#report(event) })
    observeReplies(redis, this)
  }

  join(group: LossGroup): void {
    this.#tracker.group = group
  }

  /** Emits a report of a side connection, which has published it already, as a report of this client. */
  forward(event: WritesLostEvent): void {
    this.#count(event)
    this.#parts.client.emit('writes-lost', event)
  }

  /** Counts a write whose caller has been told that it was executed, although its reply is lost. */
  executedWithoutReply(command: Sendable): void {
    const transaction = membershipOf(command)?.transaction
    this.#acknowledged(
      command,
      transaction ? queuedIn(transaction).map(() => UNKNOWN_REPLY) : UNKNOWN_REPLY,
      this.#db,
      true,
    )
  }

  opened(): void {
    this.#db = 0
  }

  replied(command: Sendable, reply: unknown, wasAwaited: boolean): void {
    if (wasAwaited && command.isResolved) {
      if (!(command as Withheld).wasWithheld) this.#acknowledged(command, reply, this.#db, false)
    } else if (!command.isSettled) this.#awaitDelivery(command as Withheld)
    const { length } = command.name
    if (length >= 4 && length <= 6) this.#followSession(command, reply)
    this.#tracker.replied()
  }

  /** The command is acknowledged if its reply is delivered later, or if it is retried. */
  #awaitDelivery(command: Withheld): void {
    const { transformReply }: Withheld = Object.getPrototypeOf(command)
    const db = this.#db
    command.wasWithheld = true
    // ioredis calls this when a reply goes to its caller, and again for the settled commands of a transaction.
    command.transformReply = (reply) => {
      if (!command.isSettled) this.#acknowledged(command, reply, db, true)
      return transformReply.call(command, reply)
    }
  }

  #followSession(command: Sendable, reply: unknown): void {
    const transaction = membershipOf(command)?.transaction
    if (transaction === undefined) {
      if (isSelect(command)) this.#db = Number(command.args[0])
      else if (command.name === 'reset') this.#db = 0
      else if (command.name === 'auth') this.#tracker.authenticated()
    } else if (command === transaction.end && Array.isArray(reply) && transaction.commands.some(isSelect)) {
      for (const [index, member] of queuedIn(transaction).entries())
        if (isSelect(member) && !(reply[index] instanceof Error)) this.#db = Number(member.args[0])
    }
  }

  #acknowledged(command: Sendable, reply: unknown, firstDb: number, isLate: boolean): void {
    const transaction = membershipOf(command)?.transaction
    if (transaction === undefined) this.#executed(command, reply, command, isLate, firstDb)
    else if (command === transaction.end && Array.isArray(reply)) {
      const number = this.#tracker.nextSerial
      let db = firstDb
      for (const [index, member] of queuedIn(transaction).entries()) {
        if (reply[index] instanceof Error) continue
        if (isSelect(member)) db = Number(member.args[0])
        this.#executed(member, reply[index], command, isLate, db, number)
      }
    }
  }

  /** `trigger` is the command that made the server execute `command`: itself, or EXEC. */
  #executed(command: Sendable, reply: unknown, trigger: Sendable, isLate: boolean, db: number, group?: number): void {
    const effect = this.#effects.of(command.name, command.args, reply)
    if (effect === 'none') return
    // The first execution of a retried command may have survived.
    const isChange = effect === 'certain' && !this.#parts.ledger.mayHaveRun(trigger)
    this.#tracker.acknowledged(command, isLate, isChange, db, group)
  }

  #count({ atLeast, atMost }: WritesLostEvent): void {
    this.lost = { atLeast: this.lost.atLeast + atLeast, atMost: this.lost.atMost + atMost }
  }

  #report(event: WritesLostEvent): void {
    this.#count(event)
    process.nextTick(() => {
      writesLost.publish(event)
      this.#parts.client.emit('writes-lost', event)
    })
  }
}
