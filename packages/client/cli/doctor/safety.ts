import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { hasInherited } from '#library/replication/lineage.js'
import { type Fields, keysIn, numberIn } from '#library/server/info.js'
import { replicationIn } from '#library/server/replication.js'
import { answering, infoOf, isHeldDown, type Observation, recordsOf } from '../cluster/observation.js'
import { failingOver, followedBy, hasMajority, replicasOf, standingOf } from '../cluster/standing.js'
import { hasSpoken } from '../cluster/visit.js'
import { isAnnouncedAsLoopback } from './announced-addresses.js'

// Decides whether a fix may be printed in the state that `doctor` sees. It goes by the commands, so it covers every check.

/** The steps that change no server, or only what the user of `doctor` may do. Any other step is a change. */
const HARMLESS = [
  /^redis-cli -h \S+ -p \S+ (INFO|PING|TIME|--bigkeys|(CLIENT|ACL) LIST|CONFIG GET|ACL SETUSER \{user\})/,
  /^redis-cli -h \S+ -p \S+ SENTINEL (SENTINELS|REPLICAS|CKQUORUM) /,
  /^redis-cli -h \S+ -p \S+ -n \S+ LRANGE /,
  /^(\w+=\S+ )*switchmaster (doctor|status|env)\b/,
  /^(getent|openssl) /,
]

export const isHarmless = (template: string): boolean =>
  template.split(' && ').every((step) => HARMLESS.some((pattern) => pattern.test(step)))

/** A sentinel that has only just been given the master has nothing to forget. */
const forgetsNodes = (template: string): boolean =>
  template.includes('SENTINEL REMOVE') ||
  (template.includes('SENTINEL RESET') && !template.includes('SENTINEL MONITOR'))

export const RESTORE_MASTER: string =
  'Start the servers that are down, with their data. If you cannot, run switchmaster recover, which shows what ' +
  'each node has (docs/runbook.md#two-machines-are-lost).'

const isEmpty = (info: Fields): boolean => info.role !== undefined && info.loading !== '1' && keysIn(info) === 0

/** Whether a node may have data that the master lacks, and would lose it in a resync. */
const mayBeAhead = (observation: Observation, info: Fields, master: Fields): boolean => {
  const [own, masters] = [replicationIn(info), replicationIn(master)]
  // A failed resync resets a replica's own offset, and leaves this one.
  const end = { history: own.history, offset: numberIn(info, 'master_repl_offset') }
  if (isEmpty(info) || own.history === masters.history || hasInherited(masters, end)) return false
  // A replica that has restarted no longer knows its history, so only the amount of data can be compared.
  const isRejoining = own.hasNeverSynced && followedBy(observation, info) === 'the master'
  return !isRejoining || keysIn(info) > keysIn(master)
}

const hasAllOf = (info: Fields, other: Fields): boolean =>
  isEmpty(other) ||
  (info.master_replid === other.master_replid &&
    (numberIn(info, 'master_repl_offset') ?? -1) >= (numberIn(other, 'master_repl_offset') ?? 0))

/** Whether the sentinels could promote any replica without discarding what another node has. */
const isAnyReplicaComplete = (observation: Observation, master: Address): boolean => {
  const replicas = observation.nodes.filter((node) => !sameAddress(node, master))
  return (
    hasMajority(standingOf(observation)) &&
    replicas.length > 0 &&
    replicas.every(
      ({ seen }) =>
        seen.type === 'answered' &&
        seen.role === 'slave' &&
        !replicationIn(seen.info).hasNeverSynced &&
        answering(observation).every(({ word }) => hasAllOf(seen.info, word.info)),
    )
  )
}

/** A master that only this machine cannot query is still there. */
const isGone = (observation: Observation, master: Address): boolean => {
  const seen = observation.nodes.find((node) => sameAddress(node, master))?.seen
  if (seen?.type === 'answered') return seen.role === 'slave'
  if (seen && hasSpoken(seen)) return false
  // A loopback address leads to the master only from its own machine.
  const isReached =
    recordsOf(observation, master).some(({ flags }) => flags === 'master') ||
    replicasOf(observation).some(({ word }) => replicationIn(word.info).linked)
  return isHeldDown(observation, master) && !(isReached && isAnnouncedAsLoopback(observation, master))
}

/** A sentinel learns of the other servers only from the master, and its list decides who may start as master. */
const objectionToForgetting = (observation: Observation, master: Address): string | undefined => {
  if (isHeldDown(observation, master)) return 'A sentinel cannot reach the master. Reconnect it.'
  if (!hasMajority(standingOf(observation))) return 'Most sentinels are missing. Start or replace them.'
  const unlinked = replicasOf(observation).find(({ word: { info } }) => !replicationIn(info).linked && !isEmpty(info))
  return unlinked && `The sentinels would forget ${formatAddress(unlinked)}. Let it reconnect to the master.`
}

/** Why this fix for this server could lose data now, and what to do first; `undefined` if it is safe. */
export const reasonToWithhold = (template: string, server: Address, observation: Observation): string | undefined => {
  const { master } = standingOf(observation)
  if (master === undefined || isHarmless(template)) return undefined
  const [forgets, repoints] = [forgetsNodes(template), template.includes('REPLICAOF')]
  const isRenaming = forgets && sameAddress(server, master)
  // Sentinels that have never reached the master know no replica that they could forget.
  if (isRenaming && observation.nodes.length === 1) return undefined

  if (isGone(observation, master)) {
    // Almost any change can be the one that lets a failover go ahead.
    const isSafe = !forgets && !repoints && isAnyReplicaComplete(observation, master)
    return isSafe ? undefined : `There is no master. ${RESTORE_MASTER}`
  }
  if (failingOver(observation).length > 0) return 'A failover is under way. Wait for its end.'

  const masterInfo = infoOf(observation, master)
  if (masterInfo.role === undefined) {
    const needsMaster = (forgets && !isRenaming) || repoints || template.includes('replica-priority')
    return needsMaster ? "The master's data is unknown. Run doctor where it can call INFO on the master." : undefined
  }
  // Almost any change can be the one that lets such a node resync.
  const ahead = answering(observation).find(
    (node) =>
      (node.word.info.role !== undefined || (repoints && sameAddress(node, server))) &&
      mayBeAhead(observation, node.word.info, masterInfo),
  )
  if (ahead)
    return (
      `${formatAddress(ahead)} may have data that the master lacks. Decide which copy to keep ` +
      '(docs/runbook.md#a-node-has-data-that-the-master-lacks).'
    )
  if (template.includes('replica-priority') && !replicationIn(infoOf(observation, server)).linked)
    return `${formatAddress(server)} could be promoted without the master's data. Let it sync.`
  return forgets && !isRenaming ? objectionToForgetting(observation, master) : undefined
}
