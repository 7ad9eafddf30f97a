import { commandTimedOut } from '../base/errors.js'
import type { Wait } from '../base/wait-reason.js'
import { blocks } from '../commands/blocking.js'
import { type Item, ownCommand, type Sendable } from '../ioredis/command.js'
import { transactionOf } from '../session/transactions.js'

/** What has happened to a command besides being sent and replied to. Most commands have no history. */
interface History {
  /** It changes data, and a connection was lost after it had been sent; or it may have published before its refusal. */
  mayHaveRun?: true
  /** It waits in this client to be written, for the first time or again. */
  isUnsent?: boolean
  /** It was counted as held, which happens once however often it waits. */
  wasHeld?: true
  /** It was written before, so ioredis may wrongly believe that the server has its script. */
  isRetry?: true
  /** This client has made it for one connection. It has no caller, and is retried only with a transaction. */
  isInternal?: true
  /** The gate stays closed until it is settled, so the gate must never hold it. */
  closesGate?: true
  /** Even a successful reply has to be examined before its caller sees it. */
  isExamined?: true
  /** The server has replied to it with an error. */
  hasFailedOnServer?: true
  /** It must not be sent without a write lease, and gets this error once other commands have waived that. */
  leaseError?: () => Error
  /** When a blocking command that is retried began to wait. */
  waitingSince?: number | undefined
  /** How often it was refused, and when first. */
  refusals?: { readonly times: number; readonly since: number }
  /** How many connections were lost while it was in flight. */
  losses?: number
  /** How many masters have fallen silent before they replied to it. */
  stalls?: number
  /** What it was waiting for when it timed out. The rest of its pipeline or transaction reports the same. */
  timedOut?: Wait
}

const NO_HISTORY: Readonly<History> = {}

/** On the promise of a single command that waits to be written: that command. */
const UNSENT: unique symbol = Symbol('unsent')

// These are properties, because WeakMaps with an entry for each held command make garbage collection superlinear.
type WithHistory = Sendable & { history?: History }
type Reply = Promise<unknown> & { [UNSENT]?: Sendable | undefined }

export const historyOf = (command: WithHistory): Readonly<History> => command.history ?? NO_HISTORY

export const record = (command: WithHistory, facts: History): Sendable => {
  command.history = Object.assign(command.history ?? {}, facts)
  return command
}

export const mayHaveRun = (command: Sendable): boolean => historyOf(command).mayHaveRun ?? false

/** A command that this client sends for its own purposes on the current connection. */
export const internalCommand = (name: string, args: readonly unknown[] = []): Sendable =>
  record(ownCommand(name, args), { isInternal: true })

/** Whether a command is internal and belongs to no transaction: it has no meaning on another connection. */
export const isDisposable = (command: Sendable): boolean =>
  historyOf(command).isInternal === true && transactionOf(command) === undefined

/** A command waits to be written. Until it is, {@link unsentOf} finds it. A part of a pipeline cannot be withdrawn. */
export const markUnsent = (command: Sendable, stream: unknown): void => {
  const reply: Reply = command.promise
  if (stream === undefined) reply[UNSENT] = command
  record(command, { isUnsent: true })
}

export const markWritten = (command: Sendable): void => {
  const reply: Reply = command.promise
  if (reply[UNSENT]) reply[UNSENT] = undefined
  if (historyOf(command).isUnsent) record(command, { isUnsent: false })
}

export const unsentOf = (reply: Reply): Sendable | undefined => reply[UNSENT]

/** Keeps a command's rejection from ending an application that does not await it. */
export const markHandled = (command: Sendable): void => {
  const transaction = transactionOf(command)
  command.promise.catch(() => {})
  if (transaction?.end === command) transaction.result?.catch(() => {})
}

export const rejectQuietly = (command: Sendable, error: Error): void => {
  markHandled(command)
  command.reject(error)
}

/** Whether a command, or the transaction that it belongs to, may have been executed on an earlier connection. */
export const mayHaveTakenEffect = (command: Sendable): boolean =>
  mayHaveRun(command) || mayHaveRun(transactionOf(command)?.end ?? command)

/**
 * Whether a command of a waiting pipeline has been given up. A pipeline that is executed again sends its earlier commands too, which the
 * server has settled. `blockingTimeout` gives a command up by resolving it.
 */
const isGivenUp = (command: Sendable): boolean =>
  command.isResolved ? blocks(command) : command.isSettled === true && !historyOf(command).hasFailedOnServer

/**
 * Leaves out the commands that have timed out, and rejects the rest of their pipelines. ioredis writes a pipeline when it
 * has all of its commands, so a part of one would never be sent.
 */
export const stillWaiting = <T extends Item>(items: readonly T[]): T[] => {
  const broken = new Map<unknown, Wait | undefined>()
  for (const { command, stream } of items)
    if (stream !== undefined && isGivenUp(command)) broken.set(stream, historyOf(command).timedOut)
  return items.filter(({ command, stream }) => {
    if (stream === undefined) return !command.isSettled
    if (!broken.has(stream)) return true
    if (!command.isSettled)
      rejectQuietly(
        command,
        commandTimedOut(mayHaveTakenEffect(command) ? 'unknown' : 'not-executed', broken.get(stream)),
      )
    return false
  })
}

/** The same between two connections. ioredis rejects a queued EXEC whose MULTI is missing, so a transaction stays whole. */
export const stillNeeded = <T extends Item>(items: readonly T[]): T[] => {
  const waiting = new Set(stillWaiting(items))
  return items.filter((item) => {
    const transaction = transactionOf(item.command)
    return waiting.has(item) || (transaction !== undefined && !transaction.end?.isSettled)
  })
}
