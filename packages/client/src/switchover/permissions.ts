import type { ClientSettings } from '../connection/settings.js'
import { abilitiesOf } from '../server/description.js'
import type { Commands } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import { AdminConnection } from './admin.js'
import { commandRefused, isUnavailable, SwitchoverRefusedError } from './errors.js'
import type { PriorityChange } from './priorities.js'

/**
 * The commands that the master gets later, each with an invalid argument. A server checks the name and the ACL before the
 * arguments, so the error shows whether the command is available, on every version and without any effect.
 */
const PROBES: Commands = [
  ['CLIENT', 'PAUSE', 'probe', 'WRITE'],
  ['CLIENT', 'UNPAUSE', 'probe'],
  ['CLIENT', 'KILL', 'TYPE', 'probe'],
  ['REPLICAOF', 'probe', 'probe'],
]

const nameOf = ([name, subcommand]: readonly string[]): string =>
  subcommand === 'probe' ? String(name) : `${name} ${subcommand}`

const probe = async (connection: AdminConnection, commands: Commands): Promise<void> => {
  const replies = await connection.tell(commands)
  for (const [index, command] of commands.entries()) {
    const reply = replies[index]
    if (isUnavailable(reply)) throw commandRefused(nameOf(command), reply)
  }
}

/** Refuses a master that lacks, has renamed or forbids a command: finding out half-way would leave two masters. */
export const checkCommands = async (master: AdminConnection): Promise<void> => {
  const [server, user] = await master.tell([
    ['INFO', 'server'],
    ['ACL', 'WHOAMI'],
  ])
  const { redis_version: version } = parseInfo(server)
  if (!abilitiesOf(version).pausesWrites) {
    throw new SwitchoverRefusedError(
      'unsupported',
      `the master runs Redis ${version?.split('.', 2).join('.')}, which has no CLIENT PAUSE WRITE: upgrade to Redis 6.2 or later`,
    )
  }
  await probe(master, PROBES)
  if (user instanceof Error) return
  // Since Redis 7.0 the number of arguments is checked before the ACL, and UNPAUSE takes none that could be invalid.
  const [verdict] = await master.tell([['ACL', 'DRYRUN', String(user), 'CLIENT', 'UNPAUSE']])
  if (typeof verdict === 'string' && verdict !== 'OK') {
    throw commandRefused('CLIENT UNPAUSE', new Error(`NOPERM ${verdict}`))
  }
}

/** Refuses where a priority that has to change cannot be set. */
export const checkPriorityChanges = async (
  changes: readonly PriorityChange[],
  settings: ClientSettings,
): Promise<void> => {
  for (const { replica } of changes) {
    using connection = await AdminConnection.open(replica.address, settings)
    await probe(connection, [['CONFIG', 'SET', 'replica-priority', 'probe']])
  }
}
