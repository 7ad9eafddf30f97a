import { type Address, sameAddress } from '../base/address.js'
import { hasFlag, type Reply } from '../sentinels/answer.js'
import type { Commands } from '../server/exchange.js'
import type { SentinelReport } from './leader.js'

const HELLO = ['PUBLISH', '__sentinel__:hello']

/** Epoch 0 reads a sentinel's latest vote and casts none. An empty hello is ignored, so it only tests the permission. */
export const voteQuestions = ({ record: { ip = '', port = '' } }: SentinelReport): Commands => [
  ['SENTINEL', 'MYID'],
  ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', ip, port, '0', 'none'],
  [...HELLO, ''],
]

export interface Voter extends SentinelReport {
  readonly vote: { readonly leader: unknown; readonly epoch: number; readonly isOwn: boolean }
  readonly acceptsHello: boolean
}

export const readVoter = (report: SentinelReport, [id, vote, hello]: readonly Reply[]): Voter => {
  const [, leader, epoch = 0] = Array.isArray(vote?.[1]) ? vote[1] : []
  const acceptsHello = hello?.[0] === null && report.peer !== undefined
  return { ...report, vote: { leader, epoch: Number(epoch), isOwn: epoch > 0 && leader === id?.[1] }, acceptsHello }
}

/** The sender is a peer as the receiver lists it, because a hello changes the address that is stored for its sender. */
export const hello = (
  { peer, record }: Pick<SentinelReport, 'peer' | 'record'>,
  { host, port }: Address,
  epoch: number,
): string[] => [...HELLO, [peer?.ip, peer?.port, peer?.runid, epoch, record.name, host, port, epoch].join()]

interface Situation {
  /** What the sentinel that was asked to fail over had reported before. */
  readonly before: SentinelReport
  readonly promoted: Address
  readonly voters: readonly Voter[]
  /** The nodes that can be repointed without a full resync, or `overdue` if the leader's time is up. */
  readonly verified: readonly Address[] | 'overdue'
}

/** The epoch with which to announce the promotion, or why not: another failover, or work that only the `leader` can do. */
export const epochToAnnounce = ({ before, promoted, voters, verified }: Situation): number | 'rival' | 'leader' => {
  const isOurs = ({ candidate, master }: Voter): boolean => sameAddress(candidate ?? master, promoted)
  const leader = voters.find((voter) => voter.isFailingOver && isOurs(voter) && voter.vote.isOwn)
  const isRival = ({ isFailingOver, isInTilt, master, vote }: Voter): boolean =>
    (isFailingOver && !isInTilt) ||
    !sameAddress(master, before.master) ||
    (leader !== undefined && vote.epoch >= leader.vote.epoch && vote.leader !== leader.vote.leader)
  if (voters.some((voter) => !isOurs(voter) && isRival(voter))) return 'rival'
  const receivers = voters.filter(({ acceptsHello }) => acceptsHello).length
  if (receivers * 2 <= Number(before.record['num-other-sentinels']) + 1) return 'leader'
  // Any later failover overrides either epoch.
  if (verified === 'overdue') return leader?.vote.epoch ?? before.claim.epoch + 1

  // A leader that gets the hello drops its failover: it repoints nobody, and its scripts miss their events.
  if (!leader || leader.record['notification-script'] || leader.record['client-reconfig-script']) return 'leader'
  const up = leader.replicas.filter(({ record }) => !hasFlag(record, 's_down'))
  const isVerified = (node: Address): boolean => [promoted, ...verified].some((other) => sameAddress(node, other))
  const hidden = verified.filter((node) => ![before.master, ...leader.replicas].some((one) => sameAddress(one, node)))
  const isComplete = [before.master, ...up].every(isVerified) && hidden.length >= leader.hiddenCount
  return isComplete ? leader.vote.epoch : 'leader'
}
