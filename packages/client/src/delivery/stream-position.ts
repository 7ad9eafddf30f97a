import { latestEntryIds } from '../commands/blocking.js'
import type { Sendable } from '../ioredis/internals.js'
import type { Ledger } from './ledger.js'

/**
 * `$` in a blocking XREAD stands for the stream's last ID when the command arrives, so a retry would skip the entries that
 * were added in between. Asks for that ID just ahead of the command, and puts it in place of `$` for a possible retry.
 */
export const pinStreamPositions = (xread: Sendable, ledger: Ledger, send: (command: Sendable) => void): void => {
  const args = xread.args as unknown[]
  for (const { key, index } of latestEntryIds(xread)) {
    const lookup = ledger.internal('xrevrange', [key, '+', '-', 'COUNT', '1'])
    const pin = (entries: unknown): void => {
      const [[id] = ['0-0']] = entries as ReadonlyArray<readonly [id: unknown]>
      if (String(args[index]) === '$') args[index] = String(id)
    }
    // If the lookup fails, `$` stays, and the command is not retried.
    lookup.promise.then(pin, () => {})
    send(lookup)
  }
}
