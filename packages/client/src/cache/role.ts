import { namedKeys } from '../commands/keys.js'
import { type CacheRole, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { mayWriteUndeclaredKeys } from '../server/loaded-scripts.js'
import type { MasterFacts } from '../topology/master-facts.js'

const TRACKING_SUBCOMMANDS = /^(?:tracking|caching|reply)$/i

/** An unknown command is a barrier, so a module or a later server cannot hide a write. */
export const roleOf = (command: Sendable, facts: MasterFacts | undefined): CacheRole => {
  const { cache, name, isModule, runsScript } = specOf(command)
  if (cache !== undefined) return cache
  if (runsScript) return mayWriteUndeclaredKeys(command, facts?.scripts) ? 'barrier' : 'writes-keys'
  if (name === 'client') return TRACKING_SUBCOMMANDS.test(String(command.args[0])) ? 'ends-tracking' : 'none'
  if (name === 'hello') return String(command.args[0]) === '2' ? 'ends-tracking' : 'flush'
  if (!isModule && namedKeys(command).length > 0) return 'writes-keys'
  return facts?.commands.kindOf(name, command.args[0]) === 'read' ? 'none' : 'barrier'
}

/** The keys that a command with one of the two roles can change. */
export const changedKeysOf = (command: Sendable, role: 'writes-keys' | 'writes-arguments'): readonly unknown[] => {
  const { args } = command
  if (role === 'writes-arguments') return args
  return specOf(command).runsScript ? args.slice(2, 2 + Math.max(0, Number(args[1]))) : namedKeys(command)
}
