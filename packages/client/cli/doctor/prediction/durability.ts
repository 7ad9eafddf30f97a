import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { type Count, countReplicas, replicasFor } from '#library/replication/count.js'
import { preferredAmong, priorityAllowsPromotion, type Standing } from '#library/replication/promotable.js'
import { numberIn } from '#library/server/info.js'
import { connectedReplicas, hasMinimumOfReplicas } from '#library/server/replication.js'
import { answering, isDown, type NodeWord, type Observation, recordsOf } from '../../cluster/observation.js'
import { replicasOf } from '../../cluster/standing.js'
import type { IsLost } from './election.js'
import type { Obstacle } from './obstacle.js'

export type Master = Address & { readonly word: NodeWord }

export const isAmong = (servers: readonly Address[], server: Address): boolean =>
  servers.some((one) => sameAddress(one, server))

/** The replicas that the master counts. It can list one under a host name that the sentinels have resolved. */
export const followersOf = (observation: Observation, master: Master): Address[] => {
  const online = connectedReplicas(master.word.info).flatMap(({ address, isOnline }) => (isOnline ? [address] : []))
  const unlisted = online.filter((address) => !isAmong(observation.nodes, address))
  const aliases = replicasOf(observation).filter(
    (node) => node.word.info.master_link_status === 'up' && !isAmong(online, node),
  )
  return online.map((address) => aliases[unlisted.indexOf(address)] ?? address)
}

/** A master's INFO has no priority, so the sentinels assume the default until it has returned as a replica. */
export const priorityAt = (observation: Observation, address: Address, isLost: IsLost): number => {
  const word = answering(observation).find((node) => sameAddress(node, address))?.word
  return (
    numberIn(word?.info ?? {}, 'slave_priority') ??
    numberIn(recordsOf(observation, address)[0] ?? {}, 'slave-priority') ??
    (isLost(address) ? undefined : numberIn(word?.examined?.config ?? {}, 'replica-priority')) ??
    100
  )
}

/** The replicas of this master, as the client would see them. */
const standingsOf = (
  observation: Observation,
  master: Address,
  followers: readonly Address[],
  isLost: IsLost,
): Standing[] =>
  [...observation.nodes, ...followers.filter((one) => !isAmong(observation.nodes, one))]
    .filter((node) => !sameAddress(node, master))
    .map((address) => ({
      address,
      priority: priorityAt(observation, address, isLost),
      isListed: isAmong(observation.nodes, address),
      isDown: isLost(address) || recordsOf(observation, address).some(isDown),
      offset: isAmong(followers, address) ? 0 : undefined,
    }))

/** Whether the application's writes stop on this master if too few replicas confirm them. */
export const isStrictOn = (observation: Observation, master: Address): boolean => {
  const { durable, isPreferred } = observation.once ?? {}
  const info = answering(observation).find((node) => sameAddress(node, master))?.word.info
  return durable !== undefined && (!isPreferred || hasMinimumOfReplicas(info ?? {}))
}

/** The client's own count of confirmations, if it is too low for the application's durable writes. */
export const shortfallOf = (
  observation: Observation,
  master: Address,
  followers: readonly Address[],
  isLost: IsLost = () => false,
): Count | undefined => {
  const durable = observation.once?.durable
  if (durable === undefined) return undefined
  const standings = standingsOf(observation, master, followers, isLost)
  const count = countReplicas(durable.replicas, standings, ({ offset }) => offset !== undefined, false)
  return count.reached < count.required ? count : undefined
}

export const describeShortfall = ({ required, reached, reason }: Count, subject: string): string =>
  `Durable writes need ${required} ${required === 1 ? 'replica' : 'replicas'}, and ${subject} ` +
  `${reached === 0 ? 'none' : `only ${reached}`}${reason ? `: ${reason}` : ''}.`

export const lackOfConfirmations = (
  observation: Observation,
  master: Address,
  followers: readonly Address[],
  isLost: IsLost,
): Obstacle[] => {
  // A master with a minimum refuses writes by itself once it has no replica at all, which is an obstacle of its own.
  const isCovered = observation.once?.isPreferred && followers.length === 0
  const shortfall = isStrictOn(observation, master) && !isCovered && shortfallOf(observation, master, followers, isLost)
  return shortfall ? [{ cause: 'durable', reason: describeShortfall(shortfall, 'the master would have') }] : []
}

/** The replicas that can confirm a durable write while the candidates are disconnected. The list is empty if they are too few. */
export const confirmersBeside = (
  observation: Observation,
  master: Master,
  candidates: readonly string[],
): Address[] => {
  const standings = standingsOf(observation, master, followersOf(observation, master), () => false)
  const others = standings.filter(
    ({ address, offset, priority }) =>
      offset !== undefined && priorityAllowsPromotion(priority) && !candidates.includes(formatAddress(address)),
  )
  const required = replicasFor(observation.once?.durable?.replicas ?? 1, standings)
  return others.length >= required ? others.map(({ address }) => address) : []
}

/** Whether the client's own count can confirm a durable write that none of the candidates has. */
export const confirmsWithout = (observation: Observation, master: Master, candidates: readonly string[]): boolean => {
  const confirmers = confirmersBeside(observation, master, candidates)
  const standings = standingsOf(observation, master, followersOf(observation, master), () => false)
  const hasWrite = ({ address }: Standing): boolean => isAmong(confirmers, address)
  return confirmers.length > 0 && preferredAmong(standings).some(hasWrite)
}
