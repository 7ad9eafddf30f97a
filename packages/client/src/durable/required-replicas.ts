import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import type { ReplicaCount } from '../options/once.js'

/** After `SENTINEL RESET`, a sentinel lists no replicas until its next INFO, which comes within 10 seconds. */
const REDISCOVERY_MS = 15_000

export const replicasFor = (count: ReplicaCount, known: number): number => {
  if (typeof count === 'number') return count
  return Math.max(1, count === 'all' ? known : Math.ceil(known / 2))
}

interface Watch {
  readonly master: Address | undefined
  readonly replicas: readonly Address[]
  readonly facts: { readonly isProvisional: boolean }
}

/** While a failover spreads, the lists name the new master, first in place of the old one and then beside it. */
const countReplicas = ({ master, replicas, facts }: Watch): number =>
  replicas.filter((replica) => facts.isProvisional || !sameAddress(replica, master)).length

/** Turns `'majority'` and `'all'` into a number. A shorter list of replicas counts only once it has lasted. */
export class RequiredReplicas {
  readonly #watch: Watch | undefined
  readonly #clock: Clock
  #known = 0
  #fewerSince: number | undefined

  constructor(watch: Watch | undefined, clock: Clock) {
    this.#watch = watch
    this.#clock = clock
  }

  for(count: ReplicaCount): number {
    if (typeof count !== 'number') this.observe()
    return replicasFor(count, this.#known)
  }

  observe(): void {
    const [listed, now] = [this.#watch ? countReplicas(this.#watch) : 0, this.#clock.now()]
    this.#fewerSince = listed < this.#known ? (this.#fewerSince ?? now) : undefined
    if (this.#fewerSince === undefined || now - this.#fewerSince >= REDISCOVERY_MS) this.#known = listed
  }
}
