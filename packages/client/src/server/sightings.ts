import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import type { Persistence } from './persistence.js'
import type { ReplicationInfo } from './replication.js'

/** A node's place in the history of its data. */
export type Position = Pick<ReplicationInfo, 'role' | 'history' | 'offset' | 'formerHistory' | 'formerEnd'>

export const hasParent = ({ formerEnd }: Pick<Position, 'formerEnd'>): boolean => formerEnd > 0

/** What a data node said of itself when this process first saw it in one role and history. */
export interface Sighting {
  readonly address: Address
  readonly runId: string
  readonly replication: Position
  readonly persistence?: Persistence | undefined
}

/** A server's description, which lacks these fields if the user may not call INFO. */
type Description = Pick<Sighting, 'address' | 'persistence'> & {
  readonly runId?: string | undefined
  readonly replication?: Position | undefined
  readonly hasLoaded?: boolean | undefined
}

const MOST_SIGHTINGS = 128

/** The recent states of a master's data nodes. They show how the replication histories descend from each other. */
export class Sightings {
  /** The latest node that was seen as a master both before and after a restart, and when it was seen again. */
  restartedMaster: { readonly address: Address; readonly at: number } | undefined
  readonly #byState = new Map<string, Sighting>()
  readonly #clock: Clock

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The oldest is first. */
  get all(): readonly Sighting[] {
    return [...this.#byState.values()]
  }

  add({ address, runId, replication, persistence, hasLoaded }: Description): void {
    // A server takes its history from the file that it loads.
    if (!runId || !replication || hasLoaded === false) return
    const state = `${runId} ${replication.role} ${replication.history}`
    if (this.#byState.get(state)?.persistence) return
    const sighting = { address, runId, replication, persistence }
    const previous = this.all.findLast((each) => sameAddress(each.address, address))
    if (previous?.replication.role === 'master' && replication.role === 'master' && previous.runId !== runId)
      this.restartedMaster = { address, at: this.#clock.now() }
    this.#byState.set(state, sighting)
    const [oldest = state] = this.#byState.keys()
    if (this.#byState.size > MOST_SIGHTINGS) this.#byState.delete(oldest)
  }
}
