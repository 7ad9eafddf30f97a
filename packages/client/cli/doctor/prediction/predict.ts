import { formatAddress } from '#library/base/address.js'
import { type Observation, watching } from '../../cluster/observation.js'
import { failingOver, masterNode } from '../../cluster/standing.js'
import { confirmsWithout, followersOf, isAmong, lackOfConfirmations, type Master } from './durability.js'
import { type Contender, contendersOf, type IsLost } from './election.js'
import { type Failure, failuresOf } from './failures.js'
import { followingOf } from './following.js'
import { repointsAtOnce, retryDelayOf } from './hook.js'
import { holdAfter } from './lease.js'
import type { LossKind } from './loss.js'
import type { Obstacle } from './obstacle.js'
import {
  candidatesAmong,
  canResync,
  hiddenReplicas,
  isLinked,
  lackOfReplicas,
  obstaclesFor,
  type Replica,
  refusesConnections,
  remainingReplicas,
} from './promotion.js'

/**
 * `resumes` is a pause that ends on the same master. `at-risk` depends on which sentinel leads or which replica wins.
 * `unknown` depends on something that was not visible.
 */
export type Outcome = 'unaffected' | 'resumes' | 'failover' | 'down' | 'at-risk' | 'unknown'

export interface Result {
  readonly outcome: Outcome
  readonly obstacles: readonly Obstacle[]
  /** The replicas that Sentinel may promote. */
  readonly candidates: readonly string[]
  /** Missing if writes may not resume. */
  readonly downtimeMs?: number | undefined
  /** What a failed election adds to the downtime. */
  readonly retryMs?: number | undefined
  /** What may come on top: in a failover, through a replica that cannot follow, and otherwise through a client's backoff. */
  readonly stallMs?: number | undefined
  /** What the sentinels' own detection adds, if a supervisor cannot request the failover before their election is near. */
  readonly detectionMs?: number | undefined
  readonly lossKind: LossKind
}

/** What would happen after one failure. */
export interface Prediction extends Failure, Result {}

/** Sentinel pings once a second, and then needs a moment for the election and the promotion. */
const ELECTION_MS = 1000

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

const NO_MARKER: Obstacle = { cause: 'refusing', reason: 'The master already denies this user the marker key.' }

export const withMaster = (observation: Observation, master: Master, isLost: IsLost): Result => {
  const online = followersOf(observation, master)
  const followers = online.filter((replica) => !isLost(replica))
  const obstacles = [
    ...(master.word.examined?.probe?.write.type === 'refused' ? [REFUSING] : []),
    ...(master.word.examined?.marker?.denied.length && !observation.once?.isPreferred ? [NO_MARKER] : []),
    ...(watching(observation).every(isLost) ? [NO_SENTINEL] : []),
    ...(followers.length < online.length ? lackOfReplicas(master, master.word, followers.length) : []),
    ...lackOfConfirmations(observation, master, followers, isLost),
  ]
  const verdict = judge([obstacles], 'unaffected')
  return { ...verdict, candidates: [], downtimeMs: obstacles.length === 0 ? 0 : undefined, lossKind: 'none' }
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

const lossInFailover = (observation: Observation, master: Master, candidates: readonly Replica[]): LossKind => {
  if (candidates.length === 0) return 'disk'
  if (!candidates.every(isLinked)) return 'unlinked'
  if (!observation.once?.durable) return 'unreplicated'
  return confirmsWithout(observation, master, candidates.map(formatAddress)) ? 'outranked' : 'none'
}

/** If the master is not among the lost servers, its supervisor requests the failover and restarts it as a replica. */
export const withoutMaster = (observation: Observation, master: Master, isLost: IsLost): Result => {
  const contenders = contendersOf(observation, master, isLost)
  const leaders = contenders.filter(({ votes, needed }) => votes >= needed)
  if (leaders.length === 0)
    return { outcome: 'down', obstacles: [noElection(contenders)], candidates: [], lossKind: 'unreplicated' }
  const attempts = leaders.map((leader) => {
    const replicas = remainingReplicas(observation, leader.says, isLost)
    const accepting = replicas.filter((replica) => !refusesConnections(replica))
    const candidates = [...new Set([replicas, accepting].flatMap((some) => candidatesAmong(some, leader.says)))]
    const promotion = { observation, master, leader: leader.says, replicas, isLost }
    // Whether the replicas need a full resync depends on how far they lag at the failure.
    const courses = [promotion, { ...promotion, replicas: replicas.filter(canResync) }]
    const ways = candidates.flatMap((candidate) => courses.map((course) => obstaclesFor(candidate, course)))
    if (hiddenReplicas(leader.says) > 0) ways.push([HIDDEN_CANDIDATE])
    const waits = repointsAtOnce(leader, contenders, observation)
      ? []
      : candidates.map((one) => followingOf(one, promotion))
    return { candidates, waits, ways: ways.length > 0 ? ways : [[noCandidate(leader)]] }
  })
  const candidates = attempts.flatMap((attempt) => attempt.candidates)
  const verdict = judge(
    attempts.flatMap(({ ways }) => ways),
    'failover',
  )
  const isUnanimous = candidates.length === 0 && verdict.outcome === 'down'
  const detectionMs = Math.min(...leaders.map((leader) => leader.detectionMs))
  const waits = attempts.flatMap((attempt) => attempt.waits)
  const failoverMs = ELECTION_MS + Math.max(0, ...waits.map(({ usualMs }) => usualMs))
  const times = {
    ...(isLost(master) ? { downtimeMs: detectionMs + failoverMs } : { downtimeMs: failoverMs, detectionMs }),
    stallMs: Math.max(0, ...waits.map(({ stallMs }) => stallMs)) || undefined,
    retryMs: Math.min(...leaders.map((leader) => retryDelayOf(leader, observation))),
  }
  return {
    ...verdict,
    ...(isUnanimous && { obstacles: [{ cause: 'no-candidate', reason: 'No replica could be promoted.' }] }),
    ...(verdict.outcome === 'failover' && times),
    candidates: [...new Set(candidates.map(formatAddress))].sort(),
    lossKind: lossInFailover(observation, master, candidates),
  }
}

/** The servers may go on while the client does not. */
const withClient = (observation: Observation, master: Master, isLost: IsLost): Result => {
  const result = withMaster(observation, master, isLost)
  const hold = result.outcome === 'unaffected' ? holdAfter(observation, master, isLost) : undefined
  if (hold === undefined) return result
  const { obstacle, waivedAfterMs } = hold
  const outcome = waivedAfterMs !== undefined ? 'resumes' : isCertain(obstacle) ? 'down' : 'unknown'
  return { ...result, outcome, obstacles: [obstacle], downtimeMs: waivedAfterMs }
}

/** Works out what each single failure would lead to. There is no prediction during a failover, or without a master. */
export const predict = (observation: Observation): Prediction[] => {
  const master = masterNode(observation)
  if (master === undefined || failingOver(observation).length > 0) return []
  return failuresOf(observation, master).map((failure) => {
    const isLost: IsLost = (server) => isAmong(failure.servers, server)
    return { ...failure, ...(isLost(master) ? withoutMaster : withClient)(observation, master, isLost) }
  })
}
