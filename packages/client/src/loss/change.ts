import type { CommandTable } from '../commands/command-table.js'
import { type Call, specOf } from '../commands/spec.js'

/** What an acknowledged command did to the data set, as far as its reply shows. */
export type Change = 'none' | 'possible' | 'certain'

/** With GET the reply is the old value, and an expiry in the past may store nothing. */
const hidesChange = (arg: unknown, index: number): boolean => index > 1 && /^(get|exat|pxat)$/i.test(String(arg))

const ifReturned = (reply: unknown): Change =>
  reply === null || (Array.isArray(reply) && reply.length === 0) ? 'none' : 'certain'

export const changeOf = (command: Call, reply: unknown, facts: { readonly commands: CommandTable }): Change => {
  const { name, args } = command
  switch (specOf(command).change) {
    case 'never':
      return 'none'
    case 'maybe':
      return 'possible'
    case 'always':
      return 'certain'
    case 'if-counted':
      return Number(reply) === 0 ? 'none' : 'certain'
    case 'if-returned':
      return ifReturned(reply)
    case 'maybe-if-returned':
      return reply === null ? 'none' : 'possible'
    case 'set':
      return args.length > 2 && args.some(hidesChange) ? 'possible' : ifReturned(reply)
    // ZADD does not count the scores that it updates.
    case 'zadd':
      return args.length === 3 && Number(reply) > 0 ? 'certain' : 'possible'
    default:
      return facts.commands.kindOf(name, args[0]) === 'write' ? 'possible' : 'none'
  }
}
