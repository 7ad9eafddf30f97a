import { setTimeout as sleep } from 'node:timers/promises'
import { published } from '../../../../../e2e/src/clusters/events.js'
import { waitUntilInSync } from '../../../../../e2e/src/faults/recovery.js'
import type { Endpoints, IsolateOptions, LocalCluster } from '../../../../../e2e/src/index.js'

/** Short timings, so that 50 failovers take minutes. */
export const TIMINGS = { downAfterMs: 1000, failoverTimeoutMs: 2000 }

export const BOTH_OPTIONS = { resend: 'once', durable: { replicas: 1 } } as const

/** How long a partition lasts after the sentinels have replaced the master. */
const SPLIT_MS = 300

const replaced = (cluster: LocalCluster, since: number): Promise<unknown> =>
  cluster.events.waitFor(published('+switch-master'), { since, timeoutMs: 30_000 })

/**
 * Kills the master, and waits until every replica is in sync again. It restarts only when the clients have `resumed`,
 * because ioredis would otherwise write to it before Sentinel has demoted it.
 */
export const killMaster = async (
  cluster: LocalCluster,
  resumed: () => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> => {
  // The caller has just seen an acknowledgement, which is when the fewest writes are in flight.
  await sleep(5 + Math.random() * 20, undefined, { signal })
  const [{ master }, since] = [cluster, performance.now()]
  await cluster.kill(master)
  await replaced(cluster, since)
  await resumed()
  await cluster.start(master)
  await waitUntilInSync({ cluster, over: signal })
}

/** Loses the master's replies for a moment, and then resets the connections. Resolves with `inFlight()` at that time. */
export const cutConnections = async (
  cluster: LocalCluster,
  clients: Endpoints,
  inFlight: () => number,
  signal: AbortSignal,
): Promise<number> => {
  await sleep(5 + Math.random() * 20, undefined, { signal })
  const { master } = cluster
  const heal = await cluster.isolate(master, { from: clients, direction: 'out' })
  await sleep(30, undefined, { signal })
  const caught = inFlight()
  await cluster.reset(master, clients)
  heal()
  return caught
}

/** Cuts off a side that includes the master until it has been replaced, and waits until every replica is in sync. */
export const partition = async (
  cluster: LocalCluster,
  side: Endpoints,
  options: IsolateOptions,
  signal: AbortSignal,
): Promise<void> => {
  const since = performance.now()
  const heal = await cluster.isolate(side, options)
  await replaced(cluster, since)
  await sleep(SPLIT_MS, undefined, { signal })
  heal()
  await waitUntilInSync({ cluster, over: signal })
}

/** What a caller knows of a call. */
export type Outcome = 'succeeded' | 'executed' | 'not-executed' | 'unknown'

export const outcomeOf = (call: Promise<unknown>): Promise<Outcome> =>
  call.then(
    () => 'succeeded',
    (error: { outcome?: Outcome }) => error.outcome ?? 'unknown',
  )

export const noOutcomes = (): Record<Outcome, number> => ({ succeeded: 0, executed: 0, 'not-executed': 0, unknown: 0 })

export const describeOutcomes = (outcomes: Readonly<Record<Outcome, number>>): string =>
  Object.entries(outcomes)
    .map(([outcome, calls]) => `${calls} ${outcome}`)
    .join(', ')
