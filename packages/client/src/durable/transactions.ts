import { commandTimedOut } from '../base/errors.js'
import { changesData } from '../commands/command-table.js'
import { showsData } from '../commands/effects.js'
import { specOf } from '../commands/spec.js'
import { historyOf } from '../delivery/history.js'
import { causeOf, refusalOf } from '../delivery/refusal.js'
import { isSuspect } from '../delivery/suspects.js'
import type { Sendable } from '../ioredis/command.js'
import { membershipOf, type Transaction, transactionOf } from '../session/transactions.js'
import { MAX_BYTES, MAX_COMMANDS, Sharing } from './batching.js'
import { type Entry, isExec, type Kind, kindOf } from './entry.js'
import { EXEC, encode, isError, isTemporary, MULTI, OK, QUEUED } from './marker.js'
import type { ConnectionParts } from './parts.js'
import { changesMarker, membersFrom, type Sender } from './sender.js'

/** The server rejects this inside MULTI, so that EXEC fails with the server's own error. */
const INVALID = encode('get')

/** A transaction whose first commands have their replies. The server gets it as a whole, once EXEC has been issued. */
interface OpenTransaction {
  readonly transaction: Transaction
  readonly members: Entry[]
  /** Whether the server has rejected a command, so that EXEC has to fail. */
  isDoomed: boolean
  /** Whether a check of its commands has ended the application's WATCH. */
  isUnguarded: boolean
}

/** A transaction that is complete. `pending` ends with EXEC, and `members` are all commands between MULTI and EXEC. */
interface Unit {
  readonly pending: readonly Entry[]
  readonly members: readonly Entry[]
  /** The kind that each member would have outside the transaction. */
  readonly kinds: readonly Kind[]
  readonly isWatched: boolean
}

const execOf = ({ pending }: Unit): Entry => pending.at(-1) as Entry

/** The members have the positions up to that of EXEC. */
const positionsIn = ({ members }: Unit): number => Math.max(1, members.length)

export const isMulti = ({ command }: Entry): boolean => membershipOf(command)?.position === 0

/** Whether a command inside MULTI is one that the server does not queue. */
const isNested = (command: Sendable): boolean => ['multi', 'watch'].includes(specOf(command).control ?? '')

/**
 * The application's transactions on one connection. The server is never left inside MULTI: this replies to the commands of a
 * transaction until its EXEC is issued, and then sends it whole.
 */
export class Transactions {
  readonly #parts: ConnectionParts
  readonly #sender: Sender
  readonly #maySend: (multi: Entry) => boolean
  #open: OpenTransaction | undefined

  /** `maySend` tells whether the connection would send the transaction that begins with this entry. */
  constructor(parts: ConnectionParts, sender: Sender, maySend: (multi: Entry) => boolean) {
    this.#maySend = maySend
    this.#parts = parts
    this.#sender = sender
  }

  /** Whether an entry is a DISCARD that the session has not counted as a member, but that ends the open transaction. */
  isEndedBy({ kind, command }: Entry): boolean {
    return this.#open !== undefined && kind !== 'member' && specOf(command).name === 'discard'
  }

  /** Whether an entry belongs to a transaction whose MULTI the server has refused. */
  lacksMulti(entry: Entry): boolean {
    return entry.kind === 'member' && !isMulti(entry) && this.#open?.transaction !== transactionOf(entry.command)
  }

  /** RESET has ended any transaction. */
  reset(): void {
    this.#open = undefined
  }

  rejected(transaction: Transaction): void {
    if (transaction.end && transaction === this.#open?.transaction) this.#open = undefined
  }

  /** Sends or answers the commands of a transaction from the cursor on. Returns whether that has made progress. */
  step(first: Entry): boolean {
    const pending = membersFrom(first)
    const last = pending.at(-1) as Entry
    if (last.state === 'in-doubt' || last.hasReply) return this.#resolve(pending)
    const givenUp = pending.find(({ command }) => command.isSettled)
    if (givenUp) {
      const { timedOut } = historyOf(givenUp.command)
      this.#sender.reject(
        first,
        commandTimedOut(this.#sender.mayHaveBeenExecuted(last) ? 'unknown' : 'not-executed', timedOut),
      )
      return true
    }
    if (isExec(last.command)) return this.#stepExec(pending)
    if (specOf(first.command).control === 'end') return this.discard(first)
    if (first === this.#parts.backlog.first)
      this.#queue(specOf(last.command).control === 'end' ? pending.slice(0, -1) : pending)
    return first.hasReply
  }

  /** The server is not inside MULTI, so it only has to stop watching keys. */
  discard(entry: Entry): boolean {
    this.#open = undefined
    if (this.#parts.session.isWatchedOnServer) entry.becomeDirect(encode('unwatch'))
    else entry.setReply(OK)
    return true
  }

  /** Replies to the commands of a transaction whose EXEC has not been issued, as the server would. */
  #queue(entries: readonly Entry[]): void {
    const { session, connector } = this.#parts
    const transaction = transactionOf((entries[0] as Entry).command) as Transaction
    const hasMulti = isMulti(entries[0] as Entry)
    const members = hasMulti ? entries.slice(1) : entries
    const open = hasMulti ? { transaction, members: [], isDoomed: false, isUnguarded: false } : this.#open
    const answer = (multi: unknown, replies: readonly unknown[]): void => {
      this.#open = isError(multi) && !isTemporary(multi) ? undefined : open
      if (hasMulti) entries[0]?.setReply(this.#open ? OK : multi)
      for (const [index, entry] of members.entries()) {
        const reply = replies[index]
        entry.setReply(reply === undefined || isTemporary(reply) ? QUEUED : reply)
        this.#open?.members.push(entry)
        // Some servers go on after a nested MULTI or WATCH, so each has to decide on those again.
        if (this.#open && isError(entry.reply) && !isNested(entry.command)) this.#open.isDoomed = true
      }
    }
    const isUsual = ({ command }: Entry): boolean =>
      !isNested(command) && connector.watch.facts.commands.fitsArity(command) !== false
    // The check ends with DISCARD, which would end the application's WATCH too.
    if (session.isWatchedOnServer && members.every(isUsual)) answer(OK, [])
    else {
      if (open) open.isUnguarded = true
      this.#sender.check(members, ([multi, ...replies]) => answer(multi, replies))
    }
  }

  #stepExec(pending: readonly Entry[]): boolean {
    const { session, connector, backlog, recorder, hazards, obstacles } = this.#parts
    const { facts } = connector.watch
    const sender = this.#sender
    const [first, exec] = [pending[0], pending.at(-1)] as [Entry, Entry]
    const open = isMulti(first) ? undefined : this.#open
    const members = [...(open?.members ?? []), ...pending.slice(Number(isMulti(first)), -1)]
    const kinds = members.map(({ command }) => kindOf(command, facts))
    const isWatched = transactionOf(exec.command)?.watch !== undefined
    // Behind a failed batch, it would have ended the application's WATCH, changed the connection or loaded a script in vain.
    const hasOtherEffect = (member: Entry): boolean => changesMarker(member) || recorder.loadsTooEarly(member.command)
    const mustBeFirst = isWatched || kinds.includes('direct') || open !== undefined || members.some(hasOtherEffect)
    if (mustBeFirst && first !== backlog.first) return false
    const unit = { pending, members, kinds, isWatched: isWatched && session.isWatchedOnServer }
    const writes = this.#writes(unit)
    if (open?.isDoomed) this.#sendUnmarked({ ...unit, members: [] }, 'plain', INVALID)
    else if (open?.isUnguarded && isWatched) this.#answer(pending, null)
    else if (!writes && !kinds.includes('message')) this.#stepReads(unit)
    else if (sender.goesUnmarked(writes)) {
      if (sender.isOpenUnmarked(writes)) this.#sendUnmarked(unit, 'unmarked')
    } else if (hazards.holds(exec)) return false
    else if (exec.restriction === 'no-marker') {
      if (first === backlog.first && sender.allowsUnmarkedWrite) this.#sendUnmarked(unit, 'alone')
    } else if (sender.isOpen(writes)) {
      if (sender.hasRoomForBatch) this.#sendMarked(unit, writes)
    } else if (!writes && obstacles.isRefusing) this.#sendUnmarked(unit, 'plain')
    return !exec.isWaiting
  }

  #writes({ members, kinds }: Unit): boolean {
    const { connector, recorder } = this.#parts
    return members.some(({ command }, at) => {
      if (kinds[at] === 'read' || kinds[at] === 'message') return false
      // A master that refuses writes refuses a pop before it looks at its timeout.
      if (kinds[at] === 'blocking') return true
      return changesData(connector.watch.facts.commands, command) && !recorder.isStateless(command)
    })
  }

  /** A transaction that only reads is sent like a write if its reply has to be stored. */
  #stepReads(unit: Unit): void {
    const { hazards } = this.#parts
    const sender = this.#sender
    const exec = unit.pending.at(-1) as Entry
    const isAtRisk = sender.chain.link !== undefined && hazards.of(exec) === 'overwritten' && sender.isOpen(true)
    if (!isAtRisk || unit.isWatched || !this.#mayStore(unit)) {
      this.#sendUnmarked(unit, 'plain')
      if (!isAtRisk || unit.isWatched) hazards.expose(exec)
    } else if (sender.hasRoomForBatch) this.#sendMarked(unit, true)
  }

  #mayStore({ pending, members }: Unit): boolean {
    return pending.at(-1)?.restriction !== 'no-script' && this.#parts.recorder.acceptsTransaction(members)
  }

  /** Whether a transaction is complete in itself, and one script can run all its commands. */
  #isShareable({ pending, members, kinds, isWatched }: Unit): boolean {
    const { command, restriction } = pending.at(-1) as Entry
    if (isWatched || restriction || !isMulti(pending[0] as Entry) || members.length === 0 || isSuspect(command))
      return false
    return members.every(
      (member, at) =>
        kinds[at] !== 'blocking' &&
        !isSuspect(member.command) &&
        !this.#parts.recorder.scriptOf(member.command) &&
        this.#parts.recorder.accepts(member),
    )
  }

  /** The transaction that follows another, if it writes and is ready to be sent with it. */
  #unitAfter(earlier: Unit): Unit | undefined {
    const { connector, hazards } = this.#parts
    const { next: first, position } = execOf(earlier)
    if (first?.kind !== 'member' || !isMulti(first) || transactionOf(first.command)?.watch) return undefined
    const pending = membersFrom(first)
    const exec = pending.at(-1) as Entry
    if (!isExec(exec.command) || pending.some(({ state, command }) => state !== 'queued' || command.isSettled))
      return undefined
    const members = pending.slice(1, -1)
    const kinds = members.map(({ command }) => kindOf(command, connector.watch.facts))
    const unit = { pending, members, kinds, isWatched: false }
    // The marker stores the replies of a batch under its last position.
    if (exec.position !== (position && position + members.length)) return undefined
    const isReady = this.#writes(unit) && this.#mayStore(unit) && this.#maySend(first) && !hazards.holds(exec)
    return isReady && this.#isShareable(unit) ? unit : undefined
  }

  /** The transactions from `first` on that can share a batch. */
  #gather(first: Unit): Unit[] {
    const units = [first]
    if (execOf(first).next?.kind !== 'member' || !this.#isShareable(first)) return units
    const sharing = new Sharing(first.pending[0] as Entry)
    let [commands, bytes] = [0, 0]
    for (let unit: Unit | undefined = first; unit; unit = this.#unitAfter(unit)) {
      const { members, kinds } = unit
      commands += members.length
      for (const { data } of members) bytes += data.length
      if (unit !== first) {
        if (commands > MAX_COMMANDS || bytes > MAX_BYTES) break
        if (!members.every((member, at) => sharing.allows(member, kinds[at] as Kind))) break
        units.push(unit)
      }
      for (const [at, member] of members.entries()) sharing.add(member, kinds[at] as Kind)
    }
    return units
  }

  #begin(unit: Unit, route: 'script' | 'multi'): void {
    const { marker, hazards, recorder } = this.#parts
    const { pending, members, kinds } = unit
    let removed: ReadonlySet<Entry> | undefined
    for (const [at, member] of members.entries()) {
      const isShown = kinds[at] === 'read' || showsData(member.call) || recorder.removesNothing(member.command)
      // Only a later command can remove what this one shows.
      if (isShown && at < members.length - 1) removed ??= hazards.removedIn(members)
      member.storage = isShown && !removed?.has(member) ? 'ifSmall' : 'replicated'
    }
    execOf(unit).position ||= marker.nextPosition(positionsIn(unit))
    this.#sender.begin(pending, route)
  }

  /** Sends several transactions in one call of a script. */
  #sendShared(units: readonly Unit[]): void {
    for (const unit of units) this.#begin(unit, 'script')
    const ticket = this.#parts.rounds.issue()
    const [sent, entries]: [Entry[], Entry[]] = [[], []]
    for (const { pending, members } of units) {
      sent.push(...pending)
      entries.push(...members)
    }
    const recording = { entries, position: (sent.at(-1) as Entry).position, transaction: { isWatched: false } }
    this.#sender.sendMarked(sent, recording, 'script', (outcome) => {
      let end = 0
      for (const unit of units) {
        const start = end
        end += unit.members.length
        if ('results' in outcome && end <= outcome.results.length)
          this.#answer(unit.pending, outcome.results.slice(start, end), ticket)
        else if (outcome.type === 'unscripted' && !outcome.isMissing) execOf(unit).restriction = 'unshared'
      }
    })
  }

  #sendMarked(unit: Unit, writes: boolean): void {
    const route = this.#mayStore(unit) ? 'script' : 'multi'
    const trial = route === 'script' ? this.#parts.recorder.trialFor(unit.members) : undefined
    const units = route === 'script' && writes && !trial ? this.#gather(unit) : []
    if (trial) this.#sender.requestExclusively(trial.data, 1, ([reply]) => trial.read(reply))
    else if (units.length > 1) this.#sendShared(units)
    else this.#sendSingle(unit, route, writes)
  }

  #sendSingle(unit: Unit, route: 'script' | 'multi', writes: boolean): void {
    const { rounds, delivery } = this.#parts
    const { pending, members, isWatched } = unit
    const exec = execOf(unit)
    this.#begin(unit, route)
    const ticket = writes ? rounds.issue() : 0
    const recording = { entries: members, position: exec.position, transaction: { isWatched } }
    this.#sender.sendMarked(pending, recording, route, (outcome) => {
      if (outcome.type === 'executed')
        this.#answer(pending, outcome.results, ticket || this.#ticketForReads(members, outcome.results))
      else if (outcome.type === 'invalid') this.#answer(pending, outcome.exec, 0, outcome.queued)
      else if (outcome.type === 'unframed') {
        this.#answer(pending, outcome.exec, 0, outcome.results)
        if (isMulti(pending[0] as Entry)) pending[0]?.setReply(outcome.multi)
      } else if (isWatched) {
        if (outcome.type === 'refused') delivery.tally.count('refused', exec.command)
        // The failure has ended the application's WATCH, so a retry would not be guarded.
        this.#answerUnguarded(pending, members, { isUnscripted: outcome.type === 'unscripted' })
      } else if (outcome.type === 'unscripted' && !outcome.isMissing) exec.restriction = 'no-script'
    })
    if (members.some(changesMarker)) this.#sender.chain.markerReplaced()
  }

  /** Sends a transaction as it is. `extra` is one more command. */
  #sendUnmarked(unit: Unit, route: 'plain' | 'alone' | 'unmarked', extra = ''): void {
    const { pending, members, isWatched } = unit
    const { wire, backlog, marker, recorder, rounds } = this.#parts
    const { epoch } = backlog
    const exec = pending.at(-1) as Entry
    exec.position ||= marker.nextPosition(positionsIn(unit))
    this.#sender.begin(pending, route)
    wire.add(MULTI)
    for (const member of members) recorder.addUnscripted(member)
    // A script can hide a refusal. With a write beside it, the server refuses the whole transaction.
    const isProbed = route === 'alone' && members.some(({ command }) => specOf(command).runsScript)
    const last = isProbed ? marker.renewal() : extra
    const unmarkedTicket = route === 'unmarked' && this.#writes(unit) ? rounds.issue() : 0
    wire.add(last + EXEC)
    this.#sender.requestProbed(exec, members.length + (last ? 3 : 2), (replies) => {
      if (backlog.epoch !== epoch) return
      const results = replies.at(-1)
      if (isProbed && Array.isArray(results)) results.pop()
      const errors = route === 'alone' && isError(results) ? [...replies.filter(isError), causeOf(results)] : []
      const refusal = errors.find(refusalOf)
      // The refusal has ended the application's WATCH, so a retry would not be guarded.
      if (refusal && isWatched) return this.#answer(pending, null)
      if (refusal) return this.#sender.retryLater(refusal)
      if (route === 'unmarked' && !Array.isArray(results)) recorder.forgetScripts()
      const ownTicket = route === 'alone' ? rounds.issue() : Array.isArray(results) ? unmarkedTicket : 0
      const ticket = ownTicket || this.#ticketForReads(members, results)
      this.#answer(pending, results, ticket, extra ? [] : replies.slice(1, members.length + 1))
      if (isError(replies[0]) && isMulti(pending[0] as Entry)) pending[0]?.setReply(replies[0])
      if (route === 'alone') this.#sender.addTrailer(exec)
    })
    if (members.some(changesMarker)) this.#sender.chain.markerReplaced()
  }

  #ticketForReads(members: readonly Entry[], results: unknown): number {
    if (!Array.isArray(results)) return 0
    return members.reduce((ticket, { command }, at) => ticket || this.#sender.ticketForRead(command, results[at]), 0)
  }

  /** Gives the commands of a transaction their replies. `queued` are those of the commands between MULTI and EXEC. */
  #answer(pending: readonly Entry[], result: unknown, ticket = 0, queued: readonly unknown[] = []): void {
    const exec = pending.at(-1) as Entry
    for (let index = 0; index < pending.length - 1; index++) {
      const entry = pending[index] as Entry
      const own = queued.length > 0 ? queued[queued.length - pending.length + 1 + index] : undefined
      entry.setReply(isMulti(entry) ? OK : (own ?? QUEUED))
    }
    exec.setReply(result, ticket)
    if (this.#open?.transaction === transactionOf(exec.command)) this.#open = undefined
    if (Array.isArray(result))
      for (const command of transactionOf(exec.command)?.commands ?? []) this.#parts.recorder.evaluating(command)
  }

  /** A transaction has lost its WATCH. It replies as if a key had changed, unless the server rejects one of its commands. */
  #answerUnguarded(pending: readonly Entry[], members: readonly Entry[], { isUnscripted = false, ticket = 0 }): void {
    this.#sender.check(members, ([, ...queued]) => {
      const isInvalid = queued.some((reply) => isError(reply) && !isTemporary(reply))
      // The application's next attempt would fail in the same way.
      if (!isInvalid && isUnscripted) this.#parts.recorder.mayStandIn = false
      if (!isInvalid) return this.#answer(pending, null, ticket)
      this.#sender.requestExclusively(MULTI + INVALID + EXEC, 3, ([, , error]) =>
        this.#answer(pending, error, ticket, queued),
      )
    })
  }

  /** Settles a transaction whose EXEC an earlier connection has sent. */
  #resolve(pending: readonly Entry[]): boolean {
    const exec = pending.at(-1) as Entry
    if (exec.state === 'in-doubt') {
      const { isRepeatable, reply, overwrittenAt } = exec.earlier ?? {}
      const needsMarker = !isRepeatable || reply !== undefined || overwrittenAt !== undefined
      if (!needsMarker) exec.requeue()
      else if (!this.#sender.consult(exec)) return false
      if (exec.isWaiting) {
        if (exec.kind === 'direct' || !transactionOf(exec.command)?.watch) return true
        // The keys were watched on another connection, so it cannot run here. The master that may have run it returns if this
        // one's promotion is undone, so the marker's verdict holds only once the replicas have that marker.
        const ticket = isRepeatable ? 0 : (this.#sender.chain.link?.ticket ?? 0)
        const members = pending.slice(0, -1).filter((entry) => !isMulti(entry))
        this.#answerUnguarded(pending, members, { ticket })
        return false
      }
    }
    for (const member of pending.slice(0, -1)) {
      // This connection has to end in the database that the transaction has selected.
      if (specOf(member.command).name === 'select' && exec.ticket > 0) member.becomeDirect()
      else if (!member.hasReply) member.setReply(isMulti(member) ? OK : QUEUED)
    }
    this.#open = undefined
    return true
  }
}
