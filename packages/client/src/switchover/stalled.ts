import { type Address, sameAddress } from '../base/address.js'
import { isListedAsPromotable } from '../replication/promotable.js'
import { asRecord, hasFlag, type Replica, type Reply, readAnswer, type Translate } from '../sentinels/answer.js'
import { parseInfo } from '../server/info.js'

/** What one sentinel says about a failover. A sentinel that does not answer has no status. */
export interface FailoverStatus {
  readonly master: Address
  readonly isFailingOver: boolean
  /** A sentinel in TILT does not advance its failover for 30 seconds. */
  readonly isInTilt: boolean
  /** The replica that it has chosen and not yet seen as a master. */
  readonly candidate: Address | undefined
  readonly replicas: readonly Replica[]
}

/** Reads the replies to the usual questions followed by `INFO sentinel`. */
export const readFailoverStatus = (replies: readonly Reply[], translate: Translate): FailoverStatus | undefined => {
  try {
    const answer = readAnswer(replies.slice(0, 4), translate)
    if (answer.type === 'unknown-name') return undefined
    return {
      master: answer.claim.address,
      isFailingOver: hasFlag(asRecord(replies[1]?.[1]), 'failover_in_progress'),
      isInTilt: parseInfo(replies[4]?.[1]).sentinel_tilt === '1',
      candidate: answer.candidate,
      replicas: answer.replicas,
    }
  } catch {
    return undefined
  }
}

/** A failover that a sentinel was asked for, and whose promotion is overdue. */
interface Stalled {
  readonly master: Address
  /** The sentinels that were asked, the latest last. */
  readonly asked: readonly string[]
  /** The time since the latest was asked. */
  readonly waitedMs: number
  readonly statuses: ReadonlyMap<string, FailoverStatus>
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
export const nextStep = ({ master, asked, waitedMs, statuses }: Stalled): StalledStep => {
  const all = [...statuses]
  const moved = all.filter(([, status]) => !sameAddress(status.master, master))
  if (moved.length > 1 || moved.some(([sentinel]) => asked.includes(sentinel))) return { type: 'replaced' }
  const active = all.filter(([, { isFailingOver }]) => isFailingOver).map(([, status]) => status)
  if (active.length === 0 && asked.every((sentinel) => statuses.has(sentinel))) return { type: 'aborted' }
  if (waitedMs < TAKE_OVER_MS) return { type: 'wait' }

  const leading = active.filter(({ isInTilt }) => !isInTilt)
  const spare = all.find(
    ([, status]) =>
      !status.isFailingOver &&
      !status.isInTilt &&
      sameAddress(status.master, master) &&
      status.replicas.some(isListedAsPromotable) &&
      leading.every(({ candidate }) => isDown(candidate, status)),
  )
  if (spare) return { type: 'ask', sentinel: spare[0] }
  const replica = leading.length === 1 ? leading[0]?.candidate : undefined
  return replica ? { type: 'promote', replica } : { type: 'wait' }
}

const isDown = (candidate: Address | undefined, { replicas }: FailoverStatus): boolean =>
  replicas.some((replica) => sameAddress(replica, candidate) && hasFlag(replica.record, 's_down'))
