import { divertReply } from '../../ioredis/command.js'
import type { Item, Sendable } from '../../ioredis/internals.js'
import type { Ledger } from '../ledger.js'
import { membershipOf } from '../transactions/transaction.js'
import type { NodeCheck } from './node-check.js'
import { causeOf, type Refusal, refusalOf } from './refusal.js'
import type { SurvivalCheck } from './survival.js'
import { type Entry, isScript, type Refused, receiversOf, Tail } from './tail.js'

/** ioredis counts the replies to these itself, and restores the subscriptions on the next connection. */
const isSubscription = (name: string): boolean => /^[ps]?(un)?subscribe$/i.test(name)

/** The refusal in an error reply. A script that the server has started can have written, and then returned that text. */
export const refusalInError = (command: Sendable, error: Error): Refused | undefined => {
  const cause = causeOf(error)
  const refusal = refusalOf(cause)
  const mayHaveStarted = isScript(command.name) && membershipOf(command) === undefined
  return refusal && { refusal, cause, certainty: mayHaveStarted ? 'suspected' : 'certain' }
}

/**
 * The refusal that a successful reply may hide. A replica queues scripts and fails them inside EXEC's reply, and it accepts
 * a PUBLISH that then reaches no subscriber of the new master.
 */
export const refusalInValue = (command: Sendable, value: unknown, isFailingOver: boolean): Refused | undefined => {
  const transaction = membershipOf(command)?.transaction
  for (const cause of transaction && Array.isArray(value) ? value : []) {
    const refusal = cause instanceof Error ? refusalOf(cause) : undefined
    if (refusal) return { refusal, cause, certainty: 'suspected' }
  }
  const receivers = isFailingOver ? receiversOf(command, value) : []
  // A transaction with other commands may have written before the demotion, and must not run again.
  const hasOnlyMessages = receivers.length === (transaction ? transaction.commands.length - 2 : 1)
  if (receivers.length === 0 || !hasOnlyMessages || receivers.some(Boolean)) return undefined
  return {
    refusal: 'moved',
    cause: new Error('the message was published on a replica'),
    certainty: 'suspected',
    isMessage: true,
  }
}

export interface CollectorParts {
  readonly ledger: Ledger
  readonly check: NodeCheck
  readonly survival: SurvivalCheck
  /** Gets the successful replies of the commands in the tail. */
  readonly onReply: (item: Item, value: unknown) => void
  /** Called for each refusal when it is certain. */
  readonly onRefusal: (entry: Entry, refused: Refused) => void
  /** Called once if a late write cannot be proven to outlast the failover. */
  readonly onUnproven: () => void
}

/**
 * Gathers the replies to everything that was in flight behind a refusal or a late write. It has the node confirm the
 * suspected refusals, and the next master the late writes.
 */
export class Collector {
  readonly tail: Tail = new Tail()
  readonly #parts: CollectorParts
  readonly #confirmed = new Set<Refusal>()
  #suspected: Entry[] = []
  #late: Entry[] = []
  #hasRefusal = false
  #hasSurvived = true
  #isCleared = false
  #checks: Promise<void> = Promise.resolve()
  readonly #cleared = Promise.withResolvers<'cleared'>()

  constructor(head: Item, parts: CollectorParts) {
    this.#parts = parts
    for (const item of [head, ...parts.ledger.in('in-flight')]) {
      if (item !== head && isSubscription(item.command.name) && !membershipOf(item.command)) continue
      this.tail.add(item)
      divertReply(item, parts.onReply)
    }
  }

  record(entry: Entry, reply: NonNullable<Entry['reply']>, refused: Refused | undefined, isLate: boolean): void {
    // A node that has refused a write as a replica has executed no write behind it.
    const isUnproven = isLate && !this.#confirmed.has('moved')
    Object.assign(entry, { reply, refused, isUnproven })
    if (isUnproven && this.#late.push(entry) === 1) this.#checks = this.#checks.then(() => this.#prove())
    if (refused === undefined) return
    this.#hasRefusal = true
    if (refused.certainty === 'certain' || this.#confirmed.has(refused.refusal)) this.#confirm(entry, refused)
    else if (this.#suspected.push(entry) === 1) this.#checks = this.#checks.then(() => this.#check())
  }

  /**
   * `complete`: nothing is in flight any more, and every check has ended. `cleared`: the replies so far are all good, so they
   * need not wait for the rest, which may block for a long time.
   */
  end(): Promise<'complete' | 'cleared'> {
    return Promise.race([this.#cleared.promise, this.#complete()]).finally(() => this.#parts.survival.end())
  }

  /** The client has ended, so the late writes wait for no proof. */
  abort(): void {
    this.#parts.survival.abort()
  }

  async #complete(): Promise<'complete'> {
    const { ledger } = this.#parts
    // The other replies of the same packet are handled first.
    await undefined
    for (let last = ledger.lastInFlight; last && !this.tail.isCutOff && !this.#isCleared; last = ledger.lastInFlight) {
      const awaited = last
      await new Promise<void>((resolve) => ledger.whenGone(awaited, resolve))
    }
    await this.#checks
    return 'complete'
  }

  /** A proof covers only the replies that arrived before it began. */
  async #prove(): Promise<void> {
    const entries = this.#late
    this.#late = []
    if (!this.#hasSurvived) return
    this.#hasSurvived = await this.#parts.survival.run()
    if (!this.#hasSurvived) return this.#parts.onUnproven()
    for (const entry of entries) entry.isUnproven = false
    this.#isCleared ||= this.#late.length === 0 && !this.#hasRefusal && !this.tail.isCutOff
    if (this.#isCleared) this.#cleared.resolve('cleared')
  }

  /** A check speaks only for the replies that arrived before it began. */
  async #check(): Promise<void> {
    const entries = this.#suspected
    this.#suspected = []
    const verdicts = new Map<Refusal, boolean>()
    for (const entry of entries) {
      const { refused } = entry
      if (refused === undefined) continue
      const { refusal } = refused
      if (!verdicts.has(refusal)) verdicts.set(refusal, await this.#parts.check(refusal))
      if (verdicts.get(refusal)) this.#confirm(entry, refused)
    }
  }

  #confirm(entry: Entry, refused: Refused): void {
    refused.certainty = 'certain'
    if (!refused.isMessage) this.#confirmed.add(refused.refusal)
    this.#parts.onRefusal(entry, refused)
  }
}
