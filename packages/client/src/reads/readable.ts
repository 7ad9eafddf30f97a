import type { CommandTable } from '../commands/command-table.js'
import { type Call, specOf } from '../commands/spec.js'

const isWord = (arg: unknown, word: string): boolean => String(arg).toLowerCase() === word

/** The forms of a command that hold or report the state of one server, where its other forms do not. */
const isOneServerForm = (call: Call): boolean => {
  const { args } = call
  switch (specOf(call).name) {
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
  const { isServerLocal, mayBlock } = specOf(call)
  return table.kindOf(name, args[0]) === 'read' && !isServerLocal && !mayBlock && !isOneServerForm(call)
}
