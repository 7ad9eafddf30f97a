import { type Address, sameAddress } from '../base/address.js'
import type { Claim } from '../sentinels/answer.js'
import type { UnheardSentinel } from '../sentinels/members.js'
import type { Belief, Choice, Consequence, Foretold, Observation, Phase, TopologyState } from './state.js'

type FailingOver = Extract<Phase, { type: 'failing-over' }>

/**
 * A failover of which nothing more is heard for this long is over. Sentinel goes on for up to twice its
 * `failover-timeout` (6 minutes) where the candidate does not answer; whoever leads it says so in the end, if it lives.
 */
export const SILENCE_MS = 30_000

/** A choice is followed by the promotion within a tick of Sentinel's timer: what is older is through. */
const FORETOLD_MS = 1000

/** Who is to be the next master, by the last word of it. */
export const choiceOf = (phase: Phase): Choice | undefined =>
  phase.type === 'failing-over' ? phase.choices.at(-1) : undefined

/** The sentinels that lead a failover to this node. */
export const leadersTo = (candidate: Address, phase: Phase): readonly string[] =>
  phase.type === 'failing-over'
    ? phase.choices.flatMap((choice) => (sameAddress(choice.candidate, candidate) ? [choice.leader] : []))
    : []

/**
 * Whether an event is about another master than the one that is believed: it comes late then, or before the answer that
 * names that master. But a sentinel that has not heard of the last switch may replace the master before once more, by yet
 * another node, and its failover counts: it has the newer epoch.
 */
export const isAboutAnother = ({ belief, replaced, views }: TopologyState, observation: Observation): boolean => {
  if (belief === undefined) return 'master' in observation
  const { address } = belief.claim
  if (observation.type === 'announced') return !sameAddress(observation.to, address)
  if (!('master' in observation)) return false
  if (sameAddress(observation.master, address)) return false
  if (observation.type !== 'candidate-seen' || sameAddress(observation.candidate, address)) return true
  const statement = views.get(observation.sentinel)?.statement
  const hasHeard = statement?.type === 'master' && sameAddress(statement.claim.address, address)
  return (
    hasHeard || !sameAddress(observation.master, belief.type === 'provisional' ? belief.previous.address : replaced)
  )
}

/**
 * Whether a promotion begins for which writes wait already. A leader that stood still after its choice promotes when nobody
 * waits any more: that is as good as a new choice.
 */
export const isAwaited = ({ phase, fence }: TopologyState, observation: Observation, now: number): boolean =>
  observation.type === 'candidate-seen' &&
  observation.by === 'promotion' &&
  sameAddress(choiceOf(phase)?.candidate, observation.candidate) &&
  fence.type === 'closed' &&
  now < fence.until

/**
 * Whether the master is back too late. Its failover goes on once there is a candidate, or a replica has been promoted of
 * which nobody has said so: the sentinel that leads it is not heard.
 */
export const isBackTooLate = (
  { phase, promoted, belief }: TopologyState,
  { type }: Observation,
  now: number,
): boolean =>
  type === 'master-back' &&
  phase.type === 'failing-over' &&
  now < phase.until &&
  (phase.choices.length > 0 || (promoted !== undefined && !sameAddress(promoted, belief?.claim.address)))

/**
 * Whether a promotion may come without a word before, so that the replicas themselves have to tell: where a sentinel that
 * may lead a failover is not heard, or where one is under way whose candidate nobody has named. Its leader's word may be
 * lost, or late.
 */
export const mayComeUnannounced = (phase: Phase, unheard: readonly UnheardSentinel[]): boolean =>
  unheard.length > 0 || (phase.type === 'failing-over' && phase.choices.length === 0)

/** How far the sentinels have got with replacing the master, after one more thing was heard. */
export const phaseAfter = (before: Phase, observation: Observation, now: number, told: Consequence[]): Phase => {
  const phase = before.type === 'failing-over' && now >= before.until ? ended(before, told) : before
  const begun = (reason: FailingOver['reason']): FailingOver => {
    const until = now + SILENCE_MS
    if (phase.type === 'failing-over') return { ...phase, until }
    told.push({ type: 'failover-detected' })
    return { type: 'failing-over', since: now, reason, until, choices: [] }
  }
  switch (observation.type) {
    case 'master-down':
      return { ...begun('master-down'), reason: 'master-down' }
    case 'failover-started':
      return begun('requested')
    case 'candidate-seen': {
      const { candidate, sentinel: leader, by } = observation
      const failingOver = begun('requested')
      const { choices } = failingOver
      if (by === 'answer' && choices.some((choice) => sameAddress(choice.candidate, candidate))) return failingOver
      // Each failover chooses once: the same candidate again is that of a new one.
      told.push({ type: 'candidate-selected', candidate })
      return { ...failingOver, choices: [...without(choices, leader), { candidate, leader, at: now }] }
    }
    case 'master-back':
      return ended(phase, told)
    case 'failover-ended': {
      // So says every sentinel that was not elected as well, up to ten seconds after another one was.
      return choiceOf(phase) ? withdrawnBy(observation.sentinel, phase, told) : ended(phase, told)
    }
    case 'forgotten':
    // It names the master that is believed: what it had chosen itself may be promoted yet, and nobody will confirm it.
    case 'announced':
      return withdrawnBy(observation.sentinel, phase, told)
    default:
      return phase
  }
}

/** What is remembered of the events that are about another master than the believed one. */
export const foretoldAfter = (
  foretold: Foretold | undefined,
  observation: Observation,
  now: number,
): Foretold | undefined => {
  // An answer comes with the master that it is about, and foretells nothing.
  if (observation.type === 'candidate-seen' && observation.by !== 'answer') return { choice: observation, at: now }
  const isOff = observation.type === 'failover-ended' && sameAddress(observation.master, foretold?.choice.master)
  return isOff ? undefined : foretold
}

/**
 * Where another master is at from now on. One that comes with a new epoch may be on its way out already: a program that was
 * busy hears of the second failover before it has asked who the first one has made master. The same holds for the first
 * master that a process finds, however long its discovery took.
 */
export const phaseOf = (
  { type, claim: master }: Belief,
  before: Claim | undefined,
  foretold: Foretold | undefined,
  now: number,
  told: Consequence[],
): Phase => {
  if (foretold === undefined || !sameAddress(foretold.choice.master, master.address)) return { type: 'steady' }
  const isLeaving =
    before === undefined || ((type === 'provisional' || master.epoch > before.epoch) && now < foretold.at + FORETOLD_MS)
  return isLeaving ? phaseAfter({ type: 'steady' }, foretold.choice, now, told) : { type: 'steady' }
}

const without = (choices: readonly Choice[], leader: string): readonly Choice[] =>
  choices.filter((choice) => choice.leader !== leader)

/** A sentinel gives up what it had chosen. That of another one goes on. */
const withdrawnBy = (leader: string, phase: Phase, told: Consequence[]): Phase => {
  if (phase.type === 'steady') return phase
  const choices = without(phase.choices, leader)
  if (choices.length === phase.choices.length) return phase
  return choices.length > 0 ? { ...phase, choices } : ended(phase, told)
}

const ended = (phase: Phase, told: Consequence[]): Phase => {
  if (phase.type === 'failing-over') told.push({ type: 'aborted' })
  return { type: 'steady' }
}
