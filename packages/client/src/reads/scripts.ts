import type { CommandTable } from '../commands/command-table.js'
import { needsWrites } from '../commands/scripts.js'
import { type Call, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { readOnlyScriptOf } from '../ioredis/scripts.js'
import type { MasterFacts } from '../topology/master-facts.js'
import type { DefinedScript, Read } from './read.js'

const hasEvalRo = (table: CommandTable): boolean => table.kindOf('eval_ro') === 'read'

/** Without EVAL_RO, a replica lets a script publish, and the master's subscribers would miss the message. */
export const isReadableScript = (command: Sendable, table: CommandTable): boolean => {
  const script = readOnlyScriptOf(command)
  return script !== undefined && (hasEvalRo(table) || !/publish/i.test(script.lua))
}

/** Returns the defined script of a read, if any. The source of an EVAL_RO is kept for an EVALSHA_RO on another replica. */
export const prepareScript = (command: Sendable, facts: MasterFacts): DefinedScript | undefined => {
  if (specOf(command).name === 'eval_ro') facts.scripts.evaluated(String(command.args[0]))
  const script = readOnlyScriptOf(command)
  return script && { lua: script.lua, sha: script.sha, hasEvalRo: hasEvalRo(facts.commands) }
}

export const isScriptRead = (read: Read): boolean => read.route.script !== undefined || specOf(read).runsReadOnlyScript

/** With EVALSHA_RO the server enforces what the program has declared, even on a writable replica. */
export const bySha = ({ args }: Read, script: DefinedScript): Call => ({
  name: script.hasEvalRo ? 'evalsha_ro' : 'evalsha',
  args: args.with(0, script.sha),
})

export const bySource = ({ args, route }: Read, lua: string): Call => ({
  name: route.script?.hasEvalRo === false ? 'eval' : 'eval_ro',
  args: args.with(0, lua),
})

/** The script was loaded on the master alone, the function is not replicated yet, or the replica is older or stricter. */
const MISSING = /^(?:NOSCRIPT|NOPERM|ERR Function not found|ERR unknown command)/

/** Whether the master has to decide on a script that has failed on a replica. */
export const needsMaster = (error: Error): boolean => MISSING.test(error.message) || needsWrites(error)
