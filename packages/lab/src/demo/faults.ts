import { setTimeout as sleep } from 'node:timers/promises'
import { type LocalCluster as Cluster, type ClusterNode, isPromotion } from '@switchmaster/e2e'

/** The place of the clients in a network that can be partitioned. */
export const PLACE = 'application'

/** How long a partition lasts after the promotion. */
const SPLIT_MS = 500

/** Something that goes wrong with the master, and how it is put right again. */
export interface Fault {
  readonly name: string
  readonly title: string
  /** What is done, in the words of whoever would do it. */
  readonly deed: string
  /** The longest time to wait for the clients to write to the new master. */
  readonly observeMs: number
  /** For a partition: about how long it lasts. It needs a proxied network, and the observation begins at its end. */
  readonly partitionMs?: number
  inflict(cluster: Cluster, master: ClusterNode, signal: AbortSignal): Promise<void>
  /** Brings the old master back. */
  undo(cluster: Cluster, master: ClusterNode): Promise<void>
}

export const FAULTS: readonly Fault[] = [
  {
    name: 'planned failover',
    title: 'Planned failover',
    deed: 'SENTINEL FAILOVER',
    // The sentinels let a healthy old master go on for 11 s before they turn it into a replica.
    observeMs: 12_000,
    inflict: (cluster, _master, signal) => cluster.failover({ signal }),
    undo: async () => {},
  },
  {
    name: 'kill -9',
    title: 'Master crash',
    deed: 'kill -9',
    observeMs: 8_000,
    inflict: (cluster, master) => cluster.kill(master, 'SIGKILL'),
    undo: (cluster, master) => cluster.start(master),
  },
  {
    name: 'frozen master',
    title: 'Frozen master',
    deed: 'kill -STOP',
    observeMs: 10_000,
    inflict: (cluster, master) => cluster.pause(master),
    undo: (cluster, master) => cluster.resume(master),
  },
  {
    name: 'partition',
    title: 'Network partition',
    deed: 'master and clients are cut off',
    observeMs: 4_000,
    partitionMs: 5_000,
    inflict: async (cluster, master, signal) => {
      const since = performance.now()
      await cluster.isolate([master, await cluster.place(PLACE)])
      await cluster.events.waitFor(isPromotion, { since, timeoutMs: 20_000, signal })
      await sleep(SPLIT_MS, undefined, { signal })
      await cluster.heal()
    },
    undo: async () => {},
  },
]
