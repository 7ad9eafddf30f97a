import { parseReplication, type ReplicationInfo } from '../server/replication.js'

export interface Sample extends ReplicationInfo {
  /** The lowest offset that a connected replica has acknowledged; -1 without replicas. */
  readonly replicated: number
}

/** Reads the reply to `INFO replication`. */
export const parseSample = (text: string): Sample => {
  const offsets = [...text.matchAll(/^slave\d+:.*state=online,offset=(\d+)/gm)].map(([, offset]) => Number(offset))
  return {
    ...parseReplication(text),
    // A demoted master resets `slave_repl_offset` when a full resync begins, while it still has its old replication ID.
    offset: Number(/^master_repl_offset:(\d+)/m.exec(text)?.[1] ?? Infinity),
    replicated: offsets.length > 0 ? Math.min(...offsets) : -1,
  }
}

/** How far a node had come in a history in which it was the master, if its sample still shows that. */
export const reachedIn = (history: string, sample: ReplicationInfo): number | undefined => {
  if (sample.history === history) return sample.offset
  // A demoted master that has continued with a partial resync remembers where its own history ended.
  return sample.role === 'slave' && sample.formerHistory === history ? sample.formerEnd - 1 : undefined
}
