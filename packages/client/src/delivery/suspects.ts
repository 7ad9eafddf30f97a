import { blocks } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { membersOf, transactionOf } from '../session/transactions.js'
import { historyOf, record } from './history.js'

// A command that stalls a master would stall each new master too. No server says which command that was, and it sends no reply
// while one runs. So the unanswered commands become suspects, and are sent one at a time to a master that the sentinels have
// confirmed. The one that is unanswered again is rejected.

/** A server replies to what it has read before it reads more. It usually reads 16 KiB, which hold fewer commands than this. */
const MAX_SUSPECTS = 1024

/** Any command can be slow with more arguments than this. */
const MAX_QUICK_ARGS = 1000

/** A shorter silence causes no failover, unless `down-after` is shorter still. */
export const STALL_MS = 1000

/** A transaction runs at its EXEC. */
export const runnerOf = (command: Sendable): Sendable => transactionOf(command)?.end ?? command

const isQuick = (command: Sendable): boolean =>
  transactionOf(command) ? membersOf(command).every(isQuickAlone) : isQuickAlone(command)

const isQuickAlone = (command: Sendable): boolean => specOf(command).isQuick && command.args.length <= MAX_QUICK_ARGS

/**
 * Whether a command is rejected if it meets another silent master. A quick one has probably waited behind another client's
 * command, which can stall two masters.
 */
export const isSuspect = (command: Sendable): boolean => {
  const { stalls } = historyOf(command)
  return stalls !== undefined && !command.isSettled && stalls >= (isQuick(command) ? 2 : 1)
}

/**
 * A master has fallen silent with these commands unanswered. Returns either the one to reject, or the new suspects.
 * `isDown` means that the sentinels have missed its replies too.
 */
export const recordStall = (
  unanswered: readonly Sendable[],
  isDown = false,
): { culprit?: Sendable; suspects: readonly Sendable[] } => {
  const runners = unanswered.filter((command) => !command.isOwn && runnerOf(command) === command)
  const culprit = runners.find(isSuspect)
  if (culprit) return { culprit, suspects: [] }
  const suspects: Sendable[] = []
  for (const command of runners) {
    // A wait for data explains the silence of one connection. On a master that is down, it may have found its data at once.
    if (suspects.length === MAX_SUSPECTS || (blocks(command) && !isDown)) break
    if (blocks(command)) continue
    record(command, { stalls: (historyOf(command).stalls ?? 0) + 1 })
    if (isSuspect(command)) suspects.push(command)
  }
  return { suspects }
}
