import { type Address, sameAddress } from '../base/address.js'
import type { Translate } from '../sentinels/answer.js'
import type { SentinelEvent } from '../sentinels/events.js'
import { beliefAfter, believe, promotedAfter, reconsiderAt, tellBelief, withdrawn } from './believe.js'
import { overruled, overrulesAt, unfulfilled } from './distrust.js'
import { fenceAfter, stageEndsAt } from './fence.js'
import { expiresAt, isUnsettled, stillPending, withBegun } from './pending.js'
import { choiceOf, foretoldAfter, isAboutAnother, isAwaited, isBackTooLate, phaseAfter, phaseOf } from './phase.js'
import type { Belief, Consequence, Observation, Policy, QuorumStatus, TopologyState, View } from './state.js'
import { isMajority, viewsAfter } from './views.js'

/** The new state, what follows, and when to look again though nothing more is heard. */
export interface Step {
  readonly state: TopologyState
  readonly consequences: readonly Consequence[]
  readonly lookAgainAt: number | undefined
}

/** What a sentinel's event says of its master; `undefined` where it is only a reason to ask that sentinel. */
export const observationOf = (
  sentinel: string,
  event: SentinelEvent,
  translate: Translate,
): Observation | undefined => {
  switch (event.type) {
    case 'switch-master':
    case 'promoted':
      return { type: 'announced', sentinel, to: translate(event.to) }
    case 'selected':
    case 'promoting': {
      const candidate = translate(event.candidate)
      const by = event.type === 'promoting' ? { by: 'promotion' as const } : {}
      return { type: 'candidate-seen', candidate, master: translate(event.master), sentinel, ...by }
    }
    case 'master-down':
    case 'master-back':
    case 'failover-started':
    case 'failover-ended':
      return { type: event.type, master: translate(event.master), sentinel }
    case 'forgotten':
      return { type: 'forgotten', sentinel }
    case 'master-suspected':
    case 'sentinel-back':
    case 'changed':
      return undefined
    default:
      return event satisfies never
  }
}

/** The one transition of the topology: pure, and the only place that changes what is believed. */
export const observe = (before: TopologyState, observation: Observation, now: number, policy: Policy): Step => {
  const told: Consequence[] = []
  const isElsewhere = isAboutAnother(before, observation)
  const listened: TopologyState = {
    ...before,
    views: viewsAfter(before.views, observation, now, told),
    phase:
      isElsewhere || isAwaited(before, observation, now) || isBackTooLate(before, observation, now)
        ? before.phase
        : phaseAfter(before.phase, observation, now, told),
    foretold: isElsewhere ? foretoldAfter(before.foretold, observation, now) : before.foretold,
    belief: beliefAfter(before, observation, now, policy),
    promoted: promotedAfter(before, observation, policy),
    askingUntil: observation.type === 'asking' ? observation.until : before.askingUntil,
  }
  const choice = choiceOf(before.phase)
  const heard = withdrawn(before.views, overruled(listened, now, told), observation, now)
  const belief = believe(heard, now)
  tellBelief(before, belief, now, told)
  const moved = belief !== undefined && !sameAddress(belief.claim.address, before.belief?.claim.address)
  const pending = stillPending({ ...heard, belief }, observation, now)
  const wasPending = before.pending.some(({ candidate }) => sameAddress(candidate, belief?.claim.address))
  const promotion = isUnsettled({ ...heard, belief, pending }) ? 'unsettled' : wasPending ? 'stands' : 'none'
  const decided: TopologyState = {
    ...heard,
    belief,
    pending,
    replaced: moved ? before.belief?.claim.address : before.replaced,
    promoted: isThrough(heard.promoted, belief, before.belief) ? undefined : heard.promoted,
    phase: moved ? phaseOf(belief, before.belief?.claim, heard.foretold, now, told) : heard.phase,
    fence: fenceAfter(
      before.fence,
      { observation, belief, moved, now, policy, promotion, leader: choice?.leader, views: heard.views },
      told,
    ),
    quorum: quorumAfter(heard, hasFallenSilent(before.views, observation), told),
  }
  const state = unfulfilled({ ...decided, pending: withBegun(decided, observation, now, told) }, choice, now, told)
  return { state, consequences: told, lookAgainAt: nextLook(state, now) }
}

/** A promotion vouches for one epoch, the next: whether the sentinels have named that node, or another one in that epoch. */
const isThrough = (promoted: Address | undefined, belief: Belief | undefined, before: Belief | undefined): boolean =>
  belief?.type === 'confirmed' &&
  (sameAddress(belief.claim.address, promoted) || belief.claim.epoch > (before?.claim.epoch ?? belief.claim.epoch))

/** Whether one that had answered is not heard any more. */
const hasFallenSilent = (views: TopologyState['views'], observation: Observation): boolean =>
  observation.type === 'lost' && views.get(observation.sentinel)?.status === 'live'

/**
 * Sentinels that have not answered yet may still make up a majority: they are given the benefit of the doubt, until one
 * that had answered falls silent. By then this process may be cut off from all the others.
 */
const quorumAfter = (state: TopologyState, isSilence: boolean, told: Consequence[]): QuorumStatus => {
  const views = [...state.views.values()]
  const count = (status: View['status']): number => views.filter((view) => view.status === status).length
  const reachable = count('live')
  const quorum = quorumOf(state, reachable, isSilence ? 0 : count('pending'))
  if (quorum === 'lost' && state.quorum !== 'lost') told.push({ type: 'quorum-lost', reachable, known: views.length })
  if (quorum === 'held' && state.quorum === 'lost') {
    told.push({ type: 'quorum-restored', reachable, known: views.length })
  }
  return quorum
}

const quorumOf = (state: TopologyState, reachable: number, pending: number): QuorumStatus => {
  if (state.views.size === 0) return state.quorum
  if (isMajority(reachable, state.views)) return 'held'
  return isMajority(reachable + pending, state.views) ? state.quorum : 'lost'
}

const nextLook = (state: TopologyState, now: number): number | undefined => {
  const times = [
    reconsiderAt(state, now),
    ...overrulesAt(state, now),
    ...state.pending.map(expiresAt),
    state.fence.type === 'closed' ? stageEndsAt(state.fence) : undefined,
    state.phase.type === 'failing-over' ? state.phase.until : undefined,
  ]
  const due = times.filter((time) => time !== undefined)
  return due.length > 0 ? Math.min(...due) : undefined
}
