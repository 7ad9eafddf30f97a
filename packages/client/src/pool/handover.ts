import type { Clock } from '../base/clock.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import { isBlocking } from '../commands/blocking.js'
import { commandIs } from '../commands/traits.js'
import { TopologyConnector } from '../connection/connector.js'
import type { Internals, Sendable } from '../ioredis/internals.js'
import { onReply } from '../ioredis/on-reply.js'
import { answered, CLEAN, type Handback, judgeReturn, type Session, sent, type Undoing } from './session.js'

/** How long a connection may take to be reset: the answer of a server that is in order takes one round trip. */
const RESET_MS = 250

const WATCHING: Session = { ...CLEAN, watching: true }
const IN_MULTI: Session = { ...CLEAN, transaction: true }

const subscribes = commandIs('subscribes')
const opensTransaction = (name: string): boolean => /^(watch|multi)$/i.test(name)

/** What a pool knows of one of its connections: what the borrower has done to it, and whether the next one can have it. */
export class Handover {
  readonly #redis: Internals
  readonly #clock: Clock
  #session: Session = CLEAN
  /** Counts WATCH and MULTI: a reply undoes only those that were issued before its command. */
  #opened = 0
  /** Blocking commands and subscriptions that have been issued and not answered, wherever they wait. */
  readonly #lasting = new Set<Pick<Sendable, 'name'>>()

  constructor(redis: Internals, clock: Clock) {
    this.#redis = redis
    this.#clock = clock
  }

  /** Whether the connection stands, and leads to the right node. */
  get isFit(): boolean {
    const { status, connector } = this.#redis
    return status === 'ready' && (!(connector instanceof TopologyConnector) || connector.leadsTo === 'right')
  }

  /** The borrower sends a command. `whole`: as a part of a pipeline, which a connection sends at once. */
  sending(command: Pick<Sendable, 'name' | 'args' | 'resolve' | 'reject'>, whole: boolean): void {
    const { name, args } = command
    const wasInMulti = this.#session.transaction
    this.#session = sent(this.#session, name, args, whole)
    if (opensTransaction(name)) this.#opened++
    if ((subscribes(name) || isBlocking(name)) && !this.#lasting.has(command)) {
      this.#lasting.add(command)
      onReply(command, () => this.#lasting.delete(command))
    }
    // UNWATCH inside MULTI is only queued.
    if (answered(WATCHING, name).watching || (wasInMulti && answered(IN_MULTI, name).transaction)) return
    const opened = this.#opened
    onReply(command, (error) => {
      if (opened !== this.#opened) return
      // EXEC or DISCARD without MULTI fails and leaves the WATCH in place.
      if (!error?.message.includes('without MULTI')) this.#session = answered(this.#session, name)
      else this.#session = { ...this.#session, transaction: false }
    })
  }

  /** Whether a command of the borrower may wait for ever. */
  get isBlocked(): boolean {
    return [...this.#lasting].some(({ name }) => isBlocking(name))
  }

  /** To be asked when it is given back. */
  verdict(abandoned: boolean): Handback {
    const { status, condition, prevCondition, commandQueue } = this.#redis
    return judgeReturn({
      session: this.#session,
      status,
      subscribed:
        !!(condition?.subscriber || prevCondition?.subscriber) ||
        [...this.#lasting].some(({ name }) => subscribes(name)),
      unanswered: commandQueue.length + this.#lasting.size,
      abandoned,
    })
  }

  /** Resolves with whether all of that was answered, in time. */
  undo(commands: readonly Undoing[], client: Readonly<Record<Undoing, () => Promise<unknown>>>): Promise<boolean> {
    const late = new Error(`no reply within ${RESET_MS} ms`)
    return within({ clock: this.#clock, ms: RESET_MS, late }, (signal) =>
      // By the client's own methods, which its transactions take notice of.
      unlessAborted(Promise.all(commands.map((command) => client[command]())), signal),
    ).then(
      () => true,
      () => false,
    )
  }

  /** Forgets the borrower. */
  wipe(): void {
    this.#session = CLEAN
  }
}
