import { isBlocking } from '../commands/blocking.js'
import type { CommandTable } from '../commands/command-table.js'
import { commandIs } from '../commands/traits.js'
import type { Sendable } from '../ioredis/internals.js'

type Call = Pick<Sendable, 'name' | 'args'>

const isOfOneServer = commandIs('one-server')

const isWord = (arg: unknown, word: string): boolean => String(arg).toLowerCase() === word

/** The forms of a command that hold or report the state of one server, where its other forms do not. */
const isOneServerForm = ({ name, args }: Call): boolean => {
  switch (name.toLowerCase()) {
    case 'ft.aggregate':
    case 'ft.hybrid':
    case 'ft.profile':
      return args.some((arg) => isWord(arg, 'withcursor'))
    // A poll that returns nothing is not replicated, so a replica takes a live consumer for idle.
    case 'xinfo':
      return isWord(args[0], 'consumers') || isWord(args[2], 'full')
    default:
      return false
  }
}

/** Whether any node with the data can answer a command. */
export const isReadable = (call: Call, table: CommandTable): boolean => {
  const { name, args } = call
  return table.kindOf(name, args[0]) === 'read' && !isOfOneServer(name) && !isBlocking(name) && !isOneServerForm(call)
}
