import type { AdminConnection } from './admin.js'
import { commandRefused, inProgress } from './errors.js'

const LOCK_NAME = 'switchmaster-switchover'

/**
 * Sees to it that one process at a time holds this master's writes back: the end of one pause is the end of all. The
 * lock is the name of a connection, so it goes with its holder and leaves nothing in anybody's data.
 */
export const lockMaster = async (connection: AdminConnection): Promise<void> => {
  // No MULTI, in which a master at maxmemory refuses every command. Each caller sets its name before it lists the
  // others, so two that come at once cannot both find themselves alone.
  const [named, list] = await connection.tell([
    ['CLIENT', 'SETNAME', LOCK_NAME],
    ['CLIENT', 'LIST', 'TYPE', 'normal'],
  ])
  if (named instanceof Error) throw commandRefused('CLIENT SETNAME', named)
  if (list instanceof Error) throw commandRefused('CLIENT LIST', list)
  const holders = String(list)
    .split('\n')
    .filter((line) => line.includes(` name=${LOCK_NAME} `))
  if (holders.length < 2) return
  await connection.ask('CLIENT', 'SETNAME', '')
  throw inProgress('another switchover')
}
