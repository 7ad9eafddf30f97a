import { type Address, formatAddress } from '../../base/address.js'
import { answering, type Examined, type Observation, watching } from '../cluster/observation.js'
import { masterNode } from '../cluster/standing.js'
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

const writes: Gap = (observation) => {
  const master = masterNode(observation)
  const { write, mayRead } = master?.examined.probe ?? {}
  if (write?.type === 'key-denied')
    return "This user may not write doctor's test key, so it is unknown whether the master accepts writes. Set keyPrefix in the URL."
  return write?.type === 'denied' && !mayRead && 'This user has no access to data, so no write was tried.'
}

const GAPS: Readonly<Record<string, Gap>> = {
  failures: (_, predictions) =>
    predictions.length === 0 && 'The next failure can be predicted only while the master is up and no failover runs.',
  writes,
  settings: onNodes(
    ({ config }) => config.appendonly === undefined,
    'Persistence, min-replicas-to-write, masterauth and limits need CONFIG GET, which is not available',
  ),
  users: onNodes(
    ({ users }) => users === undefined,
    'Comparing the other users needs ACL LIST, which is not available',
  ),
  'sentinel-permissions': onNodes(
    ({ sentinelUser }) => sentinelUser === undefined,
    "The sentinels' user was not found with CLIENT LIST",
  ),
  'hidden-replicas': (observation) =>
    watching(observation).some(({ says }) => hiddenReplicas(says) > 0) &&
    'The sentinels do not list the replicas with replica-announced no, and may promote them.',
  hosts: (_, predictions) =>
    predictions.some(({ isAssumed }) => isAssumed) &&
    'The addresses do not show which servers share a machine. Each is assumed to run at most one node and one sentinel.',
}

export const uncheckedIn = (observation: Observation, predictions: readonly Prediction[]): Unchecked[] =>
  Object.entries(GAPS).flatMap(([check, gap]) => {
    const reason = gap(observation, predictions)
    return reason ? [{ check, reason }] : []
  })
