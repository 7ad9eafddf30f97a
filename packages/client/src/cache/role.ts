import { hasData } from '../commands/effects.js'
import { namedKeys } from '../commands/keys.js'
import { scriptReceives, writesOnlyDeclaredKeys } from '../commands/script-keys.js'
import { type CacheRole, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { LoadedScripts, sourceLoadedBy, sourceOf } from '../server/loaded-scripts.js'
import { transactionOf } from '../session/transactions.js'
import type { MasterFacts } from '../topology/master-facts.js'

const TRACKING_SUBCOMMANDS = /^(?:tracking|caching|reply)$/i

/** A client without sentinels keeps no scripts. A hash stands for the same source on every server, so one list serves all. */
const withoutSentinels = new LoadedScripts()

const remember = (command: Sendable): void => {
  const source = sourceLoadedBy(command)
  if (typeof source === 'string') withoutSentinels.evaluated(source)
}

/** An unknown command is a barrier, so a module or a later server cannot hide a write. */
export const roleOf = (command: Sendable, facts: MasterFacts | undefined): CacheRole => {
  const { cache, name, isModule, runsScript } = specOf(command)
  if (facts === undefined) remember(command)
  if (cache !== undefined) return cache
  if (runsScript) {
    const source = sourceOf(command, facts?.scripts ?? withoutSentinels)
    return source === undefined || !writesOnlyDeclaredKeys(source) ? 'barrier' : 'writes-keys'
  }
  if (name === 'client') return TRACKING_SUBCOMMANDS.test(String(command.args[0])) ? 'ends-tracking' : 'none'
  if (name === 'hello') return String(command.args[0]) === '2' ? 'ends-tracking' : 'flush'
  if (!isModule && namedKeys(command).length > 0) return 'writes-keys'
  return facts?.commands.kindOf(name, command.args[0]) === 'read' ? 'none' : 'barrier'
}

const mayReceive = (command: Sendable, facts: MasterFacts | undefined): boolean => {
  const { receives, runsScript, runsReadOnlyScript } = specOf(command)
  const source = runsScript || runsReadOnlyScript ? sourceOf(command, facts?.scripts ?? withoutSentinels) : undefined
  return source === undefined ? receives : scriptReceives(source)
}

/** Whether a reply brings a popped element or a stream's entries, which can announce a change of any key. */
export const hasReceived = (command: Sendable, reply: unknown, facts: MasterFacts | undefined): boolean => {
  const transaction = transactionOf(command)
  if (transaction === undefined) return hasData(reply) && mayReceive(command, facts)
  if (command !== transaction.end || !Array.isArray(reply)) return false
  const members = transaction.commands.slice(1, -1)
  // EXEC has no result for a nested MULTI or WATCH, and the results can then not be matched to their commands.
  const isMatched = members.length === reply.length
  return members.some((member, index) => (!isMatched || hasData(reply[index])) && mayReceive(member, facts))
}

/** The keys that a command with one of the two roles can change. */
export const changedKeysOf = (command: Sendable, role: 'writes-keys' | 'writes-arguments'): readonly unknown[] => {
  const { args } = command
  if (role === 'writes-arguments') return args.slice(0, specOf(command).changedKeys)
  return specOf(command).runsScript ? args.slice(2, 2 + Math.max(0, Number(args[1]))) : namedKeys(command)
}
