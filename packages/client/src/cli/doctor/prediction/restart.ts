import { type Address, formatAddress, sameAddress } from '../../../base/address.js'
import { answering, isSupervised, type NodeWord, type Observation } from '../../cluster/observation.js'
import { failingOver, masterNode, standingOf } from '../../cluster/standing.js'
import { isAmong, type Master } from './durability.js'
import { failuresOf } from './failures.js'
import { lossOnDisk } from './loss.js'
import { type Prediction, type Result, withMaster, withoutMaster } from './predict.js'
import { canLinkTo } from './promotion.js'

/** A replica reconnects once a second. The time to load or copy the data comes on top. */
const RELINK_MS = 1000
/** A supervisor waits this long for a failover before it starts its node as master again. */
const YIELD_MS = 12_000

export const cannotStoreRole = ({ info, examined }: NodeWord): boolean =>
  info.config_file === '' || examined?.cannotRewrite === true

const unknown = (result: Result, reason: string): Result => ({
  ...result,
  outcome: 'unknown',
  obstacles: [{ cause: 'unknown', reason }],
  downtimeMs: undefined,
})

/** The same master goes on once these nodes have reconnected, which only those with valid credentials can do. */
const afterRelinking = (
  observation: Observation,
  master: Master,
  nodes: readonly Address[],
  downtimeMs: number,
): Result => {
  const rejected = answering(observation).filter((node) => isAmong(nodes, node) && !canLinkTo(master, node.word))
  const result = withMaster(observation, master, (server) => isAmong(rejected, server))
  return result.outcome === 'unaffected' ? { ...result, outcome: 'resumes', downtimeMs } : result
}

const ofReplica = (observation: Observation, master: Master, replica: Address): Result => {
  const meanwhile = withMaster(observation, master, (server) => sameAddress(server, replica))
  if (meanwhile.outcome !== 'down') return meanwhile
  const result = afterRelinking(observation, master, [replica], RELINK_MS)
  const word = answering(observation).find((node) => sameAddress(node, replica))?.word
  if (word === undefined) return unknown(result, `${formatAddress(replica)} cannot be inspected.`)
  return result.outcome === 'resumes' ? unlessRoleIsLost(observation, word, result) : result
}

/** Before the first failover, every node still has the role with which it starts. */
const unlessRoleIsLost = (observation: Observation, word: NodeWord, result: Result): Result =>
  cannotStoreRole(word) && !isSupervised(word) && standingOf(observation).epoch > 0
    ? unknown(result, 'The node cannot store its role, and may return in an earlier one, which stops writes.')
    : result

const ofMaster = (observation: Observation, master: Master): Result => {
  const returnsAfter = (ms: number): Result => ({
    ...afterRelinking(observation, master, observation.nodes, ms + RELINK_MS),
    lossKind: lossOnDisk(master.word),
  })
  if (!isSupervised(master.word)) return unlessRoleIsLost(observation, master.word, returnsAfter(0))
  const failover = withoutMaster(observation, master, () => false)
  const causes = failover.obstacles.map(({ cause }) => cause)
  const returned = returnsAfter(YIELD_MS)
  if (causes.includes('election') || causes.includes('no-candidate'))
    return returned.lossKind === 'all'
      ? unknown(returned, 'No failover is possible, and the supervisor does not start a master without data files.')
      : returned
  if (causes.includes('promotion') || causes.includes('leader'))
    return unknown({ ...failover, lossKind: 'disk' }, 'The failover may fail. The master then returns within a minute.')
  return failover.outcome === 'unknown' ? { ...failover, lossKind: 'disk' } : failover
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
