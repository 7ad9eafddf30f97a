import type { NodeSample } from '../../../clusters/sample.js'
import type { ClusterSettings } from '../../../recording/format.js'
import { isAcknowledged, type Recording } from '../../../recording/read.js'
import { switchoversIn } from '../choices.js'
import { nodeAt } from '../notifications.js'
import { type Failover, failoversIn, samplesOf } from './failovers.js'
import { type Isolation, isolationsIn } from './lease.js'
import {
  ABANDONED_MS,
  ANNOUNCEMENT_MS,
  CONFIRM_MS,
  HELLO_MS,
  INFO_PERIOD_MS,
  LEASE_TIMEOUT_MS,
  type LossWindow,
  RECONNECT_MS,
  RECORDED_MS,
  REPLICATION_LAG_MS,
  TICK_MS,
} from './limits.js'
import { isDuring, type Outage, outagesIn, separates } from './outages.js'

/** The client ignores a sentinel that has misled it for a minute. */
const IGNORED_MS = 60_000

interface Facts {
  readonly recording: Recording
  readonly cluster: ClusterSettings
  readonly outages: readonly Outage[]
  readonly failovers: readonly Failover[]
}

const crashes = ({ recording: { run, evidence }, cluster }: Facts): readonly LossWindow[] =>
  evidence.flatMap((line): readonly LossWindow[] => {
    if (
      line.kind !== 'fault' ||
      !['kill', 'stop'].includes(line.action) ||
      !run.nodes.some(({ name }) => name === line.node)
    )
      return []
    const { node, at } = line
    // The restart of a replica that begins an activity permits no loss.
    if (evidence.some((one) => one.kind === 'played' && one.type === 'begin' && one.at <= at && at <= one.until))
      return []
    const exit = evidence.filter((one) => one.kind === 'exit').find((one) => one.node === node && one.at >= at)
    // A clean stop becomes a crash if the supervisor is killed, because a service manager then kills the server too.
    if (line.action === 'stop' && !exit?.signal) return []
    const until = exit?.at ?? at
    return cluster.persists
      ? [{ cause: 'master crash', node, from: at - REPLICATION_LAG_MS, until }]
      : [{ cause: 'master restart without persistence', node, from: -Infinity, until }]
  })

const isolations = ({ recording: { run }, outages }: Facts): readonly LossWindow[] =>
  outages
    .filter(({ type, on }) => ['freeze', 'script', 'cut'].includes(type) && !on.includes('client'))
    .flatMap(({ on, at, until }) =>
      run.nodes
        .filter(({ name }) => on.includes(name))
        .map(({ name }) => ({ cause: 'master freeze or partition', node: name, from: at - REPLICATION_LAG_MS, until })),
    )

/** Whether the data of one sample includes that of another. */
const includes = (one: NodeSample, { replid, offset }: NodeSample): boolean =>
  (one.replid === replid && one.offset >= offset) || (one.replid2 === replid && one.secondOffset > offset)

/** The candidate lacked data that the master had before the selection, or it failed before its promotion. */
const staleReplica = ({ recording, outages, failovers }: Facts, failover: Failover): readonly LossWindow[] => {
  const { master, candidate, selectedAt, promoted } = failover
  const isSwitchover = switchoversIn(recording).some(
    ({ to, from, until }) => to && nodeAt(recording, to) === candidate && from <= selectedAt && selectedAt <= until,
  )
  if (promoted === undefined || isSwitchover) return []
  const held = samplesOf(recording, candidate).filter(({ runId, at }) => runId === promoted.runId && at <= promoted.at)
  const writtenOn = (node: string): readonly NodeSample[] =>
    samplesOf(recording, node).filter(({ at }) => at <= selectedAt)
  const syncedWith = (node: string): NodeSample | undefined =>
    writtenOn(node).findLast((sample) => held.some((one) => includes(one, sample)))
  const synced = syncedWith(master)
  const hasFailed = outages.some((one) => separates(one, master, candidate) && isDuring(one, selectedAt, promoted.at))
  if (synced === writtenOn(master).at(-1) && !hasFailed) return []
  // A candidate that has missed whole failovers lacks the writes of their masters too.
  const missed = failovers.filter((one) => (synced?.at ?? -Infinity) < one.selectedAt && one.selectedAt < selectedAt)
  return [...new Set([master, ...missed.map((one) => one.master)])].map((node) => ({
    cause: 'stale replica promoted',
    node,
    from: syncedWith(node)?.askedAt ?? -Infinity,
    until: selectedAt + TICK_MS,
  }))
}

/** A slow script freezes each master that it is sent to, the next one included. */
const stalled = ({ recording: { calls } }: Facts, { master, selectedAt }: Failover): readonly LossWindow[] =>
  calls
    .filter(
      ({ key, issuedAt, settled }) =>
        key === 'slow' && issuedAt < selectedAt && 'at' in settled && settled.at > selectedAt,
    )
    .map(({ issuedAt }) => ({
      cause: 'master freeze or partition',
      node: master,
      from: issuedAt - REPLICATION_LAG_MS,
      until: selectedAt,
    }))

/** The leader's advance notice could not reach the client in time, or the client's writes could not reach the master. */
const unheardLeader = ({ outages }: Facts, failover: Failover): readonly LossWindow[] => {
  const { leader, master, selectedAt, promoted } = failover
  if (promoted === undefined) return []
  const isUnheard = outages.some((outage) => {
    const afterMs = outage.type === 'lie' ? IGNORED_MS : outage.type === 'delay' ? 0 : RECONNECT_MS
    if (separates(outage, 'client', leader)) return isDuring(outage, selectedAt - afterMs, promoted.at)
    const isSlow = outage.on.includes('client') && outage.on.includes(master)
    return isSlow && isDuring(outage, selectedAt - REPLICATION_LAG_MS, promoted.at)
  })
  const window = { node: master, from: selectedAt, until: promoted.at + ANNOUNCEMENT_MS }
  return isUnheard ? [{ cause: 'leader not heard', ...window }] : []
}

/** A client without a lease, or one that has waived it, writes on after a partition until it has a sentinel's answer again. */
const reconnecting = (
  { recording: { run, reports }, outages }: Facts,
  { leader, master, selectedAt }: Failover,
): readonly LossWindow[] => {
  const cutsOf = (name: string): readonly Outage[] =>
    outages.filter(
      (one) =>
        one.type === 'cut' &&
        one.on.includes(name) &&
        separates(one, name, leader) &&
        isDuring(one, selectedAt, selectedAt),
    )
  if (cutsOf(master).length === 0) return []
  return cutsOf('client')
    .filter(({ at, until }) => !run.hasLease || until + RECONNECT_MS - at > LEASE_TIMEOUT_MS)
    .map(({ until: from }) => {
      const restored = reports.find(
        (one) => one.kind === 'topology' && one.event === 'quorum-restored' && one.at >= from,
      )
      const until = Math.min(from + RECONNECT_MS, (restored?.at ?? Infinity) + TICK_MS)
      return { cause: 'client reconnecting to the sentinels', node: master, from, until }
    })
}

/** The first `ms` of the client's writes to a node. No timer fires while the client's process is stalled. */
const firstWrites = (
  { calls, reports, run }: Recording,
  node: string,
  since: number,
  ms: number,
): readonly LossWindow[] => {
  const address = run.nodes.find(({ name }) => name === node)?.address
  const from = calls
    .filter(isAcknowledged)
    .filter(({ settled }) => settled.server === address && settled.at >= since)
    .reduce((first, { settled }) => Math.min(first, settled.at), Infinity)
  const until = reports.reduce(
    (end, report) => (report.kind === 'stall' && report.from <= end ? Math.max(end, report.at) : end),
    from + ms,
  )
  return from === Infinity ? [] : [{ cause: 'promotion interrupted', node, from, until: until + TICK_MS }]
}

/** The leader or the candidate failed before a majority of the sentinels knew of the promotion. */
const interrupted = ({ recording, cluster, outages }: Facts, failover: Failover): readonly LossWindow[] => {
  const { leader, candidate, selectedAt, adoptedAt, isRecorded } = failover
  const until = Math.min(adoptedAt, selectedAt + RECORDED_MS)
  const hasFailed = outages.some(
    (one) => one.type !== 'lie' && separates(one, leader, candidate) && isDuring(one, selectedAt, until),
  )
  if (!hasFailed || (!isRecorded && recording.run.client.failover.promote === 'confirmed')) return []
  // Such a node accepts writes only if the hook has given it a replica, so the hook would be the cause of their loss.
  if (!isRecorded && cluster.minReplicasToWrite) return []
  return firstWrites(recording, candidate, selectedAt, isRecorded ? RECORDED_MS : CONFIRM_MS)
}

/** A faulty sentinel announced a promotion that no other sentinel confirms, of a node that was promoted by hand. */
const falselyAnnounced = ({ recording, outages }: Facts): readonly LossWindow[] =>
  outages
    .filter(({ type }) => type === 'lie')
    .flatMap((lie) =>
      outages
        .filter(({ type, at }) => type === 'raise' && at <= lie.until + CONFIRM_MS)
        .flatMap(({ on: [node = ''], at }) => firstWrites(recording, node, Math.max(at, lie.at), RECORDED_MS)),
    )

const abandoned = ({ outages }: Facts, { leader, master, selectedAt, adoptedAt }: Failover): readonly LossWindow[] =>
  outages
    .filter((one) => one.type !== 'tilt' && separates(one, 'client', leader) && isDuring(one, selectedAt, adoptedAt))
    .filter(({ at, until }) => until - at > ABANDONED_MS)
    .map(({ at, until }) => ({
      cause: 'leader unreachable',
      node: master,
      from: at + ABANDONED_MS,
      until: until + HELLO_MS,
    }))

/** Another leader was still at work, or this leader replaces a master that an earlier failover had replaced already. */
const overlapping = ({ recording, cluster, failovers }: Facts, second: Failover): readonly LossWindow[] => {
  // This class starts one failover at a time, so a second one is the scripts' doing.
  if (recording.run.class === 'scripts') return []
  const earlier = failovers.slice(0, failovers.indexOf(second))
  const until = second.selectedAt + cluster.failoverTimeoutMs + INFO_PERIOD_MS
  const previous = earlier.findLast(({ isRecorded, announcedAt }) => isRecorded || announcedAt < second.selectedAt)
  return earlier
    .filter((first) => first.endedAt > second.selectedAt || (first === previous && first.candidate !== second.master))
    .flatMap(({ candidate, selectedAt: from }) =>
      [candidate, second.candidate].map((node) => ({ cause: 'overlapping failovers', node, from, until })),
    )
}

/** Removes the time in which the lease has to hold the client's writes from a window. */
const underLease = (
  window: LossWindow,
  { node, leaseEndsAt, lastReplyAt, until }: Isolation,
): readonly LossWindow[] => {
  if (window.node !== node || window.until <= leaseEndsAt || window.from >= until) return [window]
  const cause = window.cause === 'master freeze or partition' ? 'client isolated with the master' : window.cause
  const parts: readonly LossWindow[] = [
    { ...window, cause, until: leaseEndsAt, lastReplyAt },
    { ...window, from: until },
  ]
  return parts.filter((part) => part.from < part.until)
}

/** The loss windows that the faults of a schedule open. Only the servers' logs and the injected faults open one. */
export const lossWindows = (recording: Recording, cluster: ClusterSettings): readonly LossWindow[] => {
  const facts = { recording, cluster, outages: outagesIn(recording), failovers: failoversIn(recording) }
  const ofFailovers = [staleReplica, stalled, unheardLeader, reconnecting, interrupted, abandoned, overlapping]
  const windows = [
    ...[crashes, isolations, falselyAnnounced].flatMap((windowsOf) => windowsOf(facts)),
    ...facts.failovers.flatMap((failover) => ofFailovers.flatMap((windowsOf) => windowsOf(facts, failover))),
  ]
  return isolationsIn(recording).reduce((all, one) => all.flatMap((window) => underLease(window, one)), windows)
}
