import { type CommandTable, changesData } from '../commands/command-table.js'
import { controlEventOf } from '../delivery/transactions/states.js'
import { membershipOf, type Transaction } from '../delivery/transactions/transaction.js'
import type { Acknowledgements } from './acknowledgements.js'
import { type Backlog, REJECTED } from './backlog.js'
import type { Batches } from './batches.js'
import type { Chain } from './chain.js'
import type { DirectCommands } from './direct.js'
import { type Entry, isExec, isSelect } from './entry.js'
import { isError } from './outcome.js'
import type { Wire } from './wire.js'

/** A batch keeps the server from its other clients, and is sent again as a whole if one of its commands is invalid. */
export const MOST_COMMANDS = 128
const MOST_BYTES = 65_536

/** Limits what has to be sent again behind a batch that has failed. */
const MOST_OWED = 4096

export interface DispatcherParts {
  readonly wire: Wire
  readonly backlog: Backlog
  readonly chain: Chain
  readonly batches: Batches
  readonly direct: DirectCommands
  readonly acknowledgements: Acknowledgements
  readonly table: () => CommandTable
  /** A subscriber on RESP2 gets messages in place of replies, and may send no command of this layer. */
  readonly isSubscriber: () => boolean
  /** Whether a message for this client could arrive inside the reply to a batch. */
  readonly mayBeInterrupted: () => boolean
  /** Consults the marker about an entry with a doubt. Returns whether the entry has to be sent. */
  readonly resolve: (entry: Entry) => boolean
}

const transactionOf = ({ command }: Entry): Transaction | undefined => membershipOf(command)?.transaction

const isEnd = ({ command }: Entry): boolean => controlEventOf(command.name) === 'end'

/** The entries of the transaction that `first` belongs to, from `first` on. */
const membersFrom = (first: Entry): Entry[] => {
  const members: Entry[] = []
  const transaction = transactionOf(first)
  for (let entry: Entry | undefined = first; entry && transactionOf(entry) === transaction; entry = entry.next)
    members.push(entry)
  return members
}

/** These remove the marker, or put the marker of another database in its place. */
const replacesDatabase = ({ command: { name } }: Entry): boolean =>
  name.length >= 6 && name.length <= 8 && /^(flushall|flushdb|swapdb)$/i.test(name)

const isBatchable = (entry: Entry): boolean => {
  const { kind, command, needsNoMarker } = entry
  // The commands of modules may need to block, which Redis does not allow inside MULTI.
  if (kind === 'read') return !command.name.includes('.')
  return (kind === 'write' || kind === 'message') && !needsNoMarker && !command.isSettled && !replacesDatabase(entry)
}

/** Decides what is sent next on one connection. Each step returns whether it has moved on. */
export class Dispatcher {
  readonly #parts: DispatcherParts
  /** The write that was sent outside a batch, until it has its reply. */
  #alone: Entry | undefined
  /** The MULTI for which the marker has been reset. */
  #prepared: Entry | undefined
  #mayWrite = false

  constructor(parts: DispatcherParts) {
    this.#parts = parts
  }

  /** Whether a command is outstanding behind which nothing may be sent. */
  get isOccupied(): boolean {
    if (this.#alone?.hasReply || !this.#alone?.isSent) this.#alone = undefined
    return this.#parts.direct.isRunning || this.#alone !== undefined
  }

  /** Whether the connection can take the commands of this layer. */
  get isFree(): boolean {
    return !this.isOccupied && !this.#parts.direct.isInMulti && !this.#parts.isSubscriber()
  }

  /** Sends what can be sent. With `mayWrite` false, it stops at the first write. */
  run(mayWrite: boolean): void {
    const { wire, backlog, chain, direct } = this.#parts
    this.#mayWrite = mayWrite
    direct.update()
    if (chain.state.type === 'broken' && chain.state.isDue && this.isFree) this.#isLinked()
    while (backlog.cursor && wire.owed < MOST_OWED && !this.isOccupied && this.#step(backlog.cursor)) wire.flush()
  }

  #step(entry: Entry): boolean {
    const { backlog, batches, direct, resolve, mayBeInterrupted } = this.#parts
    if (entry.hasReply) {
      backlog.cursor = entry.next
      return true
    }
    if (this.#isDirect(entry)) {
      if (entry === backlog.first) direct.send(this.#isDirect)
      return false
    }
    if (entry.kind === 'member') return this.#transaction(entry)
    if (entry.command.isSettled && entry.kind !== 'read') {
      // Its caller has given up, for example at `commandTimeout`.
      batches.skip(entry, REJECTED)
      return true
    }
    if (entry.doubt) {
      // A read does not wait for a marker that cannot be reset.
      if (entry.kind === 'read' && !this.#mayWrite) entry.doubt = undefined
      else if (this.#isLinked()) resolve(entry)
      return entry.doubt === undefined
    }
    if (entry.kind === 'read') batches.sendReads(this.#gather(entry, ({ kind }) => kind === 'read'))
    else if (direct.isWatching || !isBatchable(entry) || mayBeInterrupted()) return this.#sendAlone(entry)
    else if (this.#isOpen()) batches.sendBatch(this.#gather(entry, isBatchable))
    return entry.isSent
  }

  readonly #isDirect = (entry: Entry): boolean => {
    if (entry.hasReply) return false
    if (entry.kind === 'direct' || this.#parts.isSubscriber()) return true
    return entry.kind === 'member' && membershipOf(entry.command)?.position !== 0 && !isExec(entry.command)
  }

  /** Resets the marker if that is needed and allowed. */
  #isLinked(): boolean {
    const { chain, direct } = this.#parts
    if (chain.state.type === 'broken' && this.#mayWrite) chain.reset(direct.isWatching)
    return chain.state.type === 'linked'
  }

  #isOpen(): boolean {
    return this.#mayWrite && this.#isLinked() && this.#parts.acknowledgements.allowsWrites
  }

  #gather(first: Entry, belongs: (entry: Entry) => boolean): Entry[] {
    const entries = [first]
    let bytes = first.data.length
    for (let entry = first.next; entry && entries.length < MOST_COMMANDS; entry = entry.next) {
      bytes += entry.data.length
      if (bytes > MOST_BYTES || !belongs(entry)) break
      if (entry.doubt && this.#parts.chain.state.type === 'linked') this.#parts.resolve(entry)
      if (entry.hasReply || entry.doubt) break
      entries.push(entry)
    }
    return entries
  }

  #sendAlone(entry: Entry): boolean {
    const { backlog, batches, chain, acknowledgements } = this.#parts
    const isOpen = entry.needsNoMarker ? this.#mayWrite && !acknowledgements.shortage : this.#isOpen()
    if (entry !== backlog.first || !isOpen) return false
    this.#alone = entry
    batches.sendAlone(entry)
    if (replacesDatabase(entry)) chain.break()
    return false
  }

  #transaction(first: Entry): boolean {
    const { table } = this.#parts
    const members = membersFrom(first)
    const last = members.at(-1) as Entry
    const { commands } = transactionOf(first) as Transaction
    const hasWrites = commands.some((command) => !isExec(command) && changesData(table(), command))
    if (isExec(first.command)) return this.#commit(first, hasWrites)
    if (!isEnd(last) && !first.needsNoMarker) return this.#open(first)
    if (last.doubt || last.hasReply) return this.#resolveTransaction(members)
    if (hasWrites && isExec(last.command) && !first.needsNoMarker) return this.#sendTransaction(members)
    for (const member of members) if (!isExec(member.command) || !hasWrites) member.kind = 'direct'
    return true
  }

  #sendTransaction(members: readonly Entry[]): boolean {
    const { batches, direct, chain } = this.#parts
    if (!this.#isOpen()) return false
    batches.sendTransaction(members, direct.isWatching)
    direct.endTransaction()
    if (members.some((member) => isSelect(member.command) || replacesDatabase(member))) chain.break()
    return true
  }

  #resolveTransaction(members: readonly Entry[]): boolean {
    const exec = members.at(-1) as Entry
    if (exec.doubt) {
      if (!this.#isLinked()) return false
      const isUnexecuted = this.#parts.resolve(exec)
      // The keys were watched on another connection, so the caller gets the reply for a watched key that has changed.
      if (isUnexecuted && transactionOf(exec)?.watch) exec.setReply(null)
      if (!exec.hasReply) return true
    }
    for (const [i, member] of members.slice(0, -1).entries()) {
      // This connection has to end in the database that the transaction has selected.
      if (isSelect(member.command) && exec.ticket > 0) member.kind = 'direct'
      else if (!member.hasReply) this.#parts.batches.skip(member, Buffer.from(i === 0 ? 'OK' : 'QUEUED'))
    }
    return true
  }

  #open(multi: Entry): boolean {
    const { backlog, batches, direct, chain } = this.#parts
    if (multi !== backlog.first) return false
    // This transaction cannot be sent again if the marker turns out to have been flushed.
    if (this.#prepared !== multi) chain.break()
    this.#prepared = multi
    if (!this.#isOpen()) return false
    direct.opening = batches.open(multi)
    direct.isInMulti = true
    this.#alone = multi
    return false
  }

  #commit(exec: Entry, hasWrites: boolean): boolean {
    const { backlog, batches, direct } = this.#parts
    const { opening, isWatching } = direct
    if (exec !== backlog.first) return false
    if (!opening && !hasWrites) {
      exec.kind = 'direct'
      return true
    }
    if (opening && !isError(opening.replies[2])) batches.commit(exec, opening, isWatching)
    else batches.sendAlone(exec)
    this.#alone = exec
    direct.endTransaction()
    return false
  }
}
