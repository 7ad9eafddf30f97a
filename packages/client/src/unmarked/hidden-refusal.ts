import type { Address } from '../base/address.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { ServerDescription } from '../server/description.js'
import { type Fields, parseInfo } from '../server/info.js'
import { connectedReplicas } from '../server/replication.js'
import { ATTEMPTS } from './node-check.js'

/**
 * Whether a master that is being replaced may have been refusing writes when it ran a script. `info` is its state afterwards.
 * `replicasBehind` is the number of its replicas in a ROLE behind the script, if there was one and it replied as a master.
 */
export const mayHaveRefused = (
  server: Pick<ServerDescription, 'abilities' | 'goodReplicas'>,
  info: Fields | undefined,
  replicasBehind: number | undefined,
): boolean => {
  const { hasStrictScripts } = server.abilities
  // Since Redis 7.0, the statistics include the errors that a script has caught.
  const mayHaveSent = (error: string): boolean => !info || !hasStrictScripts || `errorstat_${error}` in info
  if (replicasBehind === undefined && info?.role !== 'master' && mayHaveSent('READONLY')) return true
  const isAlone =
    replicasBehind === undefined ? info?.role === 'master' && connectedReplicas(info).length === 0 : !replicasBehind
  return isAlone && hasStrictScripts && server.goodReplicas !== undefined && mayHaveSent('NOREPLICAS')
}

/** Asks for the `info` of {@link mayHaveRefused}. */
export const askForErrors = async (connector: TopologyConnector, node: Address): Promise<Fields | undefined> => {
  const { watch, permissions } = connector
  const commands = ['replication', 'errorstats'].map((section) => ['INFO', section])
  for (let attempt = 0; attempt < ATTEMPTS && permissions.allows('info'); attempt++) {
    const inspection = await watch.inspector.ask(connector.endpoint(node), commands, 0, permissions)
    if (inspection?.replies.every((reply) => typeof reply === 'string')) return parseInfo(inspection.replies.join(''))
  }
  return undefined
}
