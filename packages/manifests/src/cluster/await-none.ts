import { ManifestsError } from '../errors.js'
import { type Connection, request } from './connection.js'
import { type Check, poll } from './poll.js'

const EVERY_MS = 500

/** Waits until a list is empty; deletions are carried out later than they are asked for. */
export const awaitNone = async (
  connection: Connection,
  what: string,
  list: () => Promise<{ readonly items: readonly { readonly metadata?: { readonly name?: string } }[] }>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> => {
  const check = async (): Promise<Check<undefined>> => {
    const { items } = await request(connection, `the list of ${what}`, list, signal)
    return items.length === 0 ? { result: undefined } : { missing: items.map(({ metadata }) => metadata?.name ?? '') }
  }
  const outcome = await poll(check, { clock: connection.clock, timeoutMs, everyMs: EVERY_MS, signal })
  if ('result' in outcome) return
  throw new ManifestsError(
    'NOT_READY',
    `Timed out after ${timeoutMs / 1000} s waiting for the ${what} to be deleted: ${outcome.missing.join(', ')}.`,
  )
}
