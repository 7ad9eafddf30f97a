import { timeOfDay } from '../../base/clock.js'
import { blocks } from '../../commands/blocking.js'
import type { Sendable } from '../../ioredis/internals.js'
import { decideResends, describe, type InFlight } from '../fate.js'
import type { DeliveryOptions } from '../options.js'
import type { Action } from './plan.js'
import { type Entry, effectOf, type Group, isUnproven } from './tail.js'

/**
 * Corrects a plan for the writes that a replaced master has replied to, and that the new master may lack. They are retried
 * under the rules for a lost reply. The reads behind them may have seen data that is gone, and are retried.
 */
export const withoutUnproven = (
  groups: readonly Group[],
  plan: readonly Action[],
  parts: DeliveryOptions,
): Action[] => {
  const table = parts.connector.watch.facts.commands
  const first = groups.findIndex((group, i) => plan[i] === 'deliver' && isUnproven(group))
  if (first < 0) return [...plan]
  const isRead = (group: Group): boolean => effectOf(group, table) === 'none'
  const commands = groups.map((group, i) => (i < first || plan[i] === 'retry' ? [] : describeGroup(group, parts)))
  const decisions = decideResends(commands.flat(), table, timeOfDay())
  let end = 0
  return groups.map((group, i) => {
    const action = plan[i] as Action
    end += commands[i]?.length ?? 0
    if (i < first || action !== 'deliver') return action
    if (isUnproven(group)) return decisions[end - 1] === 'resend' ? 'retry' : action
    return isRead(group) && (group.entries.at(-1) as Entry).reply ? 'retry' : action
  })
}

const describeGroup = ({ entries, transaction }: Group, parts: DeliveryOptions): InFlight[] => {
  // The earlier commands of a transaction have been replied to, but were only queued.
  if (transaction?.end && !transaction.end.isSettled)
    return transaction.commands.map((command) => ({ ...describe({ command }, parts), isSettled: false }))
  return entries.map(({ item: { command } }) => describeSingle(command, parts))
}

/** This client knows that a blocking command has taken an element, which a silent retry could lose. */
const describeSingle = (command: Sendable, parts: DeliveryOptions): InFlight => {
  const described = describe({ command }, parts)
  return blocks(command) && described.resend === 'safe' ? { ...described, resend: 'none' } : described
}
