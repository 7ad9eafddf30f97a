import { type Address, sameAddress } from '#library/base/address.js'
import { priorityAllowsPromotion } from '#library/replication/promotable.js'
import { type Fields, numberIn } from '#library/server/info.js'
import {
  addressOf,
  answering,
  type Examined,
  infoOf,
  type NodeWord,
  type Observation,
  type Watched,
  watching,
} from './observation.js'

/** What the sentinels say about the master, taken together. */
export interface Standing {
  /** The master of the newest configuration; `undefined` where no sentinel knows one. */
  readonly master: Address | undefined
  readonly epoch: number
  /** Sentinels that answer, and sentinels there are by their own lists. */
  readonly reachable: number
  readonly known: number
  /** How many can vote together: of those that answer here, as many as one of them reaches. */
  readonly voting: number
  /** How many of them it takes, at the least, to hold the master for down. */
  readonly quorum: number
}

/** `OK 3 usable Sentinels. ...`, or `NOQUORUM 1 usable Sentinels. ...`; it counts itself. */
const reachedBy = ({ quorum }: Watched): number[] => {
  const [, count] = /^(?:OK|NOQUORUM) (\d+) usable/.exec(quorum) ?? []
  return count === undefined ? [] : [Number(count)]
}

/** The newest configuration counts; of two that are equally new the one that more sentinels have. */
export const standingOf = (observation: Observation): Standing => {
  const words = watching(observation)
  const claims = words.map(({ says }) => ({ master: says.master, epoch: numberIn(says.record, 'config-epoch') ?? 0 }))
  const votes = (master: Address): number => claims.filter((claim) => sameAddress(claim.master, master)).length
  const [best] = claims.sort((a, b) => b.epoch - a.epoch || votes(b.master) - votes(a.master))
  const reached = words.flatMap(({ says }) => reachedBy(says))
  return {
    master: best?.master,
    epoch: best?.epoch ?? -1,
    reachable: words.length,
    known: Math.max(words.length, ...words.map(({ says }) => says.sentinels.length + 1)),
    voting: reached.length > 0 ? Math.min(words.length, Math.max(...reached)) : words.length,
    quorum: Math.min(...words.map(({ says }) => numberIn(says.record, 'quorum') ?? 0)),
  }
}

/** The sentinels that lead a failover at this moment, or are asking for the votes to lead one. */
export const failingOver = (observation: Observation): ReturnType<typeof watching> =>
  watching(observation).filter(({ says }) => says.record.flags?.includes('failover_in_progress'))

export const majorityOf = (known: number): number => Math.floor(known / 2) + 1

export const hasMajority = ({ voting, known }: Standing): boolean => voting >= majorityOf(known)

/** It takes both: a quorum to hold the master for down, and a majority to let one of them replace it. */
export const canFailOver = (standing: Standing): boolean => hasMajority(standing) && standing.voting >= standing.quorum

/** The clause that follows the number of reachable sentinels if they do not all reach each other. */
export const apart = ({ reachable, voting }: Standing): string =>
  voting < reachable ? `, and none reaches more than ${voting - 1} of the others` : ''

/** The replicas, as they call themselves. */
export const replicasOf = (observation: Observation): ReturnType<typeof answering> =>
  answering(observation).filter(({ word }) => word.role === 'slave')

/** The nodes with the master role besides the sentinels' master, which can itself be listed under a second address. */
export const otherMasters = (observation: Observation): ReturnType<typeof answering> => {
  const { master } = standingOf(observation)
  const runId = infoOf(observation, master).run_id
  return answering(observation).filter(({ word }) => word.role === 'master' && word.info.run_id !== runId)
}

export type Following = 'the master' | 'a replica' | 'a stranger'

/** What the replica with this INFO replicates from. An address has several spellings, so the replication ID counts too. */
export const followedBy = (observation: Observation, info: Fields): Following => {
  const { master } = standingOf(observation)
  const followed: Address = { host: info.master_host ?? '', port: numberIn(info, 'master_port') ?? 0 }
  if (sameAddress(followed, master)) return 'the master'
  if (observation.nodes.some((node) => sameAddress(node, followed))) return 'a replica'
  const history = infoOf(observation, master).master_replid
  // A silent master's ID is unknown, which is no reason to discard a replica's data.
  return history === undefined || history === info.master_replid ? 'the master' : 'a stranger'
}

/** The master, and the nodes that can take its place. */
export const possibleMasters = (observation: Observation): ReturnType<typeof answering> =>
  answering(observation).filter(({ word }) => priorityAllowsPromotion(numberIn(word.info, 'slave_priority')))

/** What the sentinels take a server for. */
export type Kind = 'master' | 'replica' | 'sentinel'

export const kindOf = (observation: Observation, address: Address): Kind => {
  if (sameAddress(standingOf(observation).master, address)) return 'master'
  const named = watching(observation).flatMap(({ says }) => says.sentinels.map(addressOf))
  return [...observation.sentinels, ...named].some((one) => sameAddress(one, address)) ? 'sentinel' : 'replica'
}

/** The master that the sentinels name, where it answers as one and has been examined. */
export const masterNode = (
  observation: Observation,
): (Address & { readonly word: NodeWord; readonly examined: Examined }) | undefined => {
  const { master } = standingOf(observation)
  const node = answering(observation).find((one) => sameAddress(one, master) && one.word.role === 'master')
  return node?.word.examined && { ...node, examined: node.word.examined }
}
