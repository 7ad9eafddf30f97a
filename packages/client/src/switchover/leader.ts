import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { asRecord, questions, type Replica, type Reply, readAnswer, type Translate } from '../sentinels/answer.js'
import { parseInfo } from '../server/info.js'
import { inProgress, SwitchoverRefusedError } from './errors.js'

/** What one sentinel says when it is asked whether it could lead a failover. */
export type SentinelReport = { readonly sentinel: string } & (
  | { readonly type: 'unfit'; readonly why: string }
  | { readonly type: 'failing-over' }
  | {
      readonly type: 'fit'
      readonly runId: string
      readonly master: Address
      readonly replicas: readonly Replica[]
      readonly downAfterMs: number
      readonly failoverTimeoutMs: number
      /** How many replicas it knows and does not list (`replica-announced no`). */
      readonly hiddenCount: number
    }
)

/** The questions that {@link readSentinel} reads the answers to, in one round trip. */
export const leaderQuestions = (name: string): ReadonlyArray<readonly string[]> => [
  ...questions(name),
  ['SENTINEL', 'CKQUORUM', name],
  ['INFO', 'sentinel'],
  ['INFO', 'server'],
]

/** Reads the answers of one sentinel. */
export const readSentinel = (sentinel: string, replies: readonly Reply[], translate: Translate): SentinelReport => {
  const unfit = (why: string): SentinelReport => ({ sentinel, type: 'unfit', why })
  const [, master, , , quorum, state, server] = replies
  // In TILT a sentinel accepts a failover and begins it when TILT is over: half a minute later.
  if (parseInfo(state?.[1]).sentinel_tilt === '1') return unfit('is in TILT mode')
  try {
    const answer = readAnswer(replies.slice(0, 4), translate)
    if (answer.type === 'unknown-name') return unfit('does not monitor the master name')
    const record = asRecord(master?.[1])
    const flags = record.flags ?? ''
    if (flags.includes('failover_in_progress')) return { sentinel, type: 'failing-over' }
    if (/down|disconnected/.test(flags)) return unfit(`cannot reach the master (${flags})`)
    if (quorum?.[0]) return unfit(quorum[0].message)
    const runId = parseInfo(server?.[1]).run_id || sentinel
    const { claim, replicas, downAfterMs } = answer
    const failoverTimeoutMs = Number(record['failover-timeout'] ?? 0)
    const hiddenCount = Math.max(0, Number(record['num-slaves'] ?? 0) - replicas.length)
    const { address } = claim
    return { sentinel, type: 'fit', runId, master: address, replicas, downAfterMs, failoverTimeoutMs, hiddenCount }
  } catch (error) {
    return unfit(error instanceof Error ? error.message : String(error))
  }
}

/**
 * The sentinel to ask: of those that could lead, always the same one, so that whoever else wants a switchover asks it
 * as well and is told that one is under way.
 */
export const chooseLeader = (
  reports: readonly SentinelReport[],
  master: Address,
): Extract<SentinelReport, { type: 'fit' }> => {
  const busy = reports.find((report) => report.type === 'failing-over')
  if (busy) throw inProgress(`the sentinel ${busy.sentinel}`)
  const settled = reports.filter((report) => report.type !== 'failing-over')
  const agreeing = settled.filter((report) => report.type === 'fit').filter((fit) => sameAddress(fit.master, master))
  const [first] = agreeing.sort((a, b) => (a.runId < b.runId ? -1 : 1))
  if (first) return first
  const reasons = settled.map((report) => {
    const why = report.type === 'unfit' ? report.why : `reports ${formatAddress(report.master)} as the master`
    return `${report.sentinel} ${why}`
  })
  throw new SwitchoverRefusedError(
    'no-leader',
    `no sentinel can lead a failover of ${formatAddress(master)}: ${reasons.join('; ') || 'none can be reached'}`,
  )
}
