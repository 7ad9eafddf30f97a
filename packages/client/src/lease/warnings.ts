import { warnOnce } from '../base/warn.js'

/** How many sentinels this process has reached, how many are listed, and how many a failover needs. */
export interface SentinelCounts {
  readonly reached: number
  readonly listed: number
  readonly needed: number
}

/** Why the lease cannot work. */
export type Obstacle = 'permission' | SentinelCounts

const explain = (obstacle: Obstacle): string =>
  obstacle === 'permission'
    ? 'this Redis user may not call INFO or WAIT. Grant +info and +wait'
    : `this process has reached only ${obstacle.reached} of the ${obstacle.listed} listed sentinels, and a failover takes ` +
      `${obstacle.needed}. Let it reach each sentinel at its own address, remove stale ones with SENTINEL RESET`

export const warnLeaseOff = (masterName: string, obstacle: Obstacle): void =>
  warnOnce(
    'SWITCHMASTER_LEASE_OFF',
    `${masterName}: the write lease is off and does not limit the writes that a partition can lose, because ` +
      `${explain(obstacle)}, or set failover.isolation to 'serve'.`,
    `lease off ${masterName} ${obstacle === 'permission' ? obstacle : 'sentinels'}`,
  )
