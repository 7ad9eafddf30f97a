import type { Address } from '../../../src/base/address.js'
import type { Claim } from '../../../src/sentinels/answer.js'
import { observe } from '../../../src/topology/observe.js'
import {
  type Consequence,
  initialState,
  type Observation,
  type Policy,
  type TopologyState,
} from '../../../src/topology/state.js'

export const node = (n: number): Address => ({ host: `10.0.0.${n}`, port: 6379 })
export const claim = (n: number, epoch: number): Claim => ({ address: node(n), epoch })
export const POLICY: Policy = { fence: 'writes', fenceTimeoutMs: 2000, promote: 'early', confirmTimeoutMs: 3000 }
export const SENTINELS = ['s1', 's2', 's3'] as const

/** A topology and a clock, told one thing after the other. */
export class World {
  state: TopologyState
  now = 0
  readonly told: Consequence[] = []
  lookAgainAt: number | undefined

  readonly #policy: Policy

  constructor(askBudgetMs = 400, sentinels: readonly string[] = SENTINELS, policy: Policy = POLICY) {
    this.#policy = policy
    this.state = initialState(0, askBudgetMs)
    this.hear({ type: 'members', sentinels })
  }

  hear(observation: Observation): this {
    const { state, consequences, lookAgainAt } = observe(this.state, observation, this.now, this.#policy)
    this.state = state
    this.told.push(...consequences)
    this.lookAgainAt = lookAgainAt
    return this
  }

  answer(sentinel: string, answer: Claim | 'unknown-name'): this {
    return this.hear({ type: 'answered', sentinel, answer })
  }

  /** A sentinel names a new master, and that node proves that it was promoted. */
  proven(sentinel: string, answer: Claim): this {
    return this.answer(sentinel, answer).hear({ type: 'candidate-promoted', candidate: answer.address })
  }

  wait(ms: number): this {
    this.now += ms
    return this
  }

  /** Time passes, and each sentinel that can be reached says once more what it said last, as it does when it is asked. */
  pass(ms: number): this {
    this.wait(ms)
    for (const [sentinel, { status, statement }] of this.state.views)
      if (status === 'live' && statement.type === 'master') this.answer(sentinel, statement.claim)
    return this.hear({ type: 'time-passed' })
  }

  get master(): Address | undefined {
    return this.state.belief?.claim.address
  }

  get epoch(): number | undefined {
    return this.state.belief?.claim.epoch
  }

  tellings(type: Consequence['type']): Consequence[] {
    return this.told.filter((consequence) => consequence.type === type)
  }
}

/** All three sentinels agree on node 1 at epoch 1. */
export const settled = (policy: Partial<Policy> = {}): World => {
  const world = new World(400, SENTINELS, { ...POLICY, ...policy })
  for (const sentinel of SENTINELS) world.answer(sentinel, claim(1, 1))
  return world
}

/** A failover that somebody has asked for, with node 2 as the candidate. */
export const failingOver = (policy: Partial<Policy> = {}) =>
  settled(policy)
    .hear({ type: 'failover-started', master: node(1) })
    .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
