import { type Address, formatAddress } from '#library/base/address.js'
import { answering, type Examined, type Observation, type SentinelWord, watching } from '../cluster/observation.js'
import { masterNode } from '../cluster/standing.js'
import { MOST_PEERS } from './examine.js'
import { hasFailoverHook } from './hook.js'
import type { Prediction } from './prediction/predict.js'
import { hiddenReplicas } from './prediction/promotion.js'

/** Something that `doctor` could not find out. */
export interface Unchecked {
  /** Its stable name. */
  readonly check: string
  readonly reason: string
}

type Gap = (observation: Observation, predictions: readonly Prediction[]) => string | false

const list = (servers: readonly Address[]): string => servers.map(formatAddress).join(', ')

const onNodes =
  (isMissing: (examined: Examined) => boolean, reason: string): Gap =>
  (observation) => {
    const nodes = answering(observation).filter(({ word }) => !word.examined || isMissing(word.examined))
    return nodes.length > 0 && `${reason} on ${list(nodes)}.`
  }

const onSentinels =
  (isMissing: (word: SentinelWord) => boolean, reason: string): Gap =>
  (observation) => {
    const sentinels = observation.sentinels.filter(({ seen }) => seen.type === 'answered' && isMissing(seen))
    return sentinels.length > 0 && `${reason} on ${list(sentinels)}.`
  }

const writes: Gap = (observation) => {
  const master = masterNode(observation)
  const { write, mayRead } = master?.examined.probe ?? {}
  if (write === undefined) return 'No write could be tried on a master.'
  if (write.type === 'key-denied')
    return "This user may not write doctor's test key, so it is unknown whether the master accepts writes. Set keyPrefix in the URL."
  return write.type === 'denied' && !mayRead && 'This user has no access to data, so no write was tried.'
}

const GAPS: Readonly<Record<string, Gap>> = {
  failures: (_, predictions) =>
    predictions.length === 0 &&
    'Failures and restarts are predicted, and the nodes compared, only while the master is up and no failover runs.',
  servers: ({ nodes, sentinels }) => {
    const silent = [...nodes, ...sentinels].filter(({ seen }) => seen.type === 'unreached')
    return silent.length > 0 && `The settings of ${list(silent)}, which could not be queried.`
  },
  writes,
  marker: (observation, predictions) =>
    observation.once !== undefined &&
    onNodes(({ marker }) => marker === undefined, 'The marker key could not be tried')(observation, predictions),
  state: (observation) => {
    const nodes = answering(observation).filter(({ word }) => word.info.role === undefined)
    return (
      nodes.length > 0 &&
      `Replication, memory, disks and the supervisor need INFO, which is not available on ${list(nodes)}.`
    )
  },
  settings: onNodes(
    ({ config }) => config.appendonly === undefined,
    'Persistence, min-replicas-to-write, masterauth, resync delays and limits need CONFIG GET, which is not available',
  ),
  users: onNodes(
    ({ users }) => users === undefined,
    'Comparing the other users needs ACL LIST, which is not available',
  ),
  'holding-lists': ({ holdingLists }) => holdingLists?.gaps.join(' ') ?? false,
  'sentinel-permissions': onNodes(
    ({ sentinelUser, hidesPermissions = false }) => sentinelUser === undefined || hidesPermissions,
    "CLIENT LIST and ACL DRYRUN did not show what the sentinels' user may do",
  ),
  'renamed-commands': onNodes(({ renamed }) => renamed === undefined, 'COMMAND INFO is not available'),
  'replication-credentials': (observation) =>
    answering(observation).length > MOST_PEERS + 1 && `Each node's masterauth was tried on only ${MOST_PEERS} others.`,
  'sentinel-state': onSentinels(
    ({ refused }) => refused.includes('INFO') || refused.includes('SENTINEL CKQUORUM'),
    'TILT mode, clocks and usable votes need INFO and SENTINEL CKQUORUM, of which one is denied',
  ),
  'election-permissions': onSentinels(
    ({ watches, peerUsers }) => Boolean(watches?.sentinels.length) && !peerUsers?.length,
    'CLIENT LIST and ACL DRYRUN did not show whether the other sentinels may ask for votes',
  ),
  'hidden-replicas': (observation) =>
    watching(observation).some(({ says }) => hiddenReplicas(says) > 0) &&
    'The sentinels do not list the replicas with replica-announced no, and may promote them.',
  hosts: (_, predictions) =>
    predictions.some(({ isAssumed }) => isAssumed)
      ? 'The addresses do not show which servers share a machine.'
      : 'Whether servers with different addresses share a machine, as pods and virtual machines can.',
  durable: ({ once }) =>
    once?.isPreferred === true && 'If the application sets durable, set SWITCHMASTER_DURABLE for doctor too.',
  'hook-listener': onSentinels(
    ({ watches }) => watches !== undefined && hasFailoverHook(watches) === undefined,
    'The predictions assume no failover hook. Finding its listener needs CLIENT LIST, which is not available',
  ),
  'failover-hook': (observation) =>
    watching(observation).some(({ says }) => hasFailoverHook(says)) &&
    "The predictions assume that the hook is up to date and works. Look for ERROR or -script-error in each sentinel's log.",
  // No server shows the remaining ones.
  application: () => "Options in its code, its timeouts and failover options, and its user if that is not doctor's.",
  restarts: () => 'Whether each server restarts with its data and settings, and can write its configuration file.',
  failover: () => "Routes between replicas, paused replicas, a sentinel's rename-command, and whether scripts work.",
  'other-faults': () => 'Network partitions, power failures, and two failures at once.',
}

export const uncheckedIn = (observation: Observation, predictions: readonly Prediction[]): Unchecked[] =>
  Object.entries(GAPS).flatMap(([check, gap]) => {
    const reason = gap(observation, predictions)
    return reason ? [{ check, reason }] : []
  })
