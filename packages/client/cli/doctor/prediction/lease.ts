import { priorityAllowsPromotion } from '#library/replication/promotable.js'
import { type Observation, watching } from '../../cluster/observation.js'
import { majorityOf, standingOf } from '../../cluster/standing.js'
import { followersOf, type Master, priorityAt } from './durability.js'
import { type IsLost, votesNeeded } from './election.js'
import type { Obstacle } from './obstacle.js'

/** Why the client holds the writes that its master would accept. Without `waivedAfterMs`, it does until the servers return. */
export interface Hold {
  readonly obstacle: Obstacle
  readonly waivedAfterMs?: number
}

const LIKE_A_PARTITION = 'The client cannot tell the loss of a replica and most sentinels from a partition'

/** What `failover.isolation` does after a failure that leaves the master running. */
export const holdAfter = (observation: Observation, master: Master, isLost: IsLost): Hold | undefined => {
  const { lease, once } = observation
  const lost = watching(observation).filter(isLost).length
  if (lease === undefined || lease.isolation === 'serve') return undefined
  const { known, quorum } = standingOf(observation)
  const remaining = watching(observation).length - lost
  const because = (reason: string, cause: Obstacle['cause'] = 'election'): Hold => ({ obstacle: { cause, reason } })
  if (lease.isolation === 'fence' && remaining < majorityOf(known))
    return because("With isolation: 'fence', writes need a majority of the sentinels.")

  const losesSuccessor = followersOf(observation, master).some(
    (replica) => isLost(replica) && priorityAllowsPromotion(priorityAt(observation, replica, isLost)),
  )
  const enough = votesNeeded(quorum, known)
  const isOff = master.word.examined?.probe?.mayWait === false
  if (isOff || !losesSuccessor || known - remaining < enough) return undefined
  // A process counts a sentinel that is already down only if it has once reached it.
  if (lost < enough) return because(`${LIKE_A_PARTITION}, so a process that is running may hold its writes.`, 'unknown')
  return once?.durable
    ? because(`${LIKE_A_PARTITION}, so its write lease holds durable writes.`)
    : { ...because(`${LIKE_A_PARTITION}, so its write lease expires.`), waivedAfterMs: lease.leaseTimeoutMs }
}
