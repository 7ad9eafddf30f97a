import { type Address, formatAddress } from '../base/address.js'
import { Probe, type Prober } from '../promotion/probe.js'
import { PromotionWatch } from '../promotion/promotion-watch.js'
import { RoleWatch } from '../promotion/role-watch.js'
import type { Observation } from './observation.js'
import type { World } from './surroundings.js'

/** The cause that events carry for what a node has said itself. */
export const causeOf = (node: Address): string => `ROLE of ${formatAddress(node)}`

/** The three ways in which data nodes are asked about a promotion. Their answers become observations. */
export class NodeWatches {
  /** Asks the announced candidate until it is promoted. */
  readonly candidate: Probe
  /** Notices a promotion that nobody has announced. */
  readonly promotions: PromotionWatch
  /** Asks the candidates of a stalled failover. */
  readonly roles: RoleWatch

  constructor(
    prober: () => Prober | undefined,
    world: Pick<World, 'clock' | 'random'>,
    observe: (observation: Observation, cause: string) => void,
  ) {
    this.candidate = new Probe(prober, world.clock, (candidate) =>
      observe({ type: 'candidate-promoted', candidate }, causeOf(candidate)),
    )
    this.promotions = new PromotionWatch(prober, world, (replica) =>
      observe({ type: 'replica-promoted', replica }, causeOf(replica)),
    )
    this.roles = new RoleWatch(prober, world.clock, (candidate, role) =>
      observe({ type: 'candidate-role', candidate, role }, causeOf(candidate)),
    )
  }

  stop(): void {
    this.candidate.stop()
    this.promotions.watch([])
    this.roles.watch([])
  }
}
