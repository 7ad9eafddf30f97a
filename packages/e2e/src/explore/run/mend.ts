import { problemsOf } from '../../drivers/health.js'
import type { LocalCluster } from '../../drivers/local/cluster.js'
import type { ServerProcess } from '../../drivers/local/process.js'
import { observe } from '../../drivers/observe.js'
import { messageOf } from '../../errors.js'
import { monotonicNow } from '../../pod/monotonic.js'
import { until } from '../../until.js'
import type { HealthReport } from '../record.js'
import { isPaused } from './pauses.js'

/** What a cluster may take to heal by itself. */
const HEALTHY_WITHIN_MS = 60_000

/** Starts what is still down, and lets what is still frozen go on: a fault that failed half-way may have left it so. */
export const mend = async (cluster: LocalCluster): Promise<void> => {
  await Promise.allSettled(
    [...cluster.sentinels, ...cluster.nodes].map((server) => {
      if (server.state === 'stopped') return cluster.start(server)
      return server.state === 'paused' ? cluster.resume(server) : undefined
    }),
  )
}

/** A hook that is 10 s late and then stands by has finished by this time. */
const HOOKS_WITHIN_MS = 30_000

/** Gives late hooks the time to do harm, and pauses the time to expire. The judge decides about a pause that remains. */
export const awaitHooks = async (cluster: LocalCluster, signal: AbortSignal): Promise<void> => {
  const isOver = async (): Promise<true | undefined> => {
    if ((cluster.sentinels as readonly ServerProcess[]).some((one) => one.scriptPids().length > 0)) return undefined
    const paused = await Promise.all((cluster.nodes as readonly ServerProcess[]).map(isPaused))
    return !paused.includes(true) || undefined
  }
  await until(isOver, { timeoutMs: HOOKS_WITHIN_MS, everyMs: 250, what: 'the hooks to finish', signal }).catch(() =>
    signal.throwIfAborted(),
  )
}

const look = async (cluster: LocalCluster): Promise<readonly string[]> => {
  const ask: LocalCluster['command'] = (node, name, ...args) => cluster.command(node, name, ...args)
  return problemsOf(await observe(ask, [...cluster.nodes, ...cluster.sentinels], cluster.masterName))
}

/** Waits for the cluster to heal; nobody helps it, but its sentinels look more often. */
export const heal = async (cluster: LocalCluster, signal: AbortSignal): Promise<HealthReport> => {
  const since = monotonicNow()
  try {
    await cluster.waitHealthy({ timeoutMs: HEALTHY_WITHIN_MS, hurry: true, signal })
    return { kind: 'health', since, at: monotonicNow(), problems: [] }
  } catch (error) {
    signal.throwIfAborted()
    return { kind: 'health', since, at: monotonicNow(), problems: await look(cluster), said: messageOf(error) }
  }
}
