import type { ReplicationInfo } from '../server/replication.js'

/** A node's place in the history of its data. */
export type Position = Pick<ReplicationInfo, 'role' | 'history' | 'offset' | 'formerHistory' | 'formerEnd'>

export interface Sample extends Position {
  /** The lowest offset that a connected replica has acknowledged; -1 without replicas. */
  readonly replicated: number
}

const fieldOf = (text: string, label: string): string => {
  const at = text.indexOf(label)
  return at < 0 ? '' : text.slice(at + label.length, text.indexOf('\r', at + label.length))
}

const ONLINE = ',state=online,offset='

/** Reads the reply to `INFO replication`. It runs many times a second, so it looks only for the fields that it needs. */
export const parseSample = (text: string): Sample => {
  let replicated = Infinity
  for (let at = text.indexOf(ONLINE); at >= 0; at = text.indexOf(ONLINE, at + 1))
    replicated = Math.min(replicated, Number.parseInt(text.slice(at + ONLINE.length), 10))
  return {
    role: fieldOf(text, '\nrole:') === 'master' ? 'master' : 'slave',
    history: fieldOf(text, '\nmaster_replid:'),
    // A demoted master resets `slave_repl_offset` when a full resync begins, while it still has its old replication ID.
    offset: Number(fieldOf(text, '\nmaster_repl_offset:') || Number.NaN),
    formerHistory: fieldOf(text, '\nmaster_replid2:'),
    formerEnd: Number(fieldOf(text, '\nsecond_repl_offset:') || -1),
    replicated: replicated === Infinity ? -1 : replicated,
  }
}

/** How far a node had come in a history in which it was the master, if its sample still shows that. */
export const reachedIn = (history: string, sample: Position): number | undefined => {
  if (sample.history === history) return sample.offset
  // A demoted master that has continued with a partial resync remembers where its own history ended.
  return sample.role === 'slave' && sample.formerHistory === history ? sample.formerEnd - 1 : undefined
}
