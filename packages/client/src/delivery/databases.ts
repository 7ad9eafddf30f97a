import { specOf } from '../commands/spec.js'
import { type Item, ownCommand, type Sendable } from '../ioredis/command.js'
import { indexOf } from '../session/database.js'
import { membershipOf } from '../session/transactions.js'

/** The database that a command selects, if it is a SELECT. */
export const selectedBy = (command: Sendable): number | undefined =>
  specOf(command).name === 'select' ? indexOf(command.args) : undefined

/** The commands with a SELECT wherever the database changes, starting from and returning to the one that is `selected`. */
export const withSelects = (items: readonly Item[], selected: number): Item[] => {
  const result: Item[] = []
  let current = selected
  const select = (database: number): void => {
    if (database !== current) result.push({ command: ownCommand('select', [database]) })
    current = database
  }
  for (const { command, stream, select: database } of items) {
    // A SELECT inside a transaction would become one of its commands.
    if (database !== undefined && !membershipOf(command)?.position) select(database)
    result.push({ command, stream })
    current = selectedBy(command) ?? current
  }
  select(selected)
  return result
}
