import type { Address } from '../base/address.js'
import type { Pace } from '../base/clock.js'
import type { Prober } from '../promotion/probe.js'
import type { Translate } from '../sentinels/answer.js'
import type { Inspector } from '../server/inspector.js'
import type { UserPermissions } from '../server/permissions.js'
import type { Endpoint } from '../server/side-connection.js'
import type { Sightings } from '../server/sightings.js'

/** What the topology knows about the master. */
export interface MasterState {
  readonly master: Address | undefined
  readonly replicas: readonly Address[]
  readonly facts: { readonly sightings: Sightings }
  readonly switchedAt: number
  readonly isMasterSuspected: boolean
  readonly isFailingOver: boolean
  mayHaveFailedOver(at: number): boolean
  renewContact(): void
}

/** A client, with whose credentials a data node is asked. */
export interface NodeClient extends Prober {
  readonly username: string | undefined
  readonly permissions: UserPermissions
  endpoint(address: Address): Endpoint
}

export interface MonitorParts extends Pace {
  readonly state: MasterState
  readonly inspector: Inspector
  readonly translate: Translate
  readonly resyncTimeoutMs: number
  /** Whether the write lease has expired, even if it is waived. */
  readonly isPartitioned: () => boolean
}
