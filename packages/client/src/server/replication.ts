/** What a data node says of itself in INFO replication. */
export interface ReplicationInfo {
  readonly role: 'master' | 'slave'
  /** `replica-priority`; 0 is never promoted. `undefined` where it does not tell, which a master does not. */
  readonly priority: number | undefined
  /** For a replica: whether its link to the master is up, and nothing is being filled. */
  readonly linked: boolean
  /** For a replica: it has had no link to a master since it started, and may be empty. */
  readonly hasNeverSynced?: true
  /** `master_replid`: the history that it is in, the same on a master and on all who follow it. */
  readonly history: string
  /** Bytes of that history that it has. */
  readonly offset: number
  /** `master_replid2`: the history that it was in before it, or its master, was promoted. */
  readonly formerHistory: string
  /** `second_repl_offset`: the first byte of that one which it does not have. */
  readonly formerEnd: number
}

/** A point in a master's history: all that it had at that moment. */
export type HistoryPoint = Pick<ReplicationInfo, 'history' | 'offset'>

/** Whether a node was in this history when it was promoted. */
export const isSuccessor = (node: ReplicationInfo, history: string | undefined): boolean =>
  node.role === 'master' && node.formerHistory === history && history !== ''

/** Whether a node that has been promoted had everything that its master had at this point. */
export const hasAll = (successor: ReplicationInfo, { offset }: HistoryPoint): boolean => successor.formerEnd > offset

/** For a link that has never been up, servers before 6.2 count the seconds since 1970, and later ones report -1. */
const SINCE_1970_S = 1e9

/** Reads the reply to `INFO replication`. */
export const parseReplication = (text: string): ReplicationInfo => {
  const fields = new Map(
    text.split(/\r?\n/).flatMap((line) => {
      const colon = line.indexOf(':')
      return colon > 0 ? [[line.slice(0, colon), line.slice(colon + 1)] as const] : []
    }),
  )
  const role = fields.get('role') === 'master' ? 'master' : 'slave'
  const number = (name: string): number | undefined => {
    const value = fields.get(name)
    return value ? Number(value) : undefined
  }
  const downForS = number('master_link_down_since_seconds') ?? 0
  return {
    role,
    ...(downForS < 0 || downForS > SINCE_1970_S ? { hasNeverSynced: true } : {}),
    priority: number('slave_priority'),
    linked: fields.get('master_link_status') === 'up' && fields.get('master_sync_in_progress') !== '1',
    history: fields.get('master_replid') ?? '',
    offset: number(role === 'master' ? 'master_repl_offset' : 'slave_repl_offset') ?? 0,
    formerHistory: fields.get('master_replid2') ?? '',
    formerEnd: number('second_repl_offset') ?? -1,
  }
}
