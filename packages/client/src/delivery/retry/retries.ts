import type { SwitchmasterError } from '../../base/errors.js'
import type { Item, Sendable } from '../../ioredis/internals.js'
import type { ReplyTiming } from '../changeover.js'
import type { DeliveryOptions } from '../options.js'
import { Collector, refusalInError, refusalInValue } from './collector.js'
import { type NodeCheck, type NodeCheckParts, nodeCheck } from './node-check.js'
import { type Action, hasDoubtfulReplies, planRetry, type Unit } from './plan.js'
import { endsConnection } from './refusal.js'
import { ReplicaWait, type ReplicaWaitParts } from './replica-wait.js'
import { cannotResume, type SettleParts, settle } from './settle.js'
import { SurvivalCheck } from './survival.js'
import {
  acknowledgesWrite,
  certainRefusalOf,
  type Entry,
  effectOf,
  type Group,
  isBlockingRead,
  keysOfGroup,
  type Refused,
  receiversOf,
  type Tail,
} from './tail.js'
import { withoutUnproven } from './unproven.js'

export interface RetriesParts extends DeliveryOptions, SettleParts, NodeCheckParts, ReplicaWaitParts {
  readonly onReply: (item: Item, value: unknown) => void
  /** Called for each refusal. Returns whether the application allows a retry. */
  readonly onRefusal: (command: Sendable, refused: Refused) => boolean
  /** Called when a late write cannot be proven to outlast the failover. */
  readonly onUnproven: () => void
  /** Puts commands ahead of everything that is held. */
  readonly requeue: (items: readonly Item[]) => void
}

/**
 * Retries a refused command together with what was sent behind it, so that no caller sees a result out of order. It
 * withholds those replies, decides on all of them at once, and hands what is retried back to the gate. A write that a
 * master replies to late in its failover is withheld in the same way, until the next master is known to have it.
 */
export class Retries {
  readonly #parts: RetriesParts
  readonly #replicaWait: ReplicaWait
  /** The refusals that `reconnectOnError` wants the caller to see. */
  readonly #passedOn = new WeakSet<Refused>()
  #collector: Collector | undefined

  constructor(parts: RetriesParts) {
    this.#parts = parts
    this.#replicaWait = new ReplicaWait(parts)
  }

  /** While replies are withheld, no command may be sent. */
  get isCollecting(): boolean {
    return this.#collector !== undefined
  }

  /** Whether later writes have to wait for refused ones. */
  get isUnfinished(): boolean {
    return this.isCollecting || this.#replicaWait.isWaiting
  }

  /** The tail of the current connection. */
  get tail(): Tail | undefined {
    return this.#collector?.tail.isCutOff ? undefined : this.#collector?.tail
  }

  /** Takes an error reply. Returns whether the reply is withheld. */
  errorReply(item: Item, error: Error): boolean {
    return this.#withholds(item, { error }, refusalInError(item.command, error))
  }

  /** Takes a successful reply of a diverted command. Returns whether the reply is withheld. */
  valueReply(item: Item, value: unknown, timing: ReplyTiming): boolean {
    const { command } = item
    const isLate = timing === 'late' && acknowledgesWrite(command, value, this.#parts.connector.watch.facts.commands)
    return this.#withholds(item, { value }, refusalInValue(command, value, timing !== 'steady'), isLate)
  }

  /** Tells for each command without a reply whether the refusals so far prove that it was not executed. */
  provesUnexecuted(isReplaced: boolean): (command: Sendable) => boolean {
    const unexecuted = new Set<Sendable>()
    let isClosedToWrites = false
    for (const group of this.tail?.groups ?? []) {
      const refused = certainRefusalOf(group)
      if (refused && !refused.isMessage)
        isClosedToWrites ||= endsConnection(refused.cause) || (isReplaced && refused.refusal === 'moved')
      if (refused || isClosedToWrites) for (const { item } of group.entries) unexecuted.add(item.command)
    }
    // A blocking read behind a refusal starts over after the retry, also from `$`.
    return (command) => unexecuted.has(command) || (unexecuted.size > 0 && isBlockingRead(command))
  }

  /** The connection is lost. Returns whether a tail takes over the commands that are to be sent `again`. */
  lost(again: readonly Item[]): boolean {
    this.#replicaWait.cancel()
    const { tail } = this
    if (tail === undefined) return false
    for (const item of again) tail.add(item)
    tail.isCutOff = true
    return true
  }

  ended(): void {
    this.#collector?.abort()
  }

  #withholds(item: Item, reply: NonNullable<Entry['reply']>, refused: Refused | undefined, isLate = false): boolean {
    const { ledger, connector, redis } = this.#parts
    const { command } = item
    const isProbe = ledger.isDisposable(command)
    if (!this.#collector && (refused || isLate) && !isProbe && connector.isForMaster && redis.status === 'ready')
      this.#collect(item)
    const entry = this.tail?.entryOf(command)
    if (entry) this.#collector?.record(entry, reply, isProbe ? undefined : refused, isLate && !isProbe)
    return entry !== undefined
  }

  #collect(head: Item): void {
    const { redis, ledger, onReply, onRefusal, onUnproven, changed } = this.#parts
    const check = nodeCheck(this.#parts, () => !collector.tail.isCutOff && redis.stream?.writable === true)
    const survival = new SurvivalCheck(this.#parts)
    const collector: Collector = new Collector(head, {
      ledger,
      check,
      survival,
      onReply,
      onUnproven,
      onRefusal: ({ item }, refused) => {
        if (!onRefusal(item.command, refused)) this.#passedOn.add(refused)
      },
    })
    this.#collector = collector
    changed()
    const { tail } = collector
    void collector.end().then((how) => (how === 'cleared' ? this.#release(tail) : this.#finish(tail, check, survival)))
  }

  #release({ entries }: Tail): void {
    const replied = entries.filter(({ reply }) => reply !== undefined)
    settle({ entries: replied, transaction: undefined }, 'deliver', this.#parts)
    this.#collector = undefined
    this.#parts.changed()
  }

  async #finish(tail: Tail, check: NodeCheck, survival: SurvivalCheck): Promise<void> {
    const { ledger, requeue, changed } = this.#parts
    const { groups } = tail
    const units = groups.map((group) => this.#unitOf(group))
    const refusal = groups.map(certainRefusalOf).findLast(Boolean)?.refusal
    const plan = planRetry(units, refusal !== undefined && hasDoubtfulReplies(units) && (await check(refusal)))
    const actions = survival.isReplaced ? withoutUnproven(groups, plan, this.#parts) : plan
    const errors = new Map<string, SwitchmasterError>()
    const again = groups.flatMap((group, i) => settle(group, actions[i] as Action, this.#parts, errors))
    const waiting = groups.find((group, i) => actions[i] === 'retry' && certainRefusalOf(group))
    this.#collector = undefined
    this.#replicaWait.cancel()
    if (waiting && refusal === 'not-now' && !tail.isCutOff) {
      const { since = 0 } = ledger.historyOf(leaderOf(waiting)).refusals ?? {}
      const isScript = effectOf(waiting, this.#parts.connector.watch.facts.commands) === 'script'
      this.#replicaWait.start(since, isScript ? check : undefined)
    }
    // The gate must be closed while commands are put back, and may open only afterwards.
    requeue(again)
    changed()
  }

  #unitOf(group: Group): Unit {
    const { entries, transaction } = group
    const effect = effectOf(group, this.#parts.connector.watch.facts.commands)
    const keys = () => keysOfGroup(group)
    const refused = certainRefusalOf(group)
    if (refused) {
      const result = { type: 'refused', refusal: refused.refusal, mayRetry: this.#mayRetry(group, refused) } as const
      return { effect, keys, result }
    }
    const { item, reply } = entries.at(-1) as Entry
    const { name } = item.command
    // A command that was rejected when the connection was lost may have been executed.
    if (reply === undefined && item.command.isSettled && !this.#parts.ledger.isDisposable(item.command))
      return { effect: 'server', keys, result: { type: 'replied' } }
    // A retry would repeat a message that has reached subscribers of the old node.
    if (effect === 'message' && reply && 'value' in reply && receiversOf(item.command, reply.value).some(Boolean))
      return { effect: 'server', keys, result: { type: 'replied' } }
    const isExecuted = reply !== undefined && (transaction ? /^exec$/i.test(name) : !/^quit$/i.test(name))
    return { effect, keys, result: { type: isExecuted ? 'replied' : 'pending' } }
  }

  /** A refusal ends with the failover, or when the replicas are back. One that lasts is passed on to the caller. */
  #mayRetry(group: Group, refused: Refused): boolean {
    const { redis, ledger, clock, failover } = this.#parts
    const leader = leaderOf(group)
    const { times, since } = ledger.historyOf(leader).refusals ?? { times: 0, since: clock.now() }
    ledger.record(leader, { refusals: { times: times + 1, since } })
    if (this.#passedOn.has(refused) || cannotResume(leader, refused)) return false
    if (refused.refusal === 'not-now') return clock.now() - since < failover.fenceTimeoutMs
    const { maxRetriesPerRequest: most } = redis.options
    return typeof most !== 'number' || most < 0 || times < most
  }
}

/** The command that carries a group's count of refusals. */
const leaderOf = ({ entries, transaction }: Group): Sendable =>
  transaction?.commands[0] ?? (entries[0] as Entry).item.command
