import type { Consequence, Observation, TopologyState } from '../../../../src/topology/state.js'
import type { Client } from '../client/client.js'
import type { Trace } from '../world/trace.js'
import { BeliefJudge, type Report } from './belief-judge.js'
import { FenceJudge } from './fence-judge.js'
import { Hearsay } from './hearsay.js'
import type { Violations } from './violations.js'

/** Looks over one client's shoulder: everything that it hears and decides is held against the invariants. */
export class Judge {
  readonly #client: Client
  readonly #add: Report
  readonly #hearsay: Hearsay
  readonly #belief: BeliefJudge
  readonly #fence: FenceJudge
  /** How often each consequence was drawn. */
  readonly tally = new Map<Consequence['type'], number>()

  constructor(client: Client, violations: Violations, trace: Trace) {
    this.#client = client
    const { name } = client.process
    this.#add = (invariant: string, what: string) => {
      trace.note(name, `VIOLATES ${invariant}: ${what}`)
      violations.add(invariant, `${name}: ${what}`)
    }
    const add = this.#add
    this.#hearsay = new Hearsay()
    this.#belief = new BeliefJudge(client, this.#hearsay, add)
    this.#fence = new FenceJudge(client, this.#hearsay, add)
  }

  observed(before: TopologyState, observation: Observation, consequences: readonly Consequence[]): void {
    this.#hearsay.hear(observation)
    for (const consequence of consequences) {
      const { type } = consequence
      this.tally.set(type, (this.tally.get(type) ?? 0) + 1)
      if (type === 'put-aside' && consequence.reason === 'contradicts')
        this.#hearsay.hear({ type: 'lost', sentinel: consequence.sentinel })
    }
    this.#belief.observed(before, observation, consequences)
    this.#fence.observed(before)
  }

  sampled(): void {
    this.#fence.sampled()
  }

  lent(): void {
    const { leadsTo } = this.#client.connection.connector
    if (leadsTo !== 'right') this.#add('a pool lends connections to the master', `it leads to ${leadsTo}`)
  }
}
