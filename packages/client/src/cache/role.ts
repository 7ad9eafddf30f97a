import { namedKeys } from '../commands/keys.js'
import { writesOnlyDeclaredKeys } from '../commands/script-keys.js'
import { type CacheRole, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { LoadedScripts, sourceOf } from '../server/loaded-scripts.js'
import type { MasterFacts } from '../topology/master-facts.js'

const TRACKING_SUBCOMMANDS = /^(?:tracking|caching|reply)$/i

/** A client without sentinels keeps no scripts. A hash stands for the same source on every server, so one list serves all. */
const withoutSentinels = new LoadedScripts()

const remember = ({ args }: Sendable, name: string): void => {
  const source = name === 'eval' ? args[0] : name === 'script' && /^load$/i.test(String(args[0])) ? args[1] : undefined
  if (typeof source === 'string') withoutSentinels.evaluated(source)
}

/** An unknown command is a barrier, so a module or a later server cannot hide a write. */
export const roleOf = (command: Sendable, facts: MasterFacts | undefined): CacheRole => {
  const { cache, name, isModule, runsScript } = specOf(command)
  if (facts === undefined) remember(command, name)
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

/** The keys that a command with one of the two roles can change. */
export const changedKeysOf = (command: Sendable, role: 'writes-keys' | 'writes-arguments'): readonly unknown[] => {
  const { args } = command
  if (role === 'writes-arguments') return args.slice(0, specOf(command).changedKeys)
  return specOf(command).runsScript ? args.slice(2, 2 + Math.max(0, Number(args[1]))) : namedKeys(command)
}
