import { type Address, sameAddress } from '../base/address.js'
import type { Witness } from '../promotion/probe.js'
import { type Claim, sameClaim } from '../sentinels/answer.js'
import { choiceOf, leadersTo } from './phase.js'
import type { Belief, Consequence, Observation, Policy, TopologyState, View } from './state.js'
import { agreedIn, isMajority, type Support, supports } from './views.js'

/**
 * How long the highest epoch stands against a majority that does not share it. A failover's leader is alone with the
 * new epoch for a tick of Sentinel's timer (50-100 ms) until its forced hello arrives; hellos come every 2 s besides.
 */
export const SETTLE_MS = 3000

/**
 * How long a promotion stands that a sentinel has recorded and told nobody else before it was lost. It holds as soon as
 * that one is back; the others make the promoted node a replica again, but not within four of their hellos.
 */
export const RECORDED_MS = 8000

/**
 * Which claim is to be believed now.
 *
 * The highest epoch wins, though most have not heard of it yet: it is only ever taken by a sentinel that a majority has
 * elected. But one sentinel alone may be wrong, see {@link isDoubtful}. An epoch that is lower (SENTINEL RESET, a master
 * monitored anew) or equal (another name of the same node) needs a majority that has gone on saying so for
 * {@link SETTLE_MS}; until then what is believed stays believed.
 *
 * A candidate's own word stands until then, too: for as long as it has time to be confirmed by a higher epoch. After
 * that it counts for nothing, and what was believed before is judged again.
 */
export const believe = (state: TopologyState, now: number): Belief | undefined => {
  const { belief } = state
  const found = supports(state.views.values())
  if (belief?.type !== 'provisional') return confirmed(state, belief, found, now)
  // The epoch before may have been a false one, or that of a failover which a sentinel has led on its own.
  const own = found.find(
    ({ claim, votes }) => sameAddress(claim.address, belief.claim.address) && isMajority(votes, state.views),
  )
  if (own && (own.claim.epoch >= belief.previous.epoch || own.heardAt >= belief.since + SETTLE_MS)) {
    return { type: 'confirmed', claim: own.claim, since: now }
  }
  // One sentinel that knew it before it was so has guessed, or lies.
  const isConfirmed = found.some(
    (support) =>
      support.claim.epoch > belief.previous.epoch &&
      !isDoubtful(support, state) &&
      (support.votes > 1 || support.since >= belief.since),
  )
  if (!isConfirmed && now < belief.until) return belief
  return confirmed(state, { claim: belief.previous, since: belief.since }, found, now)
}

const confirmed = (
  state: TopologyState,
  believed: { readonly claim: Claim; readonly since: number } | undefined,
  found: readonly Support[],
  now: number,
): Belief | undefined => {
  const majority = found.find((support) => isMajority(support.votes, state.views))
  if (believed === undefined && stillAsking(state, now)) return undefined

  // Where nothing is known and nobody agrees, the highest epoch is the best guess.
  const isGuess = believed === undefined && majority === undefined
  const credible = isGuess ? found : found.filter((support) => !isDoubtful(support, state))
  let top = believed
  let votes = Number.POSITIVE_INFINITY
  for (const support of credible) {
    const higher = top === undefined || support.claim.epoch > top.claim.epoch
    const tied = top !== undefined && support.claim.epoch === top.claim.epoch && support.votes > votes
    if (higher || tied) {
      top = support
      votes = support.votes
    }
  }
  // About the epoch of one and the same node a majority is right at once: a false one would hide the next failover.
  const isSettled =
    majority !== undefined &&
    top !== undefined &&
    (majority.heardAt >= top.since + SETTLE_MS || sameAddress(majority.claim.address, top.claim.address))
  const chosen = isSettled ? majority.claim : top?.claim
  if (chosen === undefined) return undefined
  const { belief } = state
  if (belief?.type === 'confirmed' && sameClaim(chosen, belief.claim)) return belief
  return { type: 'confirmed', claim: chosen, since: now }
}

/**
 * Whether the first discovery has to wait. A majority is not enough, because only the leader knows of a failover until it
 * has recorded the promotion, and the others learn of the new epoch a tick of its timer later.
 */
const stillAsking = ({ views, askingUntil }: TopologyState, now: number): boolean => {
  if (now >= askingUntil) return false
  const agreed = agreedIn(views)
  const isAhead = ({ claim }: Support): boolean => agreed !== undefined && claim.epoch > agreed.claim.epoch
  return [...views.values()].some(({ status }) => status === 'pending') || supports(views.values()).some(isAhead)
}

/** Whether a sentinel has named a master, and the first discovery waits for the others. */
export const isDeciding = ({ belief, views }: TopologyState): boolean =>
  belief === undefined && supports(views.values()).length > 0

/** When {@link believe} could say something else although nothing more is heard. */
export const reconsiderAt = (state: TopologyState, now: number): number | undefined => {
  if (state.belief?.type === 'provisional') return state.belief.until
  return state.belief === undefined && stillAsking(state, now) ? state.askingUntil : undefined
}

/**
 * Whether a claim is one sentinel's word against that of others. A second sentinel makes it credible, which takes a tenth
 * of a second after a failover, or the node itself, which takes milliseconds: one that has been promoted can prove it.
 */
const isDoubtful = ({ claim, votes }: Support, { views, promoted }: TopologyState): boolean => {
  if (votes > 1 || sameAddress(claim.address, promoted)) return false
  const speaking = [...views.values()].filter(
    ({ status, statement }) => status === 'live' && statement.type === 'master',
  )
  return speaking.length > votes
}

/** Only what the candidate and the masters themselves say; what the sentinels say is for {@link believe}. */
export const beliefAfter = (
  { belief, phase, views, pending }: TopologyState,
  observation: Observation,
  now: number,
  { promote, confirmTimeoutMs, fence, fenceTimeoutMs }: Policy,
): Belief | undefined => {
  if (belief === undefined) return undefined
  const { claim } = belief
  switch (observation.type) {
    case 'candidate-promoted': {
      const { candidate } = observation
      if (promote !== 'early' || !sameAddress(choiceOf(phase)?.candidate, candidate)) return belief
      if (sameAddress(claim.address, candidate)) return belief
      // A promotion that has missed its confirmation once would lose the writes of a second early switch too.
      if (pending.some((each) => each.hasSwitchedEarly && sameAddress(each.candidate, candidate))) return belief
      const leaders = leadersTo(candidate, phase).filter((leader) => views.get(leader)?.status !== 'lost')
      // Whoever could confirm it is gone: the others will turn the candidate back, or promote another one.
      if (leaders.length === 0) return belief
      const previous = belief.type === 'provisional' ? belief.previous : claim
      return {
        type: 'provisional',
        claim: { address: candidate, epoch: previous.epoch },
        since: now,
        previous,
        leaders,
        isRecorded: false,
        until: now + confirmTimeoutMs,
      }
    }
    case 'announced':
      return belief.type === 'provisional' && sameAddress(claim.address, observation.to)
        ? { ...belief, isRecorded: true, until: Math.max(belief.until, now + RECORDED_MS) }
        : belief
    case 'lost':
    case 'forgotten': {
      const { sentinel } = observation
      if (belief.type !== 'provisional' || !belief.leaders.includes(sentinel)) return belief
      // Another one leads a failover to the same node.
      if (belief.leaders.length > 1) return { ...belief, leaders: belief.leaders.filter((one) => one !== sentinel) }
      // Writes wait from now on (see fenceAfter), and do so for no longer than in any failover.
      const until = Math.min(belief.until, now + fenceTimeoutMs)
      if (observation.type === 'lost') return belief.isRecorded ? belief : { ...belief, until }
      const isTold = [...views].some(
        ([other, { announced }]) => other !== sentinel && sameAddress(announced?.address, claim.address),
      )
      if (isTold) return belief
      // The others will demote the node unless a switchover or a hook announces it. Without a fence, waiting for that
      // would put more writes at risk.
      return { ...belief, leaders: [], until: fence === 'off' ? now : until }
    }
    case 'master-denied':
      // It has been turned back into a replica: nobody is going to confirm it.
      return belief.type === 'provisional' && sameAddress(claim.address, observation.address)
        ? { ...belief, until: now }
        : belief
    default:
      return belief
  }
}

/**
 * Leaves a configuration at once that its last holder has withdrawn, where a majority names another one. `SENTINEL RESET`
 * does that to a leader that has recorded a promotion and told nobody: it keeps the new epoch, and names the master before
 * again. What a sentinel held that cannot be reached is not withdrawn: it may return with it.
 */
export const withdrawn = (
  before: TopologyState['views'],
  state: TopologyState,
  observation: Observation,
  now: number,
): TopologyState => {
  const { belief, views } = state
  if (observation.type !== 'answered' || belief?.type !== 'confirmed') return state
  const holds = (view: View | undefined): boolean =>
    view?.statement.type === 'master' && sameClaim(view.statement.claim, belief.claim)
  const { sentinel, answer } = observation
  const isNewer = answer !== 'unknown-name' && answer.epoch > belief.claim.epoch
  if (isNewer || !holds(before.get(sentinel)) || [...views.values()].some(holds)) return state
  const agreed = agreedIn(views)
  return agreed ? { ...state, belief: { type: 'confirmed', claim: agreed.claim, since: now } } : state
}

export const tellBelief = (
  before: TopologyState,
  belief: Belief | undefined,
  now: number,
  told: Consequence[],
): void => {
  const from = before.belief
  if (belief === undefined || belief === from) return
  const { claim: to } = belief
  if (from === undefined) {
    told.push({ type: 'discovered', claim: to })
    return
  }
  const stays = sameAddress(from.claim.address, to.address)
  if (from.type === 'provisional' && belief.type === 'confirmed') {
    if (stays) told.push({ type: 'confirmed', claim: to, after: now - from.since })
    else told.push({ type: 'rolled-back', from: from.claim, to })
    return
  }
  if (stays) return
  const failingOverSince = before.phase.type === 'failing-over' ? before.phase.since : undefined
  told.push({ type: 'switched', from: from.claim, to, standing: belief.type, failingOverSince })
}

/** Whether a claim names another master than the believed one, in a newer epoch. */
export const isNews = ({ address, epoch }: Claim, belief: Belief | undefined): boolean =>
  belief !== undefined && epoch > belief.claim.epoch && !sameAddress(address, belief.claim.address)

/** The candidate of a failover, or else the node that one sentinel alone calls the new master. */
export const witnessOf = (state: TopologyState, { promote }: Pick<Policy, 'promote'>): Witness | undefined => {
  const { belief, phase, views } = state
  const choice = choiceOf(phase)
  if (promote === 'early' && choice) return { address: choice.candidate, since: choice.at }
  const [found] = supports(views.values()).filter(
    (support) => isNews(support.claim, belief) && isDoubtful(support, state),
  )
  return found && { address: found.claim.address, since: found.since }
}

/** The node that has proved last that it was promoted, after one more thing was heard. */
export const promotedAfter = (state: TopologyState, observation: Observation, policy: Policy): Address | undefined => {
  if (observation.type === 'replica-promoted') return observation.replica
  const isAsked =
    observation.type === 'candidate-promoted' && sameAddress(observation.candidate, witnessOf(state, policy)?.address)
  return isAsked ? observation.candidate : state.promoted
}
