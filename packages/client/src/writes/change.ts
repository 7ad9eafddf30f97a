import type { CommandTable } from '../commands/command-table.js'
import { type Call, specOf } from '../commands/spec.js'

/** What an acknowledged command did to the data set, as far as its reply shows. */
export type Change = 'none' | 'possible' | 'certain'

/** With GET the reply is the old value, and an expiry in the past may store nothing. */
const hidesChange = (arg: unknown, index: number): boolean => index > 1 && /^(get|exat|pxat)$/i.test(String(arg))

const ifReturned = (reply: unknown): Change =>
  reply === null || (Array.isArray(reply) && reply.length === 0) ? 'none' : 'certain'

/** No command takes this for a reply which shows that nothing has changed. */
export const UNKNOWN_REPLY = 1

type Facts = { readonly commands: CommandTable }

/** Whether a command that is about to be sent can turn out to be a write. */
export const mayChange = (command: Call, facts: Facts): boolean =>
  specOf(command).name === 'exec' || changeOf(command, UNKNOWN_REPLY, facts) !== 'none'

export const changeOf = (command: Call, reply: unknown, facts: Facts): Change => {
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
