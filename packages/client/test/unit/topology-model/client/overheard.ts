import { type Address, formatAddress, sameAddress } from '../../../../src/base/address.js'
import type { Claim } from '../../../../src/sentinels/answer.js'
import { witnessOf } from '../../../../src/topology/believe.js'
import { choiceOf } from '../../../../src/topology/phase.js'
import { type Consequence, initialState, type Observation, type TopologyState } from '../../../../src/topology/state.js'
import type { World } from '../../../../src/topology/surroundings.js'
import type { Process } from '../world/process.js'
import type { Trace } from '../world/trace.js'

type Observe = World['observe']

/** Called after each observation, before the client acts on it. */
type Listener = (before: TopologyState, observation: Observation, consequences: readonly Consequence[]) => void

/** What a client's `MasterWatch` hears and believes: stands between it and `observe`. */
export class Overheard {
  state: TopologyState = initialState(0, 0)
  readonly #process: Process
  readonly #trace: Trace
  readonly #decide: Observe
  readonly #addresses: readonly Address[]
  readonly #listener: Listener

  constructor(process: Process, trace: Trace, decide: Observe, addresses: readonly Address[], listener: Listener) {
    this.#process = process
    this.#trace = trace
    this.#decide = decide
    this.#addresses = addresses
    this.#listener = listener
  }

  readonly observe: Observe = (before, observation, now, policy) => {
    const outcome = this.#decide(before, observation, now, policy)
    this.state = outcome.state
    if (this.#trace.isKept) this.#note(observation, outcome.consequences)
    this.#listener(before, observation, outcome.consequences)
    if (!outcome.consequences.some(({ type }) => type === 'candidate-selected')) return outcome
    const { belief, phase } = outcome.state
    const candidate = choiceOf(phase)?.candidate
    const known = [belief?.claim.address, candidate, witnessOf(outcome.state, policy)?.address]
    const stranger = this.#addresses.find((address) => !known.some((one) => sameAddress(address, one)))
    if (stranger === undefined) return outcome
    // That another node calls itself master, too, must not matter to anybody.
    const rumour = this.observe(outcome.state, { type: 'candidate-promoted', candidate: stranger }, now, policy)
    return { ...rumour, consequences: [...outcome.consequences, ...rumour.consequences] }
  }

  #note(observation: Observation, consequences: readonly Consequence[]): void {
    const told = consequences.filter(({ type }) => type !== 'ask')
    if (observation.type === 'time-passed' && told.length === 0) return
    const follows = told.length === 0 ? '' : ` => ${told.map((consequence) => show(consequence)).join(', ')}`
    this.#trace.note(this.#process.name, `observes ${show(observation)}${follows}`)
  }
}

const showClaim = ({ address, epoch }: Claim): string => `${formatAddress(address)}@${epoch}`

/** An observation or a consequence in a few words. */
const show = ({ type, ...rest }: { readonly type: string }): string =>
  [
    type,
    ...Object.entries(rest).map(([name, value]: [string, unknown]) => {
      if (typeof value !== 'object' || value === null) return `${name}=${String(value)}`
      if ('epoch' in value) return `${name}=${showClaim(value as Claim)}`
      return 'host' in value ? `${name}=${formatAddress(value as Address)}` : `${name}=${JSON.stringify(value)}`
    }),
  ].join(' ')
