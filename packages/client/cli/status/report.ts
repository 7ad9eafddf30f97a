import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { isPromotableWithData } from '#library/replication/promotable.js'
import { type Fields, numberIn } from '#library/server/info.js'
import {
  addressOf,
  infoOf,
  type NodeSeen,
  type Observation,
  type Probe,
  type SentinelSeen,
  watching,
} from '../cluster/observation.js'
import { progressOf } from '../cluster/progress.js'
import { refusalBy } from '../cluster/refusal.js'
import {
  apart,
  canFailOver,
  failingOver,
  followedBy,
  hasMajority,
  majorityOf,
  otherMasters,
  replicasOf,
  standingOf,
} from '../cluster/standing.js'
import { type Copy, type CopyState, missingNodes } from '../cluster/waiting.js'
import type { NodeReport } from './node-report.js'
import { pendingIn } from './pending.js'

export interface SentinelReport extends Address {
  readonly state: 'up' | 'down'
  readonly runId: string | null
  readonly version: string | null
  /** The master that this one names, and the epoch of its configuration. */
  readonly master: Address | null
  readonly epoch: number | null
  /** Its answer to CKQUORUM. */
  readonly quorum: string | null
  readonly problem: string | null
}

/** Everything `status` shows; what `--json` prints. */
export interface Report {
  readonly name: string
  readonly epoch: number
  readonly master: NodeReport
  readonly replicas: readonly NodeReport[]
  readonly sentinels: readonly SentinelReport[]
  /** Whether there are sentinels enough for a failover: a majority, and as many as the quorum asks for. */
  readonly quorum: { readonly status: 'held' | 'lost'; readonly reachable: number; readonly known: number }
  /** What keeps the cluster from working, or from surviving the next failure; empty where nothing does. */
  readonly missing: readonly string[]
  /** What a rolling restart has to wait for besides. */
  readonly pending: readonly string[]
  /** Without a master: the nodes that the server scripts may not start yet, and the missing nodes that they wait for. */
  readonly waiting: ReadonlyArray<Address & { readonly data: CopyState }>
  readonly waitsFor: readonly Address[]
}

const offsetOf = (role: string, info: Fields): number | null =>
  numberIn(info, role === 'master' ? 'master_repl_offset' : 'slave_repl_offset') ?? null

/** What the sentinels say of one node: the record of the first that lists it. */
const recordOf = (observation: Observation, address: Address): Fields => {
  const records = watching(observation).flatMap(({ says }) => [...says.replicas, says.record])
  return records.find((record) => sameAddress(addressOf(record), address)) ?? {}
}

const downMs = (info: Fields, record: Fields): number | null => {
  const linkDown = numberIn(info, 'master_link_down_since_seconds')
  if (linkDown !== undefined && linkDown >= 0) return linkDown * 1000
  return numberIn(record, 's-down-time') ?? null
}

const stateOf = (isMaster: boolean, role: string, info: Fields): NodeReport['state'] => {
  if (role !== (isMaster ? 'master' : 'slave')) return 'other-role'
  return !isMaster && info.master_link_status !== 'up' ? 'unlinked' : 'up'
}

const wordsFor = (state: NodeReport['state'], role: string, info: Fields): string | null => {
  if (state === 'other-role') return `it reports the ${role === 'slave' ? 'replica' : role} role`
  return state === 'unlinked' ? `no replication link to ${info.master_host}:${info.master_port}` : null
}

const nodeReport = (observation: Observation, node: NodeSeen, isMaster: boolean, offset: number | null): NodeReport => {
  const { host, port, seen } = node
  const record = recordOf(observation, node)
  const priority = isMaster ? null : (numberIn(record, 'slave-priority') ?? null)
  const base = { host, port, priority }
  if (seen.type === 'unreached') {
    const runId = record.runid || null
    const nothing = { role: null, runId, version: null, offset: null, lag: null, downMs: downMs({}, record) }
    return { ...base, state: 'unreachable', ...nothing, problem: seen.reason, progress: null }
  }
  const { role, info } = seen
  const state = stateOf(isMaster, role, info)
  const own = offsetOf(role, info)
  return {
    ...base,
    state,
    role,
    runId: info.run_id ?? null,
    version: info.valkey_version ?? info.redis_version ?? null,
    offset: own,
    // A replica may have been asked a moment later than the master.
    lag: isMaster || role !== 'slave' || own === null || offset === null ? null : Math.max(0, offset - own),
    downMs: downMs(info, record),
    problem: wordsFor(state, role, info),
    progress: progressOf(node, info, infoOf(observation, standingOf(observation).master)),
  }
}

const sentinelReport = ({ host, port, seen }: SentinelSeen): SentinelReport => {
  if (seen.type === 'unreached') {
    const nothing = { runId: null, version: null, master: null, epoch: null, quorum: null }
    return { host, port, state: 'down', ...nothing, problem: seen.reason }
  }
  const { id, info, watches } = seen
  return {
    host,
    port,
    state: 'up',
    runId: id ?? null,
    version: info.valkey_version ?? info.redis_version ?? null,
    master: watches?.master ?? null,
    epoch: (watches && numberIn(watches.record, 'config-epoch')) ?? null,
    quorum: watches?.quorum ?? null,
    problem: watches ? null : 'it does not monitor this master name',
  }
}

/** A refusal is the only problem that a master can have while it is up. */
export const refusesWrites = ({ state, problem }: NodeReport): boolean => state === 'up' && problem !== null

const masterReport = (observation: Observation, node: NodeSeen, write: Probe['write'] | undefined): NodeReport => {
  const found = nodeReport(observation, node, true, null)
  if (found.state !== 'up' || node.seen.type === 'unreached') return found
  const refusal = refusalBy(node.seen, recordOf(observation, node), write)
  return refusal === undefined ? found : { ...found, problem: `refuses writes: ${refusal}` }
}

/** A master that accepts a write can still be about to lose it, or be unknown to most clients. */
const missingAgreement = (observation: Observation, master: Address): string[] => {
  const standing = standingOf(observation)
  const others = otherMasters(observation).map(formatAddress)
  const agreeing = watching(observation).filter(({ says }) => sameAddress(says.master, master))
  // In a failover, the leader names the new master before the others do, and keeps the old master's record.
  const isDisputed =
    hasMajority(standing) && agreeing.length < majorityOf(standing.known) && failingOver(observation).length === 0
  const isMarkedDown = agreeing.some(
    ({ says: { record } }) => sameAddress(addressOf(record), master) && record.flags?.includes('o_down'),
  )
  return [
    ...(others.length > 0 ? [`a single master (also in that role: ${others.join(', ')})`] : []),
    ...(isDisputed ? [`agreement on the master (named by ${agreeing.length} of ${standing.known} sentinels)`] : []),
    ...(isMarkedDown ? ['a master that the sentinels see as up'] : []),
  ]
}

const missingFrom = (observation: Observation, master: NodeReport): string[] => {
  const standing = standingOf(observation)
  const answer = `${standing.reachable} of ${standing.known} reachable${apart(standing)}`
  const replicas = replicasOf(observation).filter(({ word }) => followedBy(observation, word.info) !== 'a stranger')
  const hasCandidate = watching(observation).some(({ says }) =>
    replicas.some(({ word }) => isPromotableWithData(word.info, says.record)),
  )
  return [
    ...(hasMajority(standing) ? [] : [`a majority of the sentinels (${answer})`]),
    ...(hasMajority(standing) && !canFailOver(standing)
      ? [`sentinels for the quorum of ${standing.quorum} (${answer})`]
      : []),
    ...(master.state === 'up' ? missingAgreement(observation, master) : ['the master']),
    ...(refusesWrites(master) ? ['a master that accepts writes'] : []),
    ...(hasCandidate ? [] : ['a replica that can be promoted']),
  ]
}

const byAddress = (a: Address, b: Address): number => formatAddress(a).localeCompare(formatAddress(b), 'en')

/** `master` is the one that {@link standingOf} names, and `write` is its reply to a test write. */
export const report = (
  observation: Observation,
  master: Address,
  write?: Probe['write'],
  waiting: readonly Copy[] = [],
): Report => {
  const standing = standingOf(observation)
  const { epoch, reachable, known } = standing
  const nodes = [...observation.nodes].sort(byAddress)
  const absent: NodeSeen = { ...master, seen: { type: 'unreached', layer: 'route', reason: 'it was not queried' } }
  const its = masterReport(observation, nodes.find((node) => sameAddress(node, master)) ?? absent, write)
  const replicas = nodes
    .filter((node) => !sameAddress(node, master))
    .map((node) => nodeReport(observation, node, false, its.role === 'master' ? its.offset : null))
  const quorum = { status: canFailOver(standing) ? 'held' : 'lost', reachable, known } as const
  return {
    name: observation.name,
    epoch,
    master: its,
    replicas,
    sentinels: observation.sentinels.map(sentinelReport),
    quorum,
    missing: missingFrom(observation, its),
    pending: pendingIn(observation, its, replicas),
    waiting: waiting.map(({ host, port, state }) => ({ host, port, data: state })),
    waitsFor: waiting.length > 0 ? missingNodes(observation, waiting) : [],
  }
}
