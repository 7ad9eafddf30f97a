import { channel } from 'node:diagnostics_channel'
import type { EventEmitter } from 'node:events'
import type { TopologyConnector } from '../connection/connector.js'
import type { Ledger } from '../delivery/ledger.js'
import type { Stats } from '../delivery/tally.js'
import { membershipOf } from '../delivery/transactions/transaction.js'
import { internals, type Sendable } from '../ioredis/internals.js'
import type { JournalLimits } from '../options/loss.js'
import type { HistoryPoint } from '../server/replication.js'
import type { Database } from '../session/database.js'
import type { Session } from '../session/session.js'
import { effectOf } from './effect.js'
import { Journal } from './journal.js'
import type { WritesLostEvent } from './report.js'
import { LossTracker } from './tracker.js'

const writesLost = channel('switchmaster:writes-lost')

/** These are properties of the command, because a closure or a WeakMap entry for each would cost throughput. */
interface Observed extends Sendable {
  sentAfter?: HistoryPoint
  journalDatabase?: Database
  transformReply(reply: unknown): unknown
}

export interface ReporterParts {
  readonly client: Pick<EventEmitter, 'emit'>
  readonly connector: TopologyConnector
  readonly ledger: Ledger
  readonly session: Session
  readonly journal: JournalLimits | undefined
}

/** Shows the tracker each acknowledged write of one client, and tells the application about the lost ones. */
export class LossReporter {
  /** The sums of all reports so far. */
  lost: Stats['lost'] = { atLeast: 0, atMost: 0 }
  readonly #parts: ReporterParts
  readonly #tracker: LossTracker
  readonly #transformReply: Observed['transformReply']

  constructor(parts: ReporterParts) {
    this.#parts = parts
    this.#tracker = new LossTracker({
      redis: internals(parts.client),
      settings: parts.connector.access.settings,
      journal: parts.journal && new Journal(parts.journal),
      report: (event) => this.#report(event),
    })
    const reporter = this
    // ioredis calls this when a reply goes to its caller, and again for the settled commands of a transaction.
    this.#transformReply = function (this: Observed, reply) {
      if (!this.isSettled) reporter.#replied(this, reply)
      return (Object.getPrototypeOf(this) as Observed).transformReply.call(this, reply)
    }
  }

  /** Called for every command, and again when a queue is replayed. */
  issue(command: Sendable): void {
    const observed = command as Observed
    if (observed.sentAfter !== undefined) return
    observed.sentAfter = this.#tracker.latest
    observed.transformReply = this.#transformReply
    if (this.#parts.journal) observed.journalDatabase = this.#parts.session.database
  }

  #replied(command: Observed, reply: unknown): void {
    if (command.name === 'auth') this.#tracker.authenticated()
    const transaction = membershipOf(command)?.transaction
    if (transaction === undefined) this.#executed(command, reply, command, command.journalDatabase?.index)
    else if (command === transaction.end && Array.isArray(reply)) {
      const number = this.#tracker.nextSerial
      // WATCH and MULTI are refused inside a transaction without aborting it, and have no element in EXEC's reply.
      const queued = transaction.commands.filter(({ name }) => !/^(multi|watch|exec)$/i.test(name))
      let db = command.journalDatabase && (transaction.commands[0] as Observed).journalDatabase?.index
      for (const [index, member] of queued.entries()) {
        if (reply[index] instanceof Error) continue
        if (member.name.toLowerCase() === 'select') db = Number(member.args[0])
        this.#executed(member, reply[index], command, db, number)
      }
    }
  }

  /** `trigger` is the command that made the server execute `command`: itself, or EXEC. */
  #executed(command: Sendable, reply: unknown, trigger: Observed, db?: number, transaction?: number): void {
    const { connector, ledger } = this.#parts
    const effect = effectOf(connector.watch.facts.commands, command.name, command.args, reply)
    if (effect === 'none' || trigger.sentAfter === undefined) return
    // The first execution of a retried command may have survived.
    const isChange = effect === 'certain' && !ledger.mayHaveRun(trigger)
    this.#tracker.acknowledged(command, trigger.sentAfter, isChange, db, transaction)
  }

  #report(event: WritesLostEvent): void {
    this.lost = { atLeast: this.lost.atLeast + event.atLeast, atMost: this.lost.atMost + event.atMost }
    process.nextTick(() => {
      writesLost.publish(event)
      this.#parts.client.emit('writes-lost', event)
    })
  }
}
