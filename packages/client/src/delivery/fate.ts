import { nextTick } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import { blocks, latestEntryIds } from '../commands/blocking.js'
import { type CommandTable, changesData } from '../commands/command-table.js'
import { isIdempotent } from '../commands/idempotent.js'
import { KeySet, type Keys } from '../commands/keys.js'
import { specOf } from '../commands/spec.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { show } from '../options/show.js'
import type { Resend, Unanswered } from '../options/types.js'
import { sourceOf } from '../server/loaded-scripts.js'
import { keysChangedBy } from '../session/ordering.js'
import { membershipOf } from '../session/transactions.js'
import type { DeliveryOptions } from './options.js'

/** A command that was written and not answered when its connection was lost. */
export interface InFlight {
  readonly name: string
  readonly args: readonly unknown[]
  /** The same for all commands of one pipeline or transaction, `undefined` for a single command. */
  readonly unit: unknown
  /** Its place in its pipeline. */
  readonly index: number | undefined
  /** Whether its caller has been told something already: that it took too long. */
  readonly isSettled: boolean
  /** Whether it belongs to a transaction with watched keys, which no other connection may execute. */
  readonly isWatched?: boolean
  /** The rule that holds for it. */
  readonly resend: Resend
  /** Worked out only where it matters. */
  keys(): Keys
}

/** A standalone client has no `connector`. */
type Parts = Pick<DeliveryOptions, 'redis' | 'resend'> & Partial<Pick<DeliveryOptions, 'connector'>>

export const describe = ({ command, stream }: Item, parts: Parts): InFlight => {
  const member = membershipOf(command)
  const isByTransaction = member !== undefined && stream === undefined
  return {
    name: command.name,
    args: command.args,
    unit: isByTransaction ? member.transaction : stream,
    index: isByTransaction ? member.position : command.pipelineIndex,
    isSettled: command.isSettled ?? false,
    isWatched: member?.transaction.watch !== undefined,
    resend: ruleFor(command, parts),
    keys: () =>
      keysChangedBy(command, (script) => parts.connector && sourceOf(script, parts.connector.watch.facts.scripts)),
  }
}

/** What becomes of it. */
export type ResendDecision =
  /** It is sent again. */
  | 'resend'
  /** It may have been executed, and must not be a second time: rejected with `UNCERTAIN_WRITE`. */
  | 'uncertain'
  /** It has changed nothing, but is not sent again: rejected with `REPLY_LOST`. */
  | 'reply-lost'

/**
 * Decides for each command in flight. A pipeline or a transaction is one thing: sent again as a whole where every one of
 * its commands may be and none was answered, and else rejected command by command.
 *
 * An idempotent write is not sent again either where a later write of the same key is not: that one may have been
 * executed, and would be undone.
 *
 * Blocking commands are sent again: what they may have taken is lost with their reply either way, and whoever waits
 * for the next element does not want an error.
 */
export const decideResends = (inFlight: readonly InFlight[], table: CommandTable, nowMs: number): ResendDecision[] => {
  const changes = (command: InFlight): boolean => changesData(table, command)
  const said = new Map(inFlight.map((command) => [command, saidOf(command.resend, command)]))
  const isHarmless = (command: InFlight): boolean =>
    !specOf(command).isBoundToConnection &&
    latestEntryIds(command).length === 0 &&
    (!changes(command) || blocks(command) || isIdempotent(command.name, command.args, nowMs))
  const repeatable = (command: InFlight): boolean =>
    !command.isSettled && !command.isWatched && (said.get(command) ?? isHarmless(command))

  const uncertain = new KeySet()
  const undoes = (command: InFlight): boolean =>
    said.get(command) === undefined && changes(command) && !blocks(command) && uncertain.overlaps(command.keys())

  const decisions = new Map<InFlight, ResendDecision>()
  for (const unit of unitsOf(inFlight).reverse()) {
    const isWhole = unit[0]?.unit === undefined || unit[0].index === 0
    const again = isWhole && unit.every((command) => repeatable(command) && !undoes(command))
    for (const command of unit) {
      const decision = again ? 'resend' : changes(command) ? 'uncertain' : 'reply-lost'
      decisions.set(command, decision)
      // What EXEC executes are the commands before it, where these are in flight as well.
      if (decision === 'uncertain' && !(isWhole && specOf(command).name === 'exec')) uncertain.add(command.keys())
    }
  }
  return inFlight.map((command) => decisions.get(command) ?? 'reply-lost')
}

/** The commands that are sent again together or not at all. */
const unitsOf = (inFlight: readonly InFlight[]): InFlight[][] => {
  const units: InFlight[][] = []
  const pipelines = new Map<unknown, InFlight[]>()
  for (const command of inFlight) {
    const known = command.unit === undefined ? undefined : pipelines.get(command.unit)
    if (known) known.push(command)
    else {
      const unit = [command]
      units.push(unit)
      if (command.unit !== undefined) pipelines.set(command.unit, unit)
    }
  }
  return units
}

/** What the option `resend` says of one command; `undefined` where it is left to what a second time would do. */
export const saidOf = (resend: Resend, { name, args }: Unanswered): boolean | undefined => {
  if (resend === 'safe' || resend === 'once') return undefined
  if (typeof resend === 'string') return resend === 'all'
  const lower = name.toLowerCase()
  if (typeof resend === 'function')
    return lower === 'multi' || lower === 'exec' || resend({ name: lower, args }) === 'again'
  const listed = lower === 'multi' ? 'exec' : lower
  if (resend.also?.includes(listed)) return true
  return resend.not?.includes(listed) ? false : undefined
}

/**
 * The rule for one command: its own, or the client's. A function of the program that throws, or gives another answer than
 * it may, says `'reject'`, and the client emits an error.
 */
export const ruleFor = (command: Sendable, { redis, resend: ofClient }: Parts): Resend => {
  if (!redis.options.autoResendUnfulfilledCommands) return 'none'
  const { resend = ofClient } = command
  if (typeof resend !== 'function') return resend
  return (unanswered) => {
    try {
      const answer: unknown = resend(unanswered)
      if (answer === 'again' || answer === 'reject') return answer
      throw new TypeError(`expected 'again' or 'reject', got ${show(answer)}`)
    } catch (cause) {
      const { name } = unanswered
      const error = configError(
        `the resend function failed for ${name}, so the command was not retried: ${reasonOf(cause)}`,
        cause,
      )
      nextTick(() => redis.emitError(error))
      return 'reject'
    }
  }
}
