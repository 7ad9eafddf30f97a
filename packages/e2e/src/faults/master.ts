import type { WaitOptions } from '../base/wait.js'
import type { Cluster, ClusterNode } from '../clusters/cluster.js'
import { isPromotion } from '../clusters/events.js'
import type { Endpoint, NetworkFaults } from '../clusters/network.js'

/** A fault that causes a failover. Both functions receive the node that was the master before the fault. */
export interface MasterFault<C extends Cluster = Cluster> {
  inject(cluster: C, master: ClusterNode, signal?: AbortSignal): Promise<unknown>
  /** Brings the old master back, if the fault took it away. */
  heal?(cluster: C, master: ClusterNode): Promise<unknown>
}

export const killMaster: MasterFault = {
  inject: (cluster, master) => cluster.kill(master),
  heal: (cluster, master) => cluster.start(master),
}

export const freezeMaster: MasterFault = {
  inject: (cluster, master) => cluster.pause(master),
  heal: (cluster, master) => cluster.resume(master),
}

/** Sends `SENTINEL FAILOVER` to `via`, or to the first running sentinel. */
export const plannedFailover = (via?: ClusterNode): MasterFault => ({
  inject: (cluster, _master, signal) => cluster.failover({ ...(via && { via }), ...(signal && { signal }) }),
})

/** Cuts the master and `companions` off from everything else. */
export const isolateMaster = (...companions: readonly Endpoint[]): MasterFault<Cluster & NetworkFaults> => ({
  inject: (cluster, master) => cluster.isolate([master, ...companions]),
  heal: (cluster) => cluster.heal(),
})

/** The times of a failover, by `performance.now()`. */
export interface FailoverTimes {
  readonly injectedAt: number
  /** When a sentinel announced the promotion. */
  readonly promotedAt: number
}

export interface CauseFailoverOptions extends WaitOptions {
  /** Runs after the promotion. The fault lasts until it resolves. */
  readonly beforeHeal?: (times: FailoverTimes) => Promise<unknown>
}

/**
 * Injects a fault, waits up to `timeoutMs` for the promotion, and heals the fault. The caller decides whether to wait
 * for a healthy cluster afterwards.
 */
export const causeFailover = async <C extends Cluster>(
  cluster: C,
  fault: MasterFault<NoInfer<C>>,
  { beforeHeal, ...wait }: CauseFailoverOptions = {},
): Promise<FailoverTimes> => {
  const { master } = cluster
  const injectedAt = performance.now()
  await fault.inject(cluster, master, wait.signal)
  const promotion = await cluster.events.waitFor(isPromotion, { since: injectedAt, ...wait })
  const times = { injectedAt, promotedAt: promotion.at }
  await beforeHeal?.(times)
  await fault.heal?.(cluster, master)
  return times
}
