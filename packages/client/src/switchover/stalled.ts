import { type Address, sameAddress } from '../base/address.js'
import { isListedAsPromotable } from '../replication/promotable.js'
import { hasFlag } from '../sentinels/answer.js'
import type { SentinelReport } from './leader.js'

/** A failover that a sentinel was asked for, and whose promotion is overdue. */
interface Stalled {
  readonly master: Address
  /** The sentinels that were asked. */
  readonly asked: ReadonlySet<string>
  /** The time since the latest was asked. */
  readonly waitedMs: number
  readonly reports: readonly SentinelReport[]
}

type StalledStep =
  | { readonly type: 'wait' }
  /** No promotion can follow: every sentinel that was asked has given up, and no other one is failing over. */
  | { readonly type: 'aborted' }
  /** The sentinels have promoted a node. */
  | { readonly type: 'replaced' }
  /** The leader waits for a replica that did not get or did not accept its command. */
  | { readonly type: 'promote'; readonly replica: Address }
  /** The leader or its candidate has failed, and this sentinel can do without them. */
  | { readonly type: 'ask'; readonly sentinel: string }

/** A sentinel that was stopped for two seconds enters TILT, so after this long it cannot promote before it hears the news. */
const TAKE_OVER_MS = 2500

/** Decides what a switchover does next while the master is paused and no replica has been promoted. */
export const nextStep = ({ master, asked, waitedMs, reports }: Stalled): StalledStep => {
  const wasAsked = ({ sentinel }: SentinelReport): boolean => asked.has(sentinel)
  const moved = reports.filter((report) => !sameAddress(report.master, master))
  if (moved.length > 1 || moved.some(wasAsked)) return { type: 'replaced' }
  const active = reports.filter(({ isFailingOver }) => isFailingOver)
  if (active.length === 0 && reports.filter(wasAsked).length === asked.size) return { type: 'aborted' }
  if (waitedMs < TAKE_OVER_MS) return { type: 'wait' }

  const leading = active.filter(({ isInTilt }) => !isInTilt)
  const spare = reports.find(
    (status) =>
      !status.isFailingOver &&
      !status.isInTilt &&
      sameAddress(status.master, master) &&
      status.replicas.some(isListedAsPromotable) &&
      leading.every(({ candidate }) => isDown(candidate, status)),
  )
  if (spare) return { type: 'ask', sentinel: spare.sentinel }
  const replica = leading.length === 1 ? leading[0]?.candidate : undefined
  return replica ? { type: 'promote', replica } : { type: 'wait' }
}

const isDown = (candidate: Address | undefined, { replicas }: SentinelReport): boolean =>
  replicas.some((replica) => sameAddress(replica, candidate) && hasFlag(replica.record, 's_down'))
