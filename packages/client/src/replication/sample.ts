import { numberIn, parseInfo } from '../server/info.js'
import { connectedReplicas, type MasterRole, replicationIn } from '../server/replication.js'
import type { Position } from '../server/sightings.js'

/** A node's offset and those of its online replicas. */
export interface Sample extends MasterRole {
  /** Only INFO shows this. A sample without it is a master's reply to ROLE. */
  readonly position?: Position | undefined
}

/** Reads the reply to `INFO replication`; `undefined` for any other reply. */
export const parseSample = (reply: unknown): Sample | undefined => {
  const info = parseInfo(reply)
  // A demoted master resets `slave_repl_offset` when a full resync begins, while it still has its old replication ID.
  const offset = numberIn(info, 'master_repl_offset')
  if (offset === undefined) return undefined
  const { role, history, formerHistory, formerEnd } = replicationIn(info)
  const replicas = connectedReplicas(info).filter(({ isOnline }) => isOnline)
  return { offset, replicas, position: { role, history, offset, formerHistory, formerEnd } }
}

/** Whether nothing in the sample says that the node has stopped being the master of this history. */
export const isMasterOf = (history: string, { position }: Sample): boolean =>
  position === undefined || (position.role === 'master' && position.history === history)

/** How far a node had come in a history in which it was the master, if its sample still shows that. */
export const reachedIn = (history: string, { offset, position }: Sample): number | undefined => {
  if (position === undefined || position.history === history) return offset
  // A demoted master that has continued with a partial resync remembers where its own history ended.
  return position.role === 'slave' && position.formerHistory === history ? position.formerEnd - 1 : undefined
}
