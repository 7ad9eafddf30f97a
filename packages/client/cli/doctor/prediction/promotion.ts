import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { hasStaleLink, sentinelMayPromote } from '#library/replication/promotable.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { connectedReplicas } from '#library/server/replication.js'
import { addressOf, isDown, type NodeWord, type Observation, type Watched } from '../../cluster/observation.js'
import { hasDiskError, lackOfMemory } from '../../cluster/refusal.js'
import { hasSpoken, type Unreached } from '../../cluster/visit.js'
import { lockoutOf, mayLoseKeys } from '../users.js'
import { isAmong, lackOfConfirmations, type Master } from './durability.js'
import type { IsLost } from './election.js'
import type { Obstacle } from './obstacle.js'

/** A replica that the leader of a failover can send commands to. */
export interface Replica extends Address {
  readonly record: Fields
  readonly seen: NodeWord | Unreached | undefined
}

export const wordOf = ({ seen }: Replica): NodeWord | undefined => (seen?.type === 'answered' ? seen : undefined)

/** The promotion closes the sentinels' connections. If the node refuses their new ones too, they replace it. */
export const refusesConnections = ({ seen }: Replica): boolean => seen?.type === 'unreached' && hasSpoken(seen)

/** A full resync goes through the replica's disk. */
export const canResync = ({ seen }: Pick<Replica, 'seen'>): boolean => seen?.type !== 'answered' || !hasDiskError(seen)

/** A replica that cannot save rejects PING and counts as down, but still follows a new master. */
const takesCommands = (replica: Replica): boolean => !isDown(replica.record) || !canResync(replica)

export const remainingReplicas = ({ nodes }: Observation, leader: Watched, isLost: IsLost): Replica[] =>
  leader.replicas
    .map((record) => ({
      ...addressOf(record),
      record,
      seen: nodes.find((node) => sameAddress(node, addressOf(record)))?.seen,
    }))
    .filter((replica) => !isLost(replica) && takesCommands(replica))

/** The replicas that a sentinel knows and does not list, because they have `replica-announced no`. */
export const hiddenReplicas = ({ hiddenCount = 0 }: Watched): number => hiddenCount

/** A sentinel's record can be ten seconds old, and is renewed before a promotion. */
export const priorityOf = (replica: Replica): number =>
  numberIn(wordOf(replica)?.info ?? {}, 'slave_priority') ?? numberIn(replica.record, 'slave-priority') ?? 100

export const isLinked = (replica: Replica): boolean =>
  wordOf(replica)?.info.master_link_status !== 'down' || wordOf(replica)?.role !== 'slave'

/** The replicas that Sentinel prefers. Among equal priorities, the offsets at the time of the failure decide. */
export const candidatesAmong = (replicas: readonly Replica[], leader: Watched): Replica[] => {
  const eligible = replicas.filter((replica) =>
    sentinelMayPromote({
      isUp: !isDown(replica.record),
      priority: priorityOf(replica),
      isStale: hasStaleLink(wordOf(replica)?.info ?? {}, leader.record),
    }),
  )
  const best = Math.min(...eligible.map(priorityOf))
  const preferred = eligible.filter((replica) => priorityOf(replica) === best)
  return preferred.some(isLinked) ? preferred.filter(isLinked) : preferred
}

/** How many replicas a node needs to accept writes. INFO shows only whether it needs any. */
export const minReplicasOf = ({
  info,
  examined,
}: NodeWord): { readonly atLeast: number; readonly isExact: boolean } => {
  const config = examined?.config ?? {}
  const required = numberIn(config, 'min-replicas-to-write')
  if (required !== undefined) return { atLeast: config['min-replicas-max-lag'] === '0' ? 0 : required, isExact: true }
  const needsAny = info.min_slaves_good_slaves !== undefined
  return { atLeast: Number(needsAny), isExact: !needsAny && info.role !== undefined }
}

export const lackOfReplicas = (node: Address, word: NodeWord, followers: number): Obstacle[] => {
  const { atLeast, isExact } = minReplicasOf(word)
  const at = formatAddress(node)
  if (followers >= atLeast) {
    const reason = `Writes need min-replicas-to-write to be at most ${followers}, and this user cannot read it.`
    return isExact ? [] : [{ cause: 'unknown', reason, isHidden: true }]
  }
  const left = followers === 0 ? 'no replica' : `only ${followers}`
  const setting = isExact ? atLeast : 'set'
  return [
    { cause: 'min-replicas', reason: `${at} has min-replicas-to-write ${setting}, and would have ${left}.`, followers },
  ]
}

/** Sentinel changes a node's role in one transaction, which any denied command in it aborts. */
export const obeysSentinels = (word: NodeWord | undefined): boolean => {
  const denied = word?.examined?.forbidden.sentinel ?? []
  const needed = denied.includes('MULTI') ? ['SLAVEOF'] : ['SLAVEOF', 'CONFIG REWRITE', 'CLIENT KILL', 'EXEC']
  return !needed.some((command) => denied.includes(command))
}

const deniesChannel = ({ examined }: NodeWord): boolean =>
  examined?.forbidden.sentinel.some((command) => command === 'SUBSCRIBE' || command === 'PUBLISH') ?? false

/** Whether a node's replication credentials let it open a new link to this master. */
export const canLinkTo = (master: Address, word: NodeWord | undefined): boolean =>
  !isAmong(word?.examined?.rejectedBy ?? [], master)

/** The replicas that would follow a new master. One that already replicates from it needs no sentinel for that. */
const followersAfter = (candidate: Replica, word: NodeWord, { master, replicas, isLost }: Promotion): Address[] => {
  const others = replicas.filter((replica) => replica !== candidate)
  const chained = connectedReplicas(word.info).map(({ address }) => address)
  return [
    ...others.filter((replica) => obeysSentinels(wordOf(replica)) && canLinkTo(candidate, wordOf(replica))),
    ...chained.filter((address) => !isLost(address) && !isAmong(others, address)),
    ...(!isLost(master) && canLinkTo(candidate, master.word) ? [master] : []),
  ]
}

const isDenied = ({ examined }: NodeWord): boolean => examined?.probe?.write.type.endsWith('denied') ?? false

/** An administrator sees every user of the master. Any other user finds out only about itself. */
const lockouts = (master: NodeWord, word: NodeWord): string[] => {
  const [own, there] = [master.examined?.users, word.examined?.users]
  const locked = [...(own && there ? own : [])].flatMap(([name, user]) => {
    const lockout = lockoutOf(user, there?.get(name))
    return lockout === undefined ? [] : [`would reject the user '${name}', which ${lockout} there`]
  })
  const [write, writeThere] = [master.examined?.probe?.write.type, word.examined?.probe?.write.type]
  const losesAccess = write === 'key-denied' ? writeThere === 'denied' : !isDenied(master) && isDenied(word)
  return locked.length === 0 && losesAccess ? ['does not let this user write'] : locked
}

/** Only the application knows which keys it uses. */
const narrowedUsers = (master: NodeWord, word: NodeWord): string[] =>
  [...(master.examined?.users ?? [])]
    .filter(([name, user]) => mayLoseKeys(user, word.examined?.users?.get(name)))
    .map(([name]) => `lets the user '${name}' write only some of its keys`)

export interface Promotion {
  readonly observation: Observation
  /** Unless it is lost, the old master returns as a replica. */
  readonly master: Master
  readonly leader: Watched
  /** The replicas that remain, with the candidate among them. */
  readonly replicas: readonly Replica[]
  readonly isLost: IsLost
}

/** What would keep a candidate from becoming a master that accepts the present master's writes. */
export const obstaclesFor = (candidate: Replica, promotion: Promotion): Obstacle[] => {
  const { observation, master, leader, isLost } = promotion
  const at = formatAddress(candidate)
  const word = wordOf(candidate)
  if (word === undefined) {
    const problem = candidate.seen?.type === 'unreached' ? `: ${candidate.seen.reason.replace(/\.$/, '')}` : ''
    return [{ cause: 'new-master', reason: `${at} does not accept connections from this client${problem}.` }]
  }
  if (!obeysSentinels(word))
    return [{ cause: 'promotion', reason: `${at} denies the commands with which the sentinels would promote it.` }]
  const problems = [
    ...lockouts(master.word, word),
    ...(word.examined?.marker?.denied.length ? ['denies this user the marker key'] : []),
    ...lackOfMemory(word),
    ...(hasDiskError(word) ? ['cannot write to its disk'] : []),
  ]
  const doubts = [
    ...narrowedUsers(master.word, word),
    ...(deniesChannel(word) ? ['denies the sentinels the channel on which they exchange their state'] : []),
    ...(word.examined?.renamed ?? []).map((name) => `has renamed ${name}, and the sentinels may not know`),
  ]
  const followers = followersAfter(candidate, word, promotion)
  return [
    ...problems.map((problem): Obstacle => ({ cause: 'new-master', reason: `${at} ${problem}.` })),
    ...lackOfReplicas(candidate, word, followers.length + hiddenReplicas(leader)),
    ...(hiddenReplicas(leader) > 0 ? [] : lackOfConfirmations(observation, candidate, followers, isLost)),
    ...doubts.map((doubt): Obstacle => ({ cause: 'unknown', reason: `${at} ${doubt}.` })),
  ]
}
