import { blocks, latestEntryIds } from '../commands/blocking.js'
import { type CommandTable, changesData } from '../commands/command-table.js'
import { isIdempotent } from '../commands/idempotent.js'
import { KeySet, type Keys, keysOf } from '../commands/keys.js'
import { commandIs } from '../commands/traits.js'
import type { Item } from '../ioredis/internals.js'
import type { Resend } from '../options/types.js'
import type { DeliveryOptions } from './options.js'
import { ruleFor, saidOf } from './resend.js'
import { membershipOf } from './transactions/transaction.js'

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

export const describe = ({ command, stream }: Item, parts: DeliveryOptions): InFlight => {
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
    keys: () => keysOf(command),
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

const isBoundToConnection = commandIs('answers-here')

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
    !isBoundToConnection(command.name) &&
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
      if (decision === 'uncertain' && !(isWhole && command.name.toLowerCase() === 'exec')) uncertain.add(command.keys())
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
