import { type Address, sameAddress } from '../base/address.js'
import { healthOf, mayBeUp } from '../sentinels/replica-health.js'
import type { MasterWatch } from '../topology/master-watch.js'
import { chooseReplica } from './replica-choice.js'
import type { ClientSettings } from './settings.js'

/** Whom a client is for: the master, any replica that is up, or the master where there is none (`slave-master`). */
export class Aim {
  readonly #watch: MasterWatch
  readonly #settings: ClientSettings

  constructor(watch: MasterWatch, settings: ClientSettings) {
    this.#watch = watch
    this.#settings = settings
  }

  /** The node to connect to; `avoided` has just failed, and is taken only where there is no other. */
  choose(avoided: Address | undefined): Address | undefined {
    const { role, preferredSlaves: preferred, random } = this.#settings
    if (role === 'master') return this.#watch.master
    const fallback = role === 'slave-master' ? this.#watch.master : undefined
    const replicas = this.#watch.replicas.filter((replica) => !fallback || healthOf(replica) === 'up')
    return chooseReplica({ replicas, preferred, avoided, random: random() }) ?? fallback
  }

  /** Whether there is any, without a look at who is preferred. */
  get exists(): boolean {
    if (this.#settings.role !== 'slave' && this.#watch.master !== undefined) return true
    if (this.#settings.role === 'master') return false
    return this.#watch.replicas.some(mayBeUp)
  }

  isMetBy(address: Address): boolean {
    if (this.#settings.role !== 'slave' && sameAddress(address, this.#watch.master)) return true
    if (this.#settings.role === 'master') return false
    return this.#watch.replicas.some((replica) => mayBeUp(replica) && sameAddress(address, replica))
  }
}
