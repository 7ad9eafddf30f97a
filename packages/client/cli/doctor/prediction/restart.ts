import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { answering, isSupervised, type NodeWord, type Observation } from '../../cluster/observation.js'
import { failingOver, hasMajority, masterNode, standingOf } from '../../cluster/standing.js'
import { followersOf, isAmong, type Master } from './durability.js'
import { failuresOf } from './failures.js'
import { resyncDelayOf } from './following.js'
import { lossOnDisk } from './loss.js'
import { type Prediction, type Result, withMaster, withoutMaster } from './predict.js'
import { canLinkTo, canResync } from './promotion.js'

/** A replica reconnects once a second. The time to load or copy the data comes on top. */
const RELINK_MS = 1000
/** A supervisor waits this long for a failover before it starts its node as master again. */
const YIELD_MS = 12_000
/** Before that, it spends up to this long on finding a replica to promote. */
const SEARCH_MS = 3000
/** It waits this long for a majority of the sentinels to name a master. */
const MAJORITY_MS = 63_000
/** By default, the delay between a client's attempts to reach the same node doubles up to this. */
const MAX_BACKOFF_MS = 5000

export const cannotStoreRole = ({ info, examined }: NodeWord): boolean =>
  info.config_file === '' || examined?.cannotRewrite === true

const unknown = (result: Result, reason: string): Result => ({
  ...result,
  outcome: 'unknown',
  obstacles: [{ cause: 'unknown', reason }],
  downtimeMs: undefined,
  stallMs: undefined,
})

/** The same master goes on once these nodes have reconnected, which only those with valid credentials can do. */
const afterRelinking = (
  observation: Observation,
  master: Master,
  nodes: readonly Address[],
  absentMs: number,
): Result => {
  const rejected = answering(observation).filter((node) => isAmong(nodes, node) && !canLinkTo(master, node.word))
  const result = withMaster(observation, master, (server) => isAmong(rejected, server))
  if (result.outcome !== 'unaffected') return result
  const stuck = [...rejected, ...observation.nodes.filter((node) => isAmong(nodes, node) && !canResync(node))]
  if (withMaster(observation, master, (server) => isAmong(stuck, server)).outcome === 'down')
    return unknown(result, 'Writes need a replica whose failing disk may prevent its resync.')
  const areNeeded = withMaster(observation, master, (server) => isAmong(nodes, server)).outcome === 'down'
  const returning = followersOf(observation, master).filter((one) => isAmong(nodes, one) && !isAmong(rejected, one))
  // After a crash on either side, the resync is usually a full one.
  const resyncMs = areNeeded ? resyncDelayOf(master.word, returning.length) : 0
  const stallMs = Math.min(absentMs, MAX_BACKOFF_MS) || undefined
  return { ...result, outcome: 'resumes', downtimeMs: absentMs + RELINK_MS + resyncMs, stallMs }
}

const ofReplica = (observation: Observation, master: Master, replica: Address): Result => {
  const meanwhile = withMaster(observation, master, (server) => sameAddress(server, replica))
  if (meanwhile.outcome !== 'down') return meanwhile
  const result = afterRelinking(observation, master, [replica], 0)
  const word = answering(observation).find((node) => sameAddress(node, replica))?.word
  if (word === undefined) return unknown(result, `${formatAddress(replica)} cannot be inspected.`)
  return result.outcome === 'resumes' ? unlessRoleIsLost(observation, word, result) : result
}

/** Before the first failover, every node still has the role with which it starts. */
const unlessRoleIsLost = (observation: Observation, word: NodeWord, result: Result): Result =>
  cannotStoreRole(word) && !isSupervised(word) && standingOf(observation).epoch > 0
    ? unknown(result, 'The node cannot store its role, and may return in an earlier one, which stops writes.')
    : result

/** If the new master needs the old one as a replica, writes also wait for its return. */
const afterRejoining = (observation: Observation, master: Master, failover: Result): Result => {
  const { outcome } = withoutMaster(observation, master, (server) => sameAddress(server, master))
  if (failover.downtimeMs === undefined || outcome === 'failover') return failover
  const delays = answering(observation)
    .filter((node) => failover.candidates.includes(formatAddress(node)))
    .map(({ word }) => resyncDelayOf(word, 1))
  return { ...failover, downtimeMs: failover.downtimeMs + RELINK_MS + Math.max(0, ...delays) }
}

/** How long a supervisor holds back a master that no failover replaces. */
const heldBackMs = (observation: Observation, lacksCandidate: boolean): number => {
  if (!hasMajority(standingOf(observation))) return MAJORITY_MS
  // Only a running replica can have newer data.
  if (answering(observation).length === 1) return observation.nodes.length > 1 ? SEARCH_MS : 0
  return YIELD_MS + (lacksCandidate ? SEARCH_MS : 0)
}

const ofMaster = (observation: Observation, master: Master): Result => {
  const returnsAfter = (ms: number): Result => ({
    ...afterRelinking(observation, master, observation.nodes, ms),
    lossKind: lossOnDisk(master.word),
  })
  if (!isSupervised(master.word)) return unlessRoleIsLost(observation, master.word, returnsAfter(0))
  const failover = withoutMaster(observation, master, () => false)
  const causes = failover.obstacles.map(({ cause }) => cause)
  const returned = returnsAfter(heldBackMs(observation, causes.includes('no-candidate')))
  if (causes.includes('election') || causes.includes('no-candidate'))
    return returned.lossKind === 'all'
      ? unknown(returned, 'No failover is possible, and the supervisor does not start a master without data files.')
      : returned
  if (causes.includes('promotion') || causes.includes('leader'))
    return unknown({ ...failover, lossKind: 'disk' }, 'The failover may fail. The master then returns within a minute.')
  if (failover.outcome !== 'unknown') return afterRejoining(observation, master, failover)
  // A setting that only stops writes does not keep the replica from being promoted.
  return failover.obstacles.every(({ isHidden }) => isHidden) ? failover : { ...failover, lossKind: 'disk' }
}

/** Works out what happens if a data node crashes, and its service manager starts it again at once. */
export const predictRestarts = (observation: Observation): Prediction[] => {
  const master = masterNode(observation)
  if (master === undefined || failingOver(observation).length > 0) return []
  return failuresOf(observation, master)
    .filter(({ kind }) => kind === 'node')
    .map((failure) => {
      const [node = master] = failure.servers
      const result = sameAddress(node, master) ? ofMaster(observation, master) : ofReplica(observation, master, node)
      return { ...failure, ...result }
    })
}
