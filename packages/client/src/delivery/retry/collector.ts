import { divertReply } from '../../ioredis/command.js'
import type { Item, Sendable } from '../../ioredis/internals.js'
import type { Ledger } from '../ledger.js'
import { membershipOf } from '../transactions/transaction.js'
import type { NodeCheck } from './node-check.js'
import { causeOf, type Refusal, refusalOf } from './refusal.js'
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
  return { refusal: 'moved', cause: new Error('the message was published on a replica'), certainty: 'suspected' }
}

export interface CollectorParts {
  readonly ledger: Ledger
  readonly check: NodeCheck
  /** Gets the successful replies of the commands in the tail. */
  readonly onReply: (command: Sendable, value: unknown) => void
  /** Called for each refusal when it is certain. */
  readonly onRefusal: (entry: Entry, refused: Refused) => void
}

/** Gathers the replies to everything that was in flight behind a refusal, and has the node confirm the suspected ones. */
export class Collector {
  readonly tail: Tail = new Tail()
  readonly #parts: CollectorParts
  readonly #confirmed = new Set<Refusal>()
  #suspected: Entry[] = []
  #checks: Promise<void> = Promise.resolve()

  constructor(head: Item, parts: CollectorParts) {
    this.#parts = parts
    for (const item of [head, ...parts.ledger.in('in-flight')]) {
      if (item !== head && isSubscription(item.command.name) && !membershipOf(item.command)) continue
      this.tail.add(item)
      divertReply(item.command, parts.onReply)
    }
  }

  record(entry: Entry, reply: NonNullable<Entry['reply']>, refused: Refused | undefined): void {
    Object.assign(entry, { reply, refused })
    if (refused === undefined) return
    if (refused.certainty === 'certain' || this.#confirmed.has(refused.refusal)) this.#confirm(entry, refused)
    else if (this.#suspected.push(entry) === 1) this.#checks = this.#checks.then(() => this.#check())
  }

  /** Resolves when nothing is in flight any more and every suspected refusal has been checked. */
  async complete(): Promise<void> {
    const { ledger } = this.#parts
    // The other replies of the same packet are handled first.
    await undefined
    for (let last = ledger.lastInFlight; last && !this.tail.isCutOff; last = ledger.lastInFlight) {
      const awaited = last
      await new Promise<void>((resolve) => ledger.whenGone(awaited, resolve))
    }
    await this.#checks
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
    this.#confirmed.add(refused.refusal)
    this.#parts.onRefusal(entry, refused)
  }
}
