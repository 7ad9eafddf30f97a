import type { Clock } from '../base/clock.js'
import type { Random } from '../base/random.js'
import type { PooledRedis } from './connection.js'

/** All that a pool has from outside. The simulation has its own. */
export interface PoolSurroundings {
  readonly clock: Clock
  readonly random: Random
  /** Never connected: holds the options, and the topology. A pool that closes gets it where no other can be made. */
  readonly template: PooledRedis
  /** Makes a client that connects when it is told to. Throws where there can be none now. */
  readonly make: () => PooledRedis
}
