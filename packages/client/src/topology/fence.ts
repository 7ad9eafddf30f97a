import { sameAddress } from '../base/address.js'
import { isNews } from './believe.js'
import type { Belief, Consequence, Fence, Observation, Policy, TopologyState, View } from './state.js'

/** How long before its end the sentinels are asked for news. */
const ASK_MS = 400

/** Who has said nothing for so long did not answer that: it, or this process, stood still or is cut off. */
const HEARD_MS = 500

type Closed = Extract<Fence, { type: 'closed' }>

/** When a fence has to be looked at again, although nothing more is heard. */
export const stageEndsAt = ({ stage, until }: Closed): number => (stage === 'waiting' ? until - ASK_MS : until)

interface Moment {
  readonly observation: Observation
  /** What is believed from now on. */
  readonly belief: Belief | undefined
  /** Whether that is another node than before. */
  readonly moved: boolean
  /** Whether a pending promotion could discard writes (`unsettled`), or has made the believed master (`stands`). */
  readonly promotion: 'unsettled' | 'stands' | 'none'
  /** The sentinel that had named a candidate last, while its failover is under way. */
  readonly leader: string | undefined
  readonly views: TopologyState['views']
  readonly now: number
  readonly policy: Policy
}

/**
 * Returns the fence after an observation. Writes are held in three cases:
 *
 * - A candidate is selected, until it is promoted or its failover is aborted.
 * - The leader is unreachable or reset before an early switch is confirmed, until the switch is confirmed or undone.
 * - A replica is promoted without an announcement, until a sentinel reports it as master.
 *
 * Each wait normally ends after `fenceTimeoutMs`, but not while a promotion is unsettled.
 */
export const fenceAfter = (before: Fence, moment: Moment, told: Consequence[]): Fence => {
  const { observation, belief, now, policy, leader } = moment
  const fence = before.type === 'closed' ? maybeOpened(before, moment, told) : before
  // Another sentinel's failover takes as long as any. One sentinel alone cannot make writes wait for longer.
  const isAnother = observation.type === 'candidate-seen' && leader !== undefined && observation.sentinel !== leader
  if (fence.type === 'closed') {
    const isRenewed = isAnother && has(told, 'candidate-selected')
    return isRenewed ? { type: 'closed', since: now, until: now + policy.fenceTimeoutMs, stage: 'waiting' } : fence
  }
  const orphaned =
    observation.type === 'lost' && belief?.type === 'provisional' && belief.leaders.includes(observation.sentinel)
  const unannounced =
    observation.type === 'replica-promoted' && !sameAddress(observation.replica, belief?.claim.address)
  const isBeginning = has(told, 'candidate-selected') || orphaned || unannounced
  if (!isBeginning && moment.promotion !== 'unsettled') return fence
  told.push({ type: 'fenced' })
  const until = now + policy.fenceTimeoutMs
  if (!isBeginning) return { type: 'closed', since: now, until, stage: 'unsettled' }
  return { type: 'closed', since: now, until: orphaned ? Math.min(belief.until, until) : until, stage: 'waiting' }
}

const has = (told: readonly Consequence[], type: Consequence['type']): boolean =>
  told.some((consequence) => consequence.type === type)

/** Whether sentinels answer, and none of them has told of a new master that is still to be confirmed. */
const isUpToDate = ({ views, belief, now }: Moment): boolean => {
  const live = [...views.values()].filter(({ status }) => status === 'live')
  const isHeard = live.some(({ statement }) => statement.type === 'master' && now - statement.heardAt <= HEARD_MS)
  // Its answer takes the place of its event within a millisecond.
  const hasTold = ({ announced, statement }: View): boolean =>
    announced !== undefined || (statement.type === 'master' && isNews(statement.claim, belief))
  return isHeard && !live.some(hasTold)
}

const maybeOpened = (fence: Closed, moment: Moment, told: Consequence[]): Fence => {
  const { moved, now, policy, views, leader, promotion } = moment
  const isExtended = fence.stage === 'unsettled' || fence.stage === 'overdue'
  if (promotion === 'unsettled' && now >= fence.until) {
    const stage = isExtended || fence.stage === 'put-off' ? 'overdue' : 'unsettled'
    return { ...fence, until: now + policy.fenceTimeoutMs, stage }
  }
  // A master that is confirmed may be on its way out already.
  const isOver = moved || (has(told, 'confirmed') && leader === undefined) || (isExtended && promotion === 'stands')
  const reason = isOver ? 'switched' : has(told, 'aborted') ? 'aborted' : 'timeout'
  if (promotion === 'unsettled' || (reason === 'timeout' && !isExtended)) {
    if (now < stageEndsAt(fence)) return fence
    if (now < fence.until) {
      for (const sentinel of views.keys()) told.push({ type: 'ask', sentinel })
      return { ...fence, stage: 'asked' }
    }
    // The master may have been replaced long ago. Writes would go to the old one before the news is there.
    if (fence.stage !== 'put-off' && !isUpToDate(moment))
      return { ...fence, until: now + policy.fenceTimeoutMs, stage: 'put-off' }
  }
  told.push({ type: 'released', reason, since: fence.since })
  return { type: 'open' }
}
