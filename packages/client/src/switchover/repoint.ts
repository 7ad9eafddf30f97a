import { hasInherited } from '../replication/lineage.js'
import { parseInfo } from '../server/info.js'
import { isSuccessor, type ReplicationInfo, replicationIn } from '../server/replication.js'
import type { AdminConnection } from './admin.js'
import { killIdleCommands } from './disconnect.js'
import { commandRefused, isUnavailable } from './errors.js'
import type { ReplicaReport } from './inspect.js'

/** A replica that has become master, with what it has reported since. */
export type Promoted = ReplicaReport & { readonly info: ReplicationInfo }

/** `ready` can be repointed without a full resync. `successor` has replaced the promoted node in a later failover. */
type NodeState = 'follows' | 'ready' | 'successor' | 'other'

export const survey = async (node: AdminConnection, { announced, info: next }: Promoted): Promise<NodeState> => {
  const [reply, probe] = await node.insist([
    ['INFO', 'replication'],
    ['REPLICAOF', 'probe', 'probe'],
  ])
  const fields = parseInfo(reply)
  const info = replicationIn(fields)
  if (fields.master_host === announced.host && Number(fields.master_port) === announced.port) return 'follows'
  if (isSuccessor(info, next.history)) return 'successor'
  return !isUnavailable(probe) && (hasInherited(next, info) || info.history === next.history) ? 'ready' : 'other'
}

/** Makes a node follow the promoted one, unless another program has done so. Only `if-ready` avoids a full resync. */
export const repoint = async (
  node: AdminConnection,
  to: Promoted,
  mode: 'if-ready' | 'force' | 'demote',
): Promise<void> => {
  const state = await survey(node, to)
  if (state === 'successor') throw new Error('a later failover has promoted it')
  if (state === 'follows' || (state === 'other' && mode === 'if-ready')) return
  const kills = mode === 'demote' ? killIdleCommands(await node.insist([['CLIENT', 'LIST']])) : []
  const reply = (await node.insist([...kills, ['REPLICAOF', to.announced.host, String(to.announced.port)]])).at(-1)
  if (reply instanceof Error) throw commandRefused('REPLICAOF', reply)
}
