import { timeOfDay } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import { changesData } from '../commands/command-table.js'
import { detach } from '../ioredis/command.js'
import type { Item, Sendable } from '../ioredis/internals.js'
import { unsentCommands } from '../ioredis/waiting.js'
import type { Departure } from './changeover.js'
import { endsConnections, lostError } from './errors.js'
import { decideResends, describe } from './fate.js'
import type { Ledger } from './ledger.js'
import type { DeliveryOptions, Tracking } from './options.js'
import type { Retries } from './retry/retries.js'
import type { Tally } from './tally.js'
import { membershipOf, type Transaction } from './transactions/transaction.js'
import type { Transactions } from './transactions/transactions.js'
import type { TransactionWriter } from './transactions/writer.js'

/** How many connections one command may end if `maxRetriesPerRequest` sets no limit; it is ioredis' default. */
const MOST_LOSSES = 20

export interface LossParts extends DeliveryOptions {
  readonly ledger: Ledger
  readonly transactions: Transactions
  readonly writer: TransactionWriter
  readonly retries: Retries
  readonly tally: Tally
  readonly reject: (command: Sendable, error: SwitchmasterError) => void
  /** Notes that a command that was written is going to be written again. */
  readonly retrying: (item: Item) => void
}

type TrackingOf = (command: Sendable) => Tracking

export const isQuit = ({ command }: Item): boolean => command.name.toLowerCase() === 'quit'

/** DISCARD was written in place of an EXEC that has its reply while other commands of it are in flight. */
const isDiscarded = ({ end }: Transaction): boolean => end?.isResolved === true || end?.name.toLowerCase() === 'discard'

/** Decides on every command that was in flight on a connection that is lost, before ioredis looks at its queues. */
export const handleConnectionLoss = (departure: Departure, parts: LossParts, trackingOf?: TrackingOf): void => {
  const { redis, connector, ledger, transactions, writer, retries } = parts
  const items = ledger.take('in-flight')
  const mayResend = redis.options.autoResendUnfulfilledCommands
  const firstUnsent = items.length - (mayResend ? unsentCommands(items, connector.unsentWrites) : 0)
  writer.takenBack(items.slice(firstUnsent))
  const open = writer.lost()
  const quitAt = items.findIndex(isQuit)
  const isRuledOut = retries.provesUnexecuted(departure.isReplaced)
  const isUnexecuted = ({ command }: Item, i: number): boolean => {
    const tracking = trackingOf?.(command) ?? 'untracked'
    if (tracking !== 'untracked') return tracking === 'unsent'
    if (i >= firstUnsent || departure.isRestUnexecuted || (quitAt >= 0 && i >= quitAt)) return true
    const transaction = membershipOf(command)?.transaction
    return (
      isRuledOut(command) ||
      (transaction !== undefined && (transaction === open?.transaction || isDiscarded(transaction)))
    )
  }
  const doubtful = new Set(items.filter((item, i) => !isUnexecuted(item, i)))
  for (const { command } of doubtful)
    if (changesData(connector.watch.facts.commands, command)) ledger.record(command, { mayHaveRun: true })

  // ioredis ends the client once QUIT is written. It goes on if a command ahead of QUIT still has to be executed.
  const isQuitting = redis.manuallyClosing && !connector.isDisconnecting && (quitAt >= 0 || retries.tail !== undefined)
  if (redis.manuallyClosing && !isQuitting) {
    ledger.put('in-flight', items)
    retries.lost([])
    return
  }
  if (open && !departure.isPlanned && open.transaction.end === undefined) {
    transactions.break(open.transaction)
    for (const command of open.transaction.commands)
      if (!command.isSettled) transactions.reject(command, open.transaction)
  }
  for (const { command } of items) if (ledger.isDisposable(command)) command.reject(new Error('Connection lost'))
  const unsettled = [...doubtful].filter(({ command }) => !ledger.isDisposable(command))
  decideOn(unsettled, departure, parts, trackingOf)

  const again = items.filter(({ command }) => !command.isSettled).map(detach)
  if (isQuitting && !retries.tail && again[0] && isQuit(again[0])) {
    again[0].command.resolve(Buffer.from('OK'))
    ledger.put('in-flight', again.slice(1))
    return
  }
  redis.manuallyClosing = false
  const isOpenAgain = open && !open.transaction.isBroken && !open.transaction.end?.isSettled
  if (retries.lost(again)) return
  for (const item of again) parts.retrying(item)
  const hasBegun = again.some(({ command }) => membershipOf(command)?.transaction === open?.transaction)
  const rest = isOpenAgain ? [...(hasBegun ? [] : writer.copiesBefore(open)), ...ledger.take('queued')] : []
  // With `autoResendUnfulfilledCommands: false`, ioredis would reject even commands that were never executed.
  if (mayResend) ledger.put('in-flight', [...writer.rewind(again), ...rest])
  else ledger.put('queued', [...writer.rewind(again), ...rest, ...ledger.take('queued')])
}

/**
 * ioredis writes the application's SELECT, INFO, CLIENT and the like during its `handshake`, and forgets them if the
 * connection is lost before it is ready. They are queued for the next one, unless they may have changed the server.
 */
export const handleHandshakeLoss = (handshake: readonly Item[], { connector, ledger, reject }: LossParts): void => {
  const items = ledger.take('in-flight')
  const again: Item[] = []
  for (const item of items) {
    const { command } = item
    if (handshake.includes(item)) ledger.put('in-flight', [item])
    else if (connector.watch.facts.commands.kindOf(command.name, command.args[0]) !== 'admin') again.push(item)
    else reject(command, lostError(command.name, 'uncertain'))
  }
  if (again.length > 0) ledger.put('queued', [...again, ...ledger.take('queued')])
}

/** Rejects the commands that may have been executed and must not be sent again. */
const decideOn = (items: readonly Item[], departure: Departure, parts: LossParts, trackingOf?: TrackingOf): void => {
  const { connector, tally, reject } = parts
  const inFlight = items.map((item) => describe(item, parts))
  const decisions = decideResends(inFlight, connector.watch.facts.commands, timeOfDay())
  for (const [i, { command }] of items.entries()) {
    const isTracked = trackingOf?.(command) === 'tracked'
    const decision = isTracked ? 'resend' : (decisions[i] ?? 'resend')
    const losses = departure.isPlanned ? 0 : countLoss(command, parts)
    if (decision !== 'resend') reject(command, lostError(command.name, decision))
    else if (i === 0 && losses > mostLosses(parts))
      reject(command, endsConnections(command.name, losses, parts.ledger.mayHaveRun(command)))
    else if (!isTracked) tally.count('resent', command)
  }
}

/** A blocking command that has waited for a while has not made the server hang up, however many connections it outlives. */
const countLoss = (command: Sendable, { ledger, waitedMs }: LossParts): number => {
  const losses = blocks(command) && waitedMs(command) > 0 ? 0 : (ledger.historyOf(command).losses ?? 0) + 1
  ledger.record(command, { losses })
  return losses
}

const mostLosses = ({ redis: { options } }: LossParts): number => {
  const most = options.maxRetriesPerRequest
  return typeof most === 'number' && most >= 0 ? Math.max(1, most) : MOST_LOSSES
}
