import { type Claim, sameClaim } from '../sentinels/answer.js'
import { SETTLE_MS } from './believe.js'
import type { Choice, Consequence, TopologyState, View } from './state.js'
import { agreedIn, supports } from './views.js'

/**
 * Puts those sentinels aside that have held a newer configuration than the majority for {@link SETTLE_MS}, whatever it
 * was: one that names a new epoch each time would otherwise be believed for ever. Who has led a failover is alone with
 * its epoch for a tenth of a second. One that comes back with the same habit is put aside at its first word.
 */
export const overruled = (state: TopologyState, now: number, told: Consequence[]): TopologyState => {
  const majority = agreedIn(state.views)
  if (majority === undefined) return state
  const views = new Map([...state.views].map(([sentinel, view]) => [sentinel, dissent(view, majority.claim, now)]))
  const dissenters = [...views].filter(
    ([, { status, dissentingSince }]) => status === 'live' && dissentingSince !== undefined,
  )
  if (dissenters.length === 0) return { ...state, views }

  const due = dissenters.filter(([, { dissentingSince = now }]) => now >= dissentingSince + SETTLE_MS)
  const aside = due.filter(([, { dissentingSince = now }]) => majority.heardAt >= dissentingSince + SETTLE_MS)
  for (const [sentinel, view] of aside) {
    told.push({ type: 'put-aside', sentinel, reason: 'contradicts' })
    views.set(sentinel, { ...view, status: 'lost' })
  }
  // The others may have been silent since, for there was nothing to say.
  const decidedAt = Math.max(...due.map(([, { dissentingSince = now }]) => dissentingSince)) + SETTLE_MS
  for (const [sentinel, { statement }] of views) {
    if (statement.type === 'master' && statement.heardAt < decidedAt) told.push({ type: 'ask', sentinel })
  }
  const { belief } = state
  const isShared = supports(views.values()).some(({ claim }) => belief && sameClaim(claim, belief.claim))
  return aside.length > 0 && belief?.type === 'confirmed' && !isShared
    ? { ...state, views, belief: { type: 'confirmed', claim: majority.claim, since: now } }
    : { ...state, views }
}

const dissent = (view: View, agreed: Claim, now: number): View => {
  const { status, statement, dissentingSince } = view
  if (status !== 'live') return view
  const isDissent = statement.type === 'master' && statement.claim.epoch > agreed.epoch
  if (isDissent === (dissentingSince !== undefined)) return view
  return { ...view, dissentingSince: isDissent ? now : undefined }
}

/** When {@link overruled} could say something else although nothing more is heard. */
export const overrulesAt = ({ views }: TopologyState, now: number): number[] =>
  [...views.values()]
    .filter(({ status }) => status === 'live')
    .flatMap(({ dissentingSince }) => (dissentingSince === undefined ? [] : dissentingSince + SETTLE_MS))
    .filter((time) => time > now)

/** One failover may fail. */
const MOST_UNFULFILLED = 2

/** With a bound shorter than this, writes may have waited for a promotion that came, and only later. */
const FULL_WAIT_MS = 500

/**
 * Counts, for each sentinel, how often writes have waited for a promotion that it had announced and that did not come,
 * and puts it aside before it stops them for good.
 */
export const unfulfilled = (
  state: TopologyState,
  choice: Choice | undefined,
  now: number,
  told: Consequence[],
): TopologyState => {
  const view = choice && state.views.get(choice.leader)
  if (choice === undefined || view === undefined) return state
  const { leader } = choice
  const released = told.find((consequence) => consequence.type === 'released')
  const isFulfilled = released?.reason === 'switched' || told.some(({ type }) => type === 'switched')
  if (released === undefined && !isFulfilled) return state
  // It counts once, though writes wait again after it: for another sentinel, which has given up its own choice since.
  const isWhy = released !== undefined && choice.at >= released.since
  const waited = !isWhy ? 0 : Math.min((now - released.since) / FULL_WAIT_MS, 1)
  const count = isFulfilled ? 0 : (view.unfulfilled ?? 0) + waited
  const isAside = count >= MOST_UNFULFILLED
  if (isAside) told.push({ type: 'put-aside', sentinel: leader, reason: 'unfulfilled' })
  return { ...state, views: new Map(state.views).set(leader, { ...view, unfulfilled: isAside ? 0 : count }) }
}
