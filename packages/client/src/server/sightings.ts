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

const MOST_NAMED = 8

/** The recent states of a master's data nodes. They show how the replication histories descend from each other. */
export class Sightings {
  /** The latest node that was a master both before and after a restart, and when this process found that out. */
  restartedMaster: { readonly address: Address; readonly at: number } | undefined
  readonly #byState = new Map<string, Sighting>()
  /** The run IDs that the sentinels have given for their master, which this process may never have met. */
  readonly #named = new Map<string, Address>()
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
    const previous = this.#latestAt(address)
    const hasRestarted = previous
      ? previous.replication.role === 'master' && previous.runId !== runId
      : [...this.#named].some(([named, at]) => named !== runId && sameAddress(at, address))
    if (hasRestarted && replication.role === 'master') this.restartedMaster = { address, at: this.#clock.now() }
    this.#byState.set(state, sighting)
    const [oldest = state] = this.#byState.keys()
    if (this.#byState.size > MOST_SIGHTINGS) this.#byState.delete(oldest)
  }

  /** A sentinel knows its master by this run ID. It keeps that of an ended process until it has reached the next. */
  named(address: Address, runId: string): void {
    if (this.#named.has(runId)) return
    this.#named.set(runId, address)
    const [oldest = runId] = this.#named.keys()
    if (this.#named.size > MOST_NAMED) this.#named.delete(oldest)
    const latest = this.#latestAt(address)
    if (latest?.replication.role === 'master' && !this.all.some((each) => each.runId === runId))
      this.restartedMaster = { address, at: this.#clock.now() }
  }

  #latestAt(address: Address): Sighting | undefined {
    return this.all.findLast((each) => sameAddress(each.address, address))
  }
}
