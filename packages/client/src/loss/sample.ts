import { numberIn, parseInfo } from '../server/info.js'
import { acknowledgedOffsets, replicationIn } from '../server/replication.js'
import type { Position } from '../server/sightings.js'

export interface Sample extends Position {
  /** The lowest offset that a connected replica has acknowledged; -1 without replicas. */
  readonly replicated: number
  readonly replicas: number
}

/** Reads the reply to `INFO replication`; `undefined` for any other reply. */
export const parseSample = (reply: unknown): Sample | undefined => {
  const info = parseInfo(reply)
  // A demoted master resets `slave_repl_offset` when a full resync begins, while it still has its old replication ID.
  const offset = numberIn(info, 'master_repl_offset')
  if (offset === undefined) return undefined
  const { role, history, formerHistory, formerEnd } = replicationIn(info)
  const offsets = acknowledgedOffsets(info)
  const replicated = offsets.length > 0 ? Math.min(...offsets) : -1
  return { role, history, offset, formerHistory, formerEnd, replicated, replicas: offsets.length }
}

/** How far a node had come in a history in which it was the master, if its sample still shows that. */
export const reachedIn = (history: string, sample: Position): number | undefined => {
  if (sample.history === history) return sample.offset
  // A demoted master that has continued with a partial resync remembers where its own history ended.
  return sample.role === 'slave' && sample.formerHistory === history ? sample.formerEnd - 1 : undefined
}
