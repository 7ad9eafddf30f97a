import type { SwitchmasterError } from '../../base/errors.js'
import { latestEntryIds } from '../../commands/blocking.js'
import { deliverReply, detach } from '../../ioredis/command.js'
import type { Item, Sendable } from '../../ioredis/internals.js'
import { lostError, transactionLost, unprovenWrite, withOutcome } from '../errors.js'
import type { Ledger } from '../ledger.js'
import type { DeliveryOptions } from '../options.js'
import type { Tally } from '../tally.js'
import type { Action } from './plan.js'
import { endsConnection } from './refusal.js'
import { certainRefusalOf, type Group, isUnproven, type Refused } from './tail.js'

export interface SettleParts extends Pick<DeliveryOptions, 'fail'> {
  readonly ledger: Ledger
  readonly tally: Pick<Tally, 'count'>
  /** Rejects a command, and reports that to the application. */
  readonly reject: (command: Sendable, error: SwitchmasterError) => void
}

const isWait = (name: string): boolean => /^wait(aof)?$/i.test(name)

/** An interrupted WAIT would count no writes on another connection, and `$` would mean a later entry there. */
export const cannotResume = (command: Sendable, { cause }: Refused): boolean =>
  endsConnection(cause) && (isWait(command.name) || latestEntryIds(command).length > 0)

/**
 * Settles the commands of a group, or returns those that are to be sent again. Unproven writes of one name share an error
 * through `unproven`, because a stack trace for each command of a large batch blocks the process for seconds.
 */
export const settle = (
  group: Group,
  action: Action,
  { ledger, tally, fail, reject }: SettleParts,
  unproven: Map<string, SwitchmasterError> = new Map(),
): Item[] => {
  const waiting = group.entries.filter(({ item }) => !item.command.isSettled)
  if (action === 'retry') {
    const again = waiting.flatMap(({ item }) => (ledger.isDisposable(item.command) ? [] : detach(item)))
    for (const { command } of isUnproven(group) && !certainRefusalOf(group) ? again : []) {
      ledger.record(command, { mayHaveRun: true })
      tally.count('resent', command)
    }
    return again
  }
  const refused = action === 'reject' ? certainRefusalOf(group) : undefined
  for (const { item, reply, refused: own, isUnproven: isDoubtful } of waiting) {
    const { command } = item
    // A refused command must leave a gap in its transaction: a copy of it would be accepted by the next master.
    if (reply && 'error' in reply && !(refused && own)) ledger.record(command, { hasFailedOnServer: true })
    if (isDoubtful && !refused) {
      const error = unproven.get(command.name) ?? unprovenWrite(command.name)
      unproven.set(command.name, error)
      reject(command, error)
    } else if (reply && 'value' in reply) deliverReply(command, reply.value)
    else if (refused && cannotResume(command, refused)) ledger.reject(command, lostError(command.name, 'reply-lost'))
    else if (refused && (own || !reply || command === group.transaction?.end)) {
      const error = reply?.error ?? refused.cause
      if (error !== refused.cause) error.cause = refused.cause
      command.reject(withOutcome(error, ledger.mayHaveRun(command)))
    } else if (reply) fail(reply.error, item)
    else ledger.reject(command, transactionLost(command.name, ledger.mayHaveRun(command)))
  }
  return []
}
