import { type Address, formatAddress } from './address.js'

/** What a command is waiting for. docs/errors.md describes each value. */
export type WaitReason =
  | 'sentinels'
  | 'connection'
  | 'failover'
  | 'lease'
  | 'replicas'
  | 'refusal'
  | 'blocking-command'
  | 'earlier-commands'
  | 'reply'

export interface Wait {
  readonly reason: WaitReason
  /** The reason with its details, beginning with "waiting for". The text can change between versions. */
  readonly message: string
}

/** What the sentinels report. */
export interface ClusterFacts {
  readonly master: Address | undefined
  readonly isMasterSuspected: boolean
  readonly sentinels: { readonly reachable: number; readonly known: number }
  readonly replicas: { readonly up: number; readonly known: number }
  readonly isResyncing: boolean
}

/** Why the client itself keeps a command or its reply back. */
export type Hold = 'failover' | 'majority' | 'lease' | 'reconnect' | 'transaction' | 'backlog' | 'read-node'

/** What a client knows about a command without a result. A client without sentinels knows only a part of it. */
export interface WaitFacts {
  readonly isConnected: boolean
  /** Whether the client makes no further attempt to connect. */
  readonly hasEnded?: boolean
  /** The node that is to reply. */
  readonly node?: Address | undefined
  readonly cluster?: ClusterFacts | undefined
  /** Why the last attempt to connect has failed. */
  readonly connectError?: string | undefined
  readonly hold?: Hold | undefined
  /** The error with which the master refuses writes. */
  readonly refusal?: string | undefined
  /** Defined if too few replicas have confirmed a durable write. */
  readonly shortage?:
    | { readonly required: number; readonly reached: number; readonly reason?: string | undefined }
    | undefined
  /** Whether the master has replied to a durable write whose replicas have not been counted yet. */
  readonly isConfirming?: boolean | undefined
  /** The name of the first command in flight, if that is a blocking command. */
  readonly blockedBy?: string | undefined
  /** Whether the node owes a reply and has sent nothing for a while, so that its last replies may be out of date. */
  readonly isSilent?: boolean | undefined
}

type Detail = string | false | undefined

const wait = (reason: WaitReason, what: string, ...details: Detail[]): Wait => {
  const known = details.filter(Boolean).join('; ')
  return { reason, message: `waiting for ${what}${known && `: ${known}`}` }
}

const describeSentinels = ({ sentinels }: ClusterFacts): string =>
  `${sentinels.reachable} of ${sentinels.known} sentinels are reachable`

const describeReplicas = ({ replicas: { up, known } }: ClusterFacts): Detail => {
  if (known === 0) return 'the sentinels list no replica'
  return up < known && `the sentinels last reported ${known - up} of ${known} replicas as unavailable`
}

/** Says whether a failover can be expected to end the wait. */
const failoverOutlook = (cluster: ClusterFacts | undefined): Detail[] => {
  if (cluster === undefined) return []
  const { isMasterSuspected, sentinels, replicas } = cluster
  return [
    isMasterSuspected && 'a sentinel has reported the master as down',
    sentinels.reachable * 2 <= sentinels.known && describeSentinels(cluster),
    replicas.up === 0 && describeReplicas(cluster),
  ]
}

const forReplicas = ({ refusal, shortage, cluster }: WaitFacts): Wait =>
  wait(
    'replicas',
    'replicas',
    refusal && `the master refuses writes (${refusal})`,
    shortage && `${shortage.reached} of ${shortage.required} required replicas have confirmed a durable write`,
    shortage?.reason,
    cluster && (cluster.isResyncing ? 'a replica is resynchronizing' : describeReplicas(cluster)),
  )

/**
 * Decides why a command waits, for errors, the log and `stats()` alike. Of several obstacles, it names the one that has to
 * go first.
 */
export const explainWait = (facts: WaitFacts): Wait => {
  const { isConnected, node, cluster, connectError, hold, blockedBy } = facts
  const server = node ? formatAddress(node) : 'the server'
  const outlook = failoverOutlook(cluster)
  const sentinels = cluster && describeSentinels(cluster)
  if (facts.hasEnded)
    return wait('connection', 'a call of connect()', 'the client has stopped reconnecting', connectError)
  if (hold === 'read-node') return wait('connection', 'a node that may serve this read')
  if (cluster && !cluster.master) return wait('sentinels', 'the sentinels to name the master', connectError)
  if (hold === 'failover') return wait('failover', 'a failover to finish', ...outlook)
  if (!isConnected || hold === 'reconnect')
    return wait('connection', `a connection to ${server}`, ...outlook, connectError)
  if (hold === 'majority') return wait('sentinels', 'a majority of the sentinels', sentinels)
  const forReply = wait('reply', `a reply from ${server}`, ...outlook)
  if (facts.isSilent) return forReply
  if (hold === 'lease')
    return wait('lease', 'the write lease', 'neither the replicas nor the sentinels have renewed it', sentinels)
  if (facts.refusal && !facts.refusal.includes('NOREPLICAS'))
    return wait('refusal', `${server} to accept writes`, `it replies ${facts.refusal}`, ...outlook)
  if (facts.refusal || facts.shortage) return forReplicas(facts)
  if (hold === 'transaction') return wait('earlier-commands', 'the end of an interrupted transaction')
  if (hold === 'backlog')
    return wait('earlier-commands', 'earlier commands', 'they are issued faster than the servers confirm them')
  if (facts.isConfirming) return forReplicas(facts)
  if (blockedBy)
    return wait('blocking-command', `${blockedBy.toUpperCase()}, which blocks the connection to ${server}`, ...outlook)
  return forReply
}

/** Whether durable writes wait although all replicas are up, as they do behind a large value or at a slow start. */
export const isSlowConfirmation = (facts: WaitFacts): boolean => {
  const { cluster, refusal, shortage, hold } = facts
  if (cluster === undefined || cluster.isResyncing || refusal || shortage?.reason) return false
  const { up, known } = cluster.replicas
  if (up < known || up < (shortage?.required ?? 0)) return false
  const { reason } = explainWait(facts)
  return reason === 'replicas' || (reason === 'earlier-commands' && hold === 'backlog')
}
