import { observe } from '../../../../src/topology/observe.js'
import type { TopologyState } from '../../../../src/topology/state.js'
import type { World } from '../../../../src/topology/surroundings.js'

/** Something that could be wrong with the client. */
export interface Defect {
  readonly name: string
  /** The invariants that are broken by it, any of which is a find. */
  readonly breaks: readonly string[]
  readonly observe: World['observe']
}

const looksAgain = (time: number | undefined): number | undefined =>
  time === Number.POSITIVE_INFINITY ? undefined : time

export const DEFECTS: readonly Defect[] = [
  {
    name: 'there is no fence',
    breaks: ['a planned failover fences the old master'],
    observe: (...args) => {
      const outcome = observe(...args)
      return { ...outcome, state: { ...outcome.state, fence: { type: 'open' } } }
    },
  },
  {
    name: 'a fence has no bound',
    breaks: ['a fence ends'],
    observe: (state, observation, now, policy) => {
      const outcome = observe(state, observation, now, { ...policy, fenceTimeoutMs: Number.POSITIVE_INFINITY })
      return { ...outcome, lookAgainAt: looksAgain(outcome.lookAgainAt) }
    },
  },
  {
    name: 'a process that has stood still opens its fence before it has heard the news',
    breaks: ['a planned failover fences the old master'],
    observe: (state, observation, now, policy) => {
      const { fence } = state
      const hasted = fence.type === 'closed' ? { ...fence, stage: 'put-off' as const } : fence
      return observe({ ...state, fence: hasted, pending: [] }, observation, now, policy)
    },
  },
  {
    name: 'an early switch is not undone',
    breaks: ['an unconfirmed switch is undone'],
    observe: (state, observation, now, policy) => {
      const outcome = observe(state, observation, now, { ...policy, confirmTimeoutMs: Number.POSITIVE_INFINITY })
      return { ...outcome, lookAgainAt: looksAgain(outcome.lookAgainAt) }
    },
  },
  {
    name: 'an early switch is undone even though it was confirmed',
    breaks: ['a confirmed switch is not undone', 'no epoch is taken back without a majority'],
    observe: (state, observation, now, policy) => {
      if (state.belief?.type !== 'provisional' || observation.type !== 'answered') {
        return observe(state, observation, now, policy)
      }
      const { previous } = state.belief
      const outcome = observe(state, observation, now, policy)
      const back: TopologyState = { ...outcome.state, belief: { type: 'confirmed', claim: previous, since: now } }
      return outcome.consequences.some(({ type }) => type === 'confirmed')
        ? {
            ...outcome,
            state: back,
            consequences: [{ type: 'rolled-back', from: state.belief.claim, to: previous }],
          }
        : outcome
    },
  },
  {
    name: 'the last answer is believed, whatever its epoch',
    breaks: ['no epoch is taken back without a majority', 'one sentinel alone is not believed'],
    observe: (state, observation, now, policy) => {
      const outcome = observe(state, observation, now, policy)
      if (observation.type !== 'answered' || observation.answer === 'unknown-name') return outcome
      if (outcome.state.belief?.type !== 'confirmed') return outcome
      return {
        ...outcome,
        state: { ...outcome.state, belief: { type: 'confirmed', claim: observation.answer, since: now } },
      }
    },
  },
  {
    name: 'one sentinel is believed against the others',
    breaks: ['one sentinel alone is not believed'],
    observe: (state, observation, now, policy) => {
      const isAnswer = observation.type === 'answered' && observation.answer !== 'unknown-name'
      return observe(isAnswer ? { ...state, promoted: observation.answer.address } : state, observation, now, policy)
    },
  },
  {
    name: 'any node that says it is master is believed',
    breaks: ['only a candidate that a sentinel has named is believed'],
    observe: (state, observation, now, policy) => {
      if (observation.type !== 'candidate-promoted') return observe(state, observation, now, policy)
      const { candidate } = observation
      const choices = [{ candidate, leader: 'nobody', at: now }]
      const phase = { type: 'failing-over', since: now, until: now + 1, reason: 'requested', choices } as const
      return observe({ ...state, phase }, observation, now, policy)
    },
  },
]
