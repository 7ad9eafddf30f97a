import { majorityOf } from '../../../clusters/master.js'
import type { FaultRecord } from '../../../faults/context.js'
import { type Acknowledged, isAcknowledged, type Recording } from '../../../recording/read.js'
import { awakeMs, faultsIn, nodeAt } from '../notifications.js'
import { failoversIn } from './failovers.js'
import { LEASE_MS, LEASE_TIMEOUT_MS } from './limits.js'

/** A time in which the client wrote to a master while it was cut off from a sentinel majority, and that master from a replica. */
export interface Isolation {
  readonly node: string
  readonly at: number
  /** A write that is issued later has to be held. */
  readonly leaseEndsAt: number
  /** A write that the master acknowledges later was held, and was then sent to the wrong master. */
  readonly lastReplyAt: number
  /** The lease bounds the loss until then. */
  readonly until: number
}

/** Whether a fault cuts the link between two parties. Only the replicas of its first end are in a cut `from replicas`. */
const cuts = ({ run }: Recording, { type, on, detail }: FaultRecord, one: string, other: string): boolean => {
  if (type !== 'cut') return false
  if (on.length === 2) return on.includes(one) && on.includes(other)
  const far = on[0] === one ? other : on[0] === other ? one : undefined
  if (far === undefined) return false
  if (detail === 'from replicas') return run.nodes.some(({ name }) => name === far)
  return detail === 'from everybody' || far !== 'client'
}

/** The times in which the conditions of the lease's bound hold for one node. */
const periodsOf = (recording: Recording, node: string): readonly { readonly at: number; readonly until: number }[] => {
  const { nodes, sentinels } = recording.run
  const faults = faultsIn(recording)
  const actions = recording.evidence.filter((line) => line.kind === 'fault')
  const isDown = (server: string, time: number): boolean =>
    ['kill', 'pause'].includes(actions.findLast((one) => one.node === server && one.at <= time)?.action ?? '')
  const reaches = (one: string, server: string, time: number): boolean =>
    !isDown(server, time) &&
    !faults.some((fault) => fault.at <= time && time < fault.until && cuts(recording, fault, one, server))
  const holdsAt = (time: number): boolean =>
    sentinels.filter(({ name }) => reaches('client', name, time)).length < majorityOf(sentinels.length) &&
    nodes.some(({ name }) => name !== node && !reaches(node, name, time))
  const times = [...faults.flatMap(({ at, until }) => [at, until]), ...actions.map(({ at }) => at)].sort(
    (a, b) => a - b,
  )
  const changes = times.filter((time, index) => holdsAt(time) !== holdsAt(times[index - 1] ?? -Infinity))
  return changes.flatMap((at, index) => (index % 2 === 0 ? [{ at, until: changes[index + 1] ?? Infinity }] : []))
}

/** Reads and messages leave nothing in the data, and a blocking command may return without having changed it. */
export const isWrite = ({ traffic, value }: Acknowledged): boolean => value !== '' && traffic !== 'publish'

const firstReply = (recording: Recording, node: string, since: number): number =>
  recording.calls
    .filter(isAcknowledged)
    .filter((call) => isWrite(call) && call.issuedAt >= since && nodeAt(recording, call.settled.server) === node)
    .reduce((first, { settled }) => Math.min(first, settled.at), Infinity)

/** A stall of the client is no evidence of a partition, so one that begins within the lease extends it. */
const leaseEndAfter = ({ reports }: Recording, since: number): number =>
  reports
    .filter((report) => report.kind === 'stall')
    .reduce(
      (end, { from, at }) => (from < end && at > since ? end + at - Math.max(from, since) : end),
      since + LEASE_MS,
    )

const isolationIn = (recording: Recording, node: string, at: number, healedAt: number): readonly Isolation[] => {
  const leaseEndsAt = leaseEndAfter(recording, firstReply(recording, node, at))
  const failovers = failoversIn(recording)
  // If the master has been replaced by the end of the partition, nothing can renew its lease until it is promoted again.
  const isReplaced = failovers.some(
    ({ master, adoptedAt }) => master === node && at < adoptedAt && adoptedAt < healedAt,
  )
  const promotedAt = failovers.find(({ candidate, selectedAt }) => candidate === node && selectedAt > at)?.selectedAt
  const faults = faultsIn(recording).filter((fault) => fault.until >= at)
  // A batch can reach `maxHeldCommands`, which waives the lease.
  const batchesAt = faults.filter(({ type }) => type === 'batch').map((batch) => batch.at)
  const until = Math.min(isReplaced ? (promotedAt ?? Infinity) : healedAt, at + LEASE_TIMEOUT_MS, ...batchesAt)
  // A write that was sent in time can be answered late if the client or the master stalls, or the link between them.
  const delays = faults.filter(
    (fault) =>
      fault.at <= healedAt &&
      (fault.on.every((name) => name === node || name === 'client') || cuts(recording, fault, 'client', node)) &&
      (fault.type !== 'cut' || cuts(recording, fault, 'client', node)),
  )
  const isPrompt = isReplaced && Math.max(leaseEndsAt, ...delays.map((fault) => fault.until)) + LEASE_MS < healedAt
  return until > leaseEndsAt ? [{ node, at, leaseEndsAt, lastReplyAt: isPrompt ? healedAt : Infinity, until }] : []
}

/** The times in which the lease bounds the loss. They follow from the faults and the replies, not from the client's events. */
export const isolationsIn = (recording: Recording): readonly Isolation[] =>
  recording.run.hasLease
    ? recording.run.nodes.flatMap(({ name }) =>
        periodsOf(recording, name).flatMap(({ at, until }) => isolationIn(recording, name, at, until)),
      )
    : []

/** For how long the client issued writes in an isolation that were lost, without the time in which it had stalled. */
export const lostMsIn = (
  recording: Recording,
  missing: readonly Acknowledged[],
  { node, at, until }: Isolation,
): number => {
  const times = missing
    .filter(
      ({ issuedAt, settled }) => issuedAt >= at && settled.at < until && nodeAt(recording, settled.server) === node,
    )
    .map(({ issuedAt }) => issuedAt)
    .sort((one, other) => one - other)
  return Math.round(awakeMs(recording, times[0] ?? 0, times.at(-1) ?? 0))
}
