import { serverOf } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import type { UserPermissions } from '../server/permissions.js'
import { isRefusal } from './refusal.js'

/** A script that declares that it may write, and does nothing. Redis 7 and later refuse it whenever they refuse writes. */
export const EMPTY_SCRIPT = '#!lua flags=allow-oom\nreturn 0'

/** A command that changes nothing, and shows whether a master refuses writes. */
export type Probe = readonly ['eval' | 'info', ...string[]]

/** On Redis 6.2, a script can write although the master refuses other writes for lack of replicas. */
export const scriptsIgnoreReplicas = (socket: object | undefined): boolean => {
  const server = serverOf(socket)
  return server?.version !== undefined && !server.abilities.hasStrictScripts
}

/** `undefined` if the user may run none. */
export const probeFor = (permissions: UserPermissions, socket: object | undefined): Probe | undefined => {
  if (permissions.allows('eval') && !scriptsIgnoreReplicas(socket)) return ['eval', EMPTY_SCRIPT, '0']
  return permissions.allows('info') ? ['info', 'replication'] : undefined
}

/** The error that a write would have got in the place of the probe that has this reply. */
export const refusalInProbe = (reply: unknown): Error | undefined => {
  if (reply instanceof Error) return isRefusal(reply) ? reply : undefined
  const lacksReplicas = parseInfo(String(reply)).min_slaves_good_slaves === '0'
  return lacksReplicas ? new Error('NOREPLICAS Not enough good replicas to write.') : undefined
}
