import { type Address, formatAddress, sameAddress } from '../../../base/address.js'
import { numberIn } from '../../../server/info.js'
import { connectedReplicas } from '../../../server/replication.js'
import { hasFailoverHook, type NodeWord, type Observation, watching } from '../../cluster/observation.js'
import { failingOver, majorityOf, masterNode, replicasOf } from '../../cluster/standing.js'
import { type Contender, contendersOf, type IsLost } from './election.js'
import { type Failure, failuresOf } from './failures.js'
import {
  candidatesAmong,
  hiddenReplicas,
  isLinked,
  lackOfReplicas,
  minReplicasOf,
  type Obstacle,
  obstaclesFor,
  type Replica,
  remainingReplicas,
} from './promotion.js'

/** `at-risk` depends on which sentinel leads or which replica wins. `unknown` depends on something that was not visible. */
export type Outcome = 'unaffected' | 'failover' | 'down' | 'at-risk' | 'unknown'

interface Result {
  readonly outcome: Outcome
  readonly obstacles: readonly Obstacle[]
  /** The replicas that Sentinel may promote. */
  readonly candidates: readonly string[]
  /** Missing if writes may not resume. */
  readonly downtimeMs?: number | undefined
  /** What a failed election adds to the downtime. */
  readonly retryMs?: number | undefined
  readonly loss: string
}

/** What would happen after one failure. */
export interface Prediction extends Failure, Result {}

type Master = Address & { readonly word: NodeWord }

/** Sentinel pings once a second, and then needs a moment for the election and the promotion. */
const ELECTION_MS = 1000
/** A new master with `min-replicas-to-write` waits up to this long for a replica to follow it. */
const FOLLOWING_MS = 1000

const LOSS = {
  none: 'none',
  lag: 'the writes that were not replicated yet, usually milliseconds of them',
  unlinked: 'every write since the replica lost its link',
  disk: "every write that cannot be recovered from the master's disk",
} as const

const isCertain = ({ cause }: Obstacle): boolean => cause !== 'unknown'

/** Each way is one course that the failure can take, with its obstacles. */
const judge = (ways: ReadonlyArray<readonly Obstacle[]>, ifClear: Outcome): Pick<Result, 'outcome' | 'obstacles'> => {
  const obstacles = [...new Map(ways.flat().map((obstacle) => [obstacle.reason, obstacle])).values()]
  const blocked = ways.filter((way) => way.some(isCertain)).length
  if (blocked === 0) return { outcome: obstacles.length > 0 ? 'unknown' : ifClear, obstacles }
  return { outcome: blocked === ways.length ? 'down' : 'at-risk', obstacles: obstacles.filter(isCertain) }
}

const REFUSING: Obstacle = { cause: 'refusing', reason: 'The master already refuses writes.' }
const NO_SENTINEL: Obstacle = { cause: 'election', reason: 'No sentinel would remain to tell clients the master.' }

/** The known replicas that the master counts. It can list one under a host name that the sentinels have resolved. */
const followersOf = (observation: Observation, online: readonly Address[]): Address[] => {
  const listed = observation.nodes.filter((node) => online.some((address) => sameAddress(address, node)))
  if (listed.length === online.length) return listed
  return replicasOf(observation).filter(({ word }) => word.info.master_link_status === 'up')
}

const withMaster = (observation: Observation, master: Master, isLost: IsLost): Result => {
  const online = connectedReplicas(master.word.info).flatMap(({ address, isOnline }) => (isOnline ? [address] : []))
  const lost = followersOf(observation, online).filter(isLost).length
  const obstacles = [
    ...(master.word.examined?.probe?.write.type === 'refused' ? [REFUSING] : []),
    ...(watching(observation).every(isLost) ? [NO_SENTINEL] : []),
    ...(lost > 0 ? lackOfReplicas(master, master.word, Math.max(0, online.length - lost)) : []),
  ]
  const verdict = judge([obstacles], 'unaffected')
  return { ...verdict, candidates: [], downtimeMs: obstacles.length === 0 ? 0 : undefined, loss: LOSS.none }
}

const noElection = (contenders: readonly Contender[]): Obstacle => {
  const [closest] = contenders.toSorted((a, b) => a.needed - a.votes - (b.needed - b.votes))
  if (closest === undefined) return NO_SENTINEL
  const { needed, votes } = closest
  return { cause: 'election', reason: `A leader needs ${needed} votes, and would get only ${votes}.` }
}

const noCandidate = (leader: Contender): Obstacle => ({
  cause: 'leader',
  reason: `Sentinel ${formatAddress(leader)} would have no replica to promote.`,
})

const HIDDEN_CANDIDATE: Obstacle = {
  cause: 'unknown',
  reason: 'A replica with replica-announced no may be promoted, and it cannot be inspected.',
}

const waitsForReplica = ({ seen }: Replica): boolean => seen?.type === 'answered' && minReplicasOf(seen).atLeast > 0

/** The leader's hook repoints the replicas at once, but only if a majority of two or more sentinels runs it. */
const repointsAtOnce = ({ says }: Contender, remaining: readonly Contender[]): boolean =>
  hasFailoverHook(says) &&
  says.sentinels.length > 0 &&
  remaining.filter((one) => hasFailoverHook(one.says)).length >= majorityOf(says.sentinels.length + 1)

const withoutMaster = (observation: Observation, master: Master, isLost: IsLost): Result => {
  const contenders = contendersOf(observation, master, isLost)
  const leaders = contenders.filter(({ votes, needed }) => votes >= needed)
  if (leaders.length === 0)
    return { outcome: 'down', obstacles: [noElection(contenders)], candidates: [], loss: LOSS.lag }
  const attempts = leaders.map((leader) => {
    const replicas = remainingReplicas(observation, leader.says, isLost)
    const candidates = candidatesAmong(replicas, leader.says)
    const promotion = { master: master.word, leader: leader.says, replicas, isLost }
    const ways = candidates.map((candidate) => obstaclesFor(candidate, promotion))
    if (hiddenReplicas(leader.says) > 0) ways.push([HIDDEN_CANDIDATE])
    return { candidates, ways: ways.length > 0 ? ways : [[noCandidate(leader)]] }
  })
  const candidates = attempts.flatMap((attempt) => attempt.candidates)
  const verdict = judge(
    attempts.flatMap(({ ways }) => ways),
    'failover',
  )
  const isUnanimous = candidates.length === 0 && verdict.outcome === 'down'
  const detectionMs = Math.min(...leaders.map((leader) => leader.detectionMs))
  const timeoutMs = Math.min(...leaders.map(({ says }) => numberIn(says.record, 'failover-timeout') ?? 0))
  const waits = candidates.some(waitsForReplica) && !leaders.every((leader) => repointsAtOnce(leader, contenders))
  const times = {
    downtimeMs: detectionMs + ELECTION_MS + (waits ? FOLLOWING_MS : 0),
    retryMs: 2 * timeoutMs,
  }
  return {
    ...verdict,
    ...(isUnanimous && { obstacles: [{ cause: 'no-candidate', reason: 'No replica could be promoted.' }] }),
    ...(verdict.outcome === 'failover' && times),
    candidates: [...new Set(candidates.map(formatAddress))].sort(),
    loss: candidates.length === 0 ? LOSS.disk : candidates.every(isLinked) ? LOSS.lag : LOSS.unlinked,
  }
}

/** Works out what each single failure would lead to. There is no prediction during a failover, or without a master. */
export const predict = (observation: Observation): Prediction[] => {
  const master = masterNode(observation)
  if (master === undefined || failingOver(observation).length > 0) return []
  return failuresOf(observation, master).map((failure) => {
    const isLost: IsLost = (server) => failure.servers.some((lost) => sameAddress(lost, server))
    return { ...failure, ...(isLost(master) ? withoutMaster : withMaster)(observation, master, isLost) }
  })
}
