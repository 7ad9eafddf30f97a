import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '@switchmaster/e2e'
import {
  causeFailover,
  freezeMaster,
  isolateMaster,
  killMaster,
  type MasterFault,
  plannedFailover,
} from '@switchmaster/e2e/internal'

/** The place of the clients in a network that can be partitioned. */
export const PLACE = 'application'

/** How long a partition lasts after the promotion. */
const SPLIT_MS = 500

/** A fault of the harness, with the texts and times of its round. */
export interface Fault extends MasterFault<LocalCluster> {
  readonly name: string
  readonly title: string
  /** The line that announces the fault. */
  readonly action: string
  /** The longest time to wait for the clients to write to the new master. */
  readonly observeMs: number
  /** For a partition: about how long it lasts. It needs a proxied network, and the observation begins at its end. */
  readonly partitionMs?: number
}

export const FAULTS: readonly Fault[] = [
  {
    name: 'planned',
    title: 'Planned failover',
    action: 'SENTINEL FAILOVER',
    observeMs: 8_000,
    ...plannedFailover(),
  },
  {
    name: 'kill -9',
    title: 'Master crash',
    action: 'kill -9',
    observeMs: 8_000,
    ...killMaster,
  },
  {
    name: 'frozen master',
    title: 'Frozen master',
    action: 'kill -STOP',
    observeMs: 10_000,
    ...freezeMaster,
  },
  {
    name: 'partition',
    title: 'Network partition',
    action: 'master and clients are cut off',
    observeMs: 4_000,
    partitionMs: 5_000,
    inject: async (cluster, _master, signal) =>
      causeFailover(cluster, isolateMaster(await cluster.place(PLACE)), {
        timeoutMs: 20_000,
        ...(signal && { signal }),
        beforeHeal: () => sleep(SPLIT_MS, undefined, { signal }),
      }),
  },
]
