import type { Item, Sendable } from '../ioredis/internals.js'
import { ownCommand } from '../ioredis/own-command.js'
import { membershipOf } from './transactions/transaction.js'

/** The database that a command selects, if it is a SELECT. */
export const databaseOf = ({ name, args }: Sendable): number | undefined =>
  name.toLowerCase() === 'select' && /^\d+$/.test(String(args[0])) ? Number(args[0]) : undefined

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
    current = databaseOf(command) ?? current
  }
  select(selected)
  return result
}
