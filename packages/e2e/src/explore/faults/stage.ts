import type { ClientPlace } from '../../cluster/network.js'
import type { LocalCluster } from '../../drivers/local/cluster.js'
import type { Plan } from '../plan/plan.js'
import type { PlayedFault } from '../record.js'
import type { ClientProcess } from '../run/client-process.js'
import type { Passwords } from '../run/passwords.js'
import type { Liar } from './liar.js'

/** What faults of the cluster act upon. */
export interface ClusterStage {
  readonly cluster: LocalCluster
  readonly client: { pause(): void; resume(): void }
  /** Where the client is, in a network whose links can be broken. */
  readonly place: ClientPlace | undefined
  /** Those of the client, where they can change. */
  readonly passwords: Passwords | undefined
  /** Aborted once the schedule is over: what is broken then is mended, and what has not come about is given up. */
  readonly over: AbortSignal
}

/** What all faults act upon. */
export interface Stage extends ClusterStage {
  readonly plan: Plan
  readonly client: ClientProcess
  readonly passwords: Passwords
  /** What the client takes for `sentinel-0`, where that is to lie. */
  readonly liar: Liar | undefined
}

/** What came of a fault: whom it hit, and what else there is to know. A fault that had to wait also says when it struck. */
export type Effect = Pick<PlayedFault, 'on' | 'link' | 'promoted' | 'detail'> & { readonly at?: number }
