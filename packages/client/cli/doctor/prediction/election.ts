import { type Address, sameAddress } from '#library/base/address.js'
import { type Fields, numberIn } from '#library/server/info.js'
import {
  addressOf,
  isDown,
  type Observation,
  repliesWithErrors,
  type Watched,
  watching,
} from '../../cluster/observation.js'
import { majorityOf } from '../../cluster/standing.js'

export type IsLost = (server: Address) => boolean

/** A sentinel that would run for leader after the master's failure. */
export interface Contender extends Address {
  readonly says: Watched
  readonly votes: number
  /** It needs its quorum, and a majority of all sentinels that it has ever known. */
  readonly needed: number
  /** How long after the failure it considers the master objectively down. */
  readonly detectionMs: number
}

const downAfterOf = ({ record }: Watched): number => numberIn(record, 'down-after-milliseconds') ?? 0

/** A peer that cannot be queried from here still votes, if the contender reaches it. */
const wouldVote = ({ sentinels }: Observation, peer: Fields, master: Address): boolean => {
  if (isDown(peer) || repliesWithErrors(peer)) return false
  const seen = sentinels.find((sentinel) => sameAddress(sentinel, addressOf(peer)))?.seen
  if (seen?.type !== 'answered') return true
  return sameAddress(seen.watches?.master, master) && !seen.peerUsers?.some(({ denied }) => denied.length > 0)
}

/** A leader needs both the quorum and a majority of the sentinels that it knows. */
export const votesNeeded = (quorum: number, known: number): number => Math.max(quorum, majorityOf(known))

/** The sentinels that remain, each with the votes that it could get. */
export const contendersOf = (observation: Observation, master: Address, isLost: IsLost): Contender[] => {
  const remaining = watching(observation).filter((one) => !isLost(one) && sameAddress(one.says.master, master))
  // A failover that a supervisor requests has no vote. The supervisor only checks that enough sentinels are up.
  const counts = (peer: Fields): boolean => (isLost(master) ? wouldVote(observation, peer, master) : !isDown(peer))
  return remaining.map(({ host, port, says }) => {
    const peers = says.sentinels.filter((peer) => !isLost(addressOf(peer)) && counts(peer))
    const quorum = numberIn(says.record, 'quorum') ?? 1
    const peerTimes = peers
      .map((peer) => downAfterOf(remaining.find((one) => sameAddress(one, addressOf(peer)))?.says ?? says))
      .sort((a, b) => a - b)
    return {
      host,
      port,
      says,
      votes: peers.length + 1,
      needed: votesNeeded(quorum, says.sentinels.length + 1),
      detectionMs: Math.max(downAfterOf(says), peerTimes[quorum - 2] ?? 0),
    }
  })
}
