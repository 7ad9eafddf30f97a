import { type Clock, queueMicrotask } from '../base/clock.js'
import { arrayOf } from '../base/short-lived.js'
import { type Spec, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'

/** The WATCH commands that guard one transaction. A server keeps them for one connection only. */
export interface Watch {
  readonly first: Sendable
  /** How many of them have not failed. */
  count: number
  /** The connection on which the keys have been watched without interruption. */
  connection?: object | undefined
}

/** The commands from MULTI to EXEC or DISCARD, however they were issued. `base/short-lived.ts` says why it is a class. */
export class Transaction {
  readonly commands: Sendable[] = arrayOf()
  readonly watch: Watch | undefined
  /** EXEC or DISCARD, once it has been issued. */
  end: Sendable | undefined
  /** The promise that the application holds in place of that of EXEC. */
  result: Promise<unknown> | undefined
  /** The database that was selected when MULTI was written. */
  select: number | undefined
  /** The databases that its SELECT commands name. */
  selects: number[] | undefined
  /** The database that the server has selected for it outside of EXEC. */
  selected: number | undefined
  /** What changes in the session if the server executes it. Each function gets the reply to EXEC, unless that is lost. */
  onExecuted: Array<(replies: unknown) => void> | undefined
  /** One of its commands is missing, so that nothing of it may be executed. */
  isBroken: true | undefined

  constructor(watch: Watch | undefined) {
    this.watch = watch
  }
}

/** A command's place in its transaction; MULTI has position 0. */
export class Membership {
  readonly transaction: Transaction
  readonly position: number

  constructor(transaction: Transaction, position: number) {
    this.transaction = transaction
    this.position = position
  }
}

/** These are properties of the command, because a WeakMap entry for each command would slow `multi()` down. */
interface Tagged extends Sendable {
  membership?: Membership | undefined
  watch?: Watch
}

export const membershipOf = (command: Tagged): Membership | undefined => command.membership

export const transactionOf = (command: Tagged): Transaction | undefined => command.membership?.transaction

/** The commands between MULTI and this EXEC. */
export const membersOf = (exec: Sendable): Sendable[] => transactionOf(exec)?.commands.slice(1, -1) ?? []

/** WATCH and MULTI are refused inside a transaction without aborting it, and have no element in EXEC's reply. */
export const queuedIn = ({ commands }: Transaction): Sendable[] =>
  commands.filter((command) => (specOf(command).control ?? 'unwatch') === 'unwatch')

export const setMembership = (command: Tagged, membership: Membership | undefined): Sendable => {
  command.membership = membership
  return command
}

export const watchOf = (command: Tagged): Watch | undefined => command.watch

/**
 * Where the application is in a transaction.
 *
 * - `watching`: it has issued WATCH.
 * - `open`: it has issued MULTI, and neither EXEC nor DISCARD.
 * - `lost`: the open transaction can no longer be executed, and the application does not know yet.
 * - `reported`: a command of it was rejected. The application may go on with the transaction, or may have dropped it.
 */
type State = 'idle' | 'watching' | 'open' | 'lost' | 'reported'

type Issued = NonNullable<Spec['control']> | 'read' | 'write'

/** `failed`: MULTI was rejected. `broken`: a part of the transaction is lost. `expired`: no EXEC came in time. */
type Incident = 'failed' | 'broken' | 'rejected' | 'expired'

/** What a command is to the transaction: no part of it, its WATCH, its MULTI, a queued command, or its last command. */
type Role = 'none' | 'watch' | 'begin' | 'member' | 'end'

type Transitions = Readonly<Partial<Record<Issued | Incident, readonly [next: State, role?: Role]>>>

const STARTS: Transitions = { watch: ['watching', 'watch'], multi: ['open', 'begin'], reset: ['idle'] }

/** An event without an entry leaves the state as it is, and its command is no part of a transaction. */
const TRANSITIONS: Readonly<Record<State, Transitions>> = {
  idle: STARTS,
  watching: { ...STARTS, unwatch: ['idle'] },
  open: {
    watch: ['open', 'member'],
    unwatch: ['open', 'member'],
    multi: ['open', 'member'],
    read: ['open', 'member'],
    write: ['open', 'member'],
    end: ['idle', 'end'],
    reset: ['idle'],
    failed: ['idle'],
    broken: ['lost'],
  },
  lost: {
    ...STARTS,
    read: ['lost', 'member'],
    write: ['lost', 'member'],
    end: ['idle', 'end'],
    rejected: ['reported'],
  },
  // A write may still be meant for the transaction, and must not be executed by itself.
  reported: { ...STARTS, write: ['reported', 'member'], end: ['idle', 'end'], expired: ['idle'] },
}

/** Follows the application's WATCH, MULTI and EXEC, and binds each command to its transaction when it is issued. */
export class Transactions {
  readonly #isWrite: (command: Sendable) => boolean
  #state: State = 'idle'
  #watch: Watch | undefined
  #open: Transaction | undefined
  /** Collects the transactions that end during {@link trackResult}. */
  #ended: Transaction[] | undefined
  /** Ends the wait of the state `reported`. */
  #stopWaiting: (() => void) | undefined
  #onDecided: () => void = () => {}

  constructor(isWrite: (command: Sendable) => boolean) {
    this.#isWrite = isWrite
  }

  /** Whether the application is between a WATCH or MULTI and its EXEC. */
  get isUnderWay(): boolean {
    return this.#state !== 'idle'
  }

  /** The transaction for which the application has issued MULTI, and neither EXEC nor DISCARD. */
  get open(): Transaction | undefined {
    return this.#open
  }

  /** Whether it is still unknown if the application goes on with a transaction that was lost. */
  get isUndecided(): boolean {
    return this.#state === 'reported'
  }

  /** Must be called in the order of issue, for each command that controls a transaction or is issued during one. */
  issue(command: Tagged): Role {
    const { isUndecided, open } = this
    const { control } = specOf(command)
    // The server rejects a MULTI with arguments. Only the state `reported` treats reads and writes differently.
    const event = control === 'multi' && command.args.length > 0 ? undefined : control
    const role = this.#advance(event ?? (isUndecided && this.#isWrite(command) ? 'write' : 'read'))
    if (role === 'begin') this.#open = new Transaction(this.#watch)
    if (role === 'watch') {
      command.watch = this.#watch ??= { first: command, count: 0 }
      command.watch.count++
    } else if (role !== 'none') {
      const transaction = (role === 'begin' ? this.#open : open) as Transaction
      command.membership = new Membership(transaction, transaction.commands.push(command) - 1)
      if (role === 'end') {
        transaction.end = command
        this.#ended?.push(transaction)
      }
    }
    if (this.#state !== 'watching') this.#watch = undefined
    if (isUndecided && !this.isUndecided) this.#decided(role === 'end' ? undefined : open)
    return role
  }

  /** One WATCH has had no effect. If none has, nothing guards the next transaction. */
  watchFailed(watch: Watch): void {
    if (watch !== this.#watch || --watch.count > 0) return
    this.#watch = undefined
    this.#advance('unwatch')
  }

  /** The MULTI of a transaction has had no effect. Returns whether that has ended the transaction. */
  multiFailed(transaction: Transaction): boolean {
    if (transaction !== this.open) return false
    this.#advance('failed')
    return this.open === undefined
  }

  /** Gives up a transaction of which a part is lost. */
  break(transaction: Transaction): void {
    transaction.isBroken = true
    if (transaction === this.open) this.#advance('broken')
  }

  /**
   * A command of a broken transaction is being rejected. The application then has `limitMs` to show whether it goes on with
   * the transaction. `changed` is called whenever {@link isUndecided} changes.
   */
  report(transaction: Transaction, clock: Clock, limitMs: number, changed: () => void): void {
    if (this.#state !== 'lost') return
    // The state changes when the caller can know, and never in the middle of a pipeline.
    queueMicrotask(() => {
      if (transaction !== this.open || this.#state !== 'lost') return
      this.#advance('rejected')
      this.#onDecided = changed
      this.#stopWaiting = clock.after(limitMs, () => {
        this.#advance('expired')
        this.#decided(transaction)
      })
      changed()
    })
  }

  /** Calls `exec()`, and remembers the promise that ioredis derives from that of EXEC. */
  trackResult<T>(exec: () => T): T {
    const outer = this.#ended
    const ended: Transaction[] = []
    this.#ended = ended
    try {
      const result = exec()
      const transaction = ended.at(-1)
      if (transaction && result instanceof Promise) transaction.result = result
      return result
    } finally {
      this.#ended = outer
    }
  }

  /** The client has ended; a later `connect()` starts outside any transaction. */
  reset(): void {
    this.#endWait()
    this.#advance('reset')
    this.#watch = undefined
  }

  #advance(event: Issued | Incident): Role {
    const transition = TRANSITIONS[this.#state][event]
    const next = transition?.[0] ?? this.#state
    this.#state = next
    if (next === 'idle' || next === 'watching') this.#open = undefined
    return transition?.[1] ?? 'none'
  }

  #endWait(): void {
    this.#stopWaiting?.()
    // The timer's callback refers to the transaction.
    this.#stopWaiting = undefined
  }

  /** If the application has `dropped` the transaction, the pipelines that it has issued since were no part of it. */
  #decided(dropped: Transaction | undefined): void {
    this.#endWait()
    for (const command of dropped?.commands ?? []) if (!command.isSettled) setMembership(command, undefined)
    this.#onDecided()
  }
}
