import { type Address, formatAddress, sameAddress } from '../base/address.js'
import type { MasterAnswer, Reply, SentinelRecord, Translate } from '../sentinels/answer.js'
import { asRecord, asRecords, hasFlag, hiddenCountOf, questions, readAnswer } from '../sentinels/answer.js'
import { parseInfo } from '../server/info.js'
import { inProgress, SwitchoverRefusedError } from './errors.js'

/** What one sentinel says about the master and its failover. */
export interface SentinelReport extends MasterAnswer {
  readonly sentinel: string
  readonly runId: string
  readonly master: Address
  /** The reply to SENTINEL MASTER. */
  readonly record: SentinelRecord
  /** Another sentinel that it does not report as down. */
  readonly peer: SentinelRecord | undefined
  /** How many replicas it knows and does not list (`replica-announced no`). */
  readonly hiddenCount: number
  readonly isFailingOver: boolean
  /** In TILT a sentinel accepts a failover, but does not advance it for 30 seconds. */
  readonly isInTilt: boolean
  /** Why it could not lead a failover. */
  readonly objection: string | undefined
}

/** The questions that {@link readSentinel} reads the answers to, in one round trip. */
export const leaderQuestions = (name: string): ReadonlyArray<readonly string[]> => [
  ...questions(name),
  ['SENTINEL', 'CKQUORUM', name],
  ['INFO', 'sentinel'],
  ['INFO', 'server'],
]

/** Reads the answers of one sentinel. Throws if they are of no use. */
export const readSentinel = (sentinel: string, replies: readonly Reply[], translate: Translate): SentinelReport => {
  const [, master, peers, replicas, quorum, state, server] = replies
  const answer = readAnswer(replies.slice(0, 4), translate)
  if (answer.type === 'unknown-name') throw new Error('does not monitor the master name')
  const record = asRecord(master?.[1])
  const isInTilt = parseInfo(state?.[1]).sentinel_tilt === '1'
  const cutOff = /down|disconnected/.test(record.flags ?? '') && `cannot reach the master (${record.flags})`
  return {
    ...answer,
    sentinel,
    runId: parseInfo(server?.[1]).run_id || sentinel,
    master: answer.claim.address,
    record,
    peer: asRecords(peers?.[1]).find((peer) => !hasFlag(peer, 's_down')),
    hiddenCount: hiddenCountOf(record, replicas?.[1]),
    isFailingOver: hasFlag(record, 'failover_in_progress'),
    isInTilt,
    objection: isInTilt ? 'is in TILT mode' : cutOff || quorum?.[0]?.message,
  }
}

/** The reports of the sentinels that have answered, and a sentence about each of the others. */
export interface Reports {
  readonly reports: readonly SentinelReport[]
  readonly failures: readonly string[]
}

/**
 * The sentinel to ask: of those that could lead, always the same one, so that whoever else wants a switchover asks it
 * as well and is told that one is under way.
 */
export const chooseLeader = ({ reports, failures }: Reports, master: Address): SentinelReport => {
  const busy = reports.find(({ isFailingOver, isInTilt }) => isFailingOver && !isInTilt)
  if (busy) throw inProgress(`the sentinel ${busy.sentinel}`)
  const fit = reports.filter((report) => !report.objection && sameAddress(report.master, master))
  const [first] = fit.sort((a, b) => (a.runId < b.runId ? -1 : 1))
  if (first) return first
  const reasons = reports
    .map((one) => `${one.sentinel} ${one.objection ?? `reports ${formatAddress(one.master)} as the master`}`)
    .concat(failures)
  throw new SwitchoverRefusedError(
    'no-leader',
    `no sentinel can lead a failover of ${formatAddress(master)}: ${reasons.join('; ') || 'none can be reached'}`,
  )
}
