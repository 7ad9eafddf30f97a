import { monotonicNow } from '../base/clock.js'
import { messageOf } from '../base/errors.js'
import { until } from '../base/wait.js'
import { problemsOf } from '../clusters/health.js'
import type { LocalCluster } from '../clusters/local/cluster.js'
import { isPaused } from '../clusters/local/pauses.js'
import type { ServerProcess } from '../clusters/local/server-process.js'
import { observe } from '../clusters/observe.js'
import type { FaultContext, FaultEffect } from './context.js'

/** Whether the cluster became healthy by itself once all faults were over. */
export interface HealthReport {
  readonly kind: 'health'
  /** When the last fault was over. */
  readonly since: number
  readonly at: number
  /** One line each. Empty: healthy. */
  readonly problems: readonly string[]
  /** Of a cluster that did not heal in time: what was seen last, and the last lines that each server wrote. */
  readonly said?: string
}

/** What a cluster may take to heal by itself. */
const HEALTHY_WITHIN_MS = 60_000

/** Starts what is still down, and lets what is still frozen go on: a fault that failed half-way may have left it so. */
export const restoreServers = async (cluster: LocalCluster): Promise<void> => {
  await Promise.allSettled(
    [...cluster.sentinels, ...cluster.nodes].map((server) => {
      if (server.state === 'stopped') return cluster.start(server)
      return server.state === 'paused' ? cluster.resume(server) : undefined
    }),
  )
}

/** A hook that is 10 s late and then waits for Sentinel has finished by this time. */
const HOOKS_WITHIN_MS = 30_000

/** Gives late hooks the time to do harm, and pauses the time to expire. The judge decides about a pause that remains. */
export const awaitHooks = async (cluster: LocalCluster, signal: AbortSignal): Promise<void> => {
  const isOver = async (): Promise<true | undefined> => {
    if ((cluster.sentinels as readonly ServerProcess[]).some((one) => one.hookPids().length > 0)) return undefined
    const paused = await Promise.all((cluster.nodes as readonly ServerProcess[]).map(isPaused))
    return !paused.includes(true) || undefined
  }
  await until(isOver, { timeoutMs: HOOKS_WITHIN_MS, everyMs: 250, what: 'the hooks to finish', signal }).catch(() =>
    signal.throwIfAborted(),
  )
}

const findProblems = async (cluster: LocalCluster): Promise<readonly string[]> => {
  const ask: LocalCluster['command'] = (node, name, ...args) => cluster.command(node, name, ...args)
  return problemsOf(await observe(ask, [...cluster.nodes, ...cluster.sentinels], cluster.masterName))
}

/** Waits for the cluster to recover by itself. The harness only makes the sentinels poll more often. */
export const waitForRecovery = async (cluster: LocalCluster, signal: AbortSignal): Promise<HealthReport> => {
  const since = monotonicNow()
  try {
    await cluster.waitHealthy({ timeoutMs: HEALTHY_WITHIN_MS, hurry: true, signal })
    return { kind: 'health', since, at: monotonicNow(), problems: [] }
  } catch (error) {
    signal.throwIfAborted()
    return { kind: 'health', since, at: monotonicNow(), problems: await findProblems(cluster), said: messageOf(error) }
  }
}

const IN_SYNC_WITHIN_MS = 60_000

/** Waits until the cluster is healthy and every replica receives writes, which after a full resync takes up to a second more. */
export const waitUntilInSync = async ({
  cluster,
  over: signal,
}: Pick<FaultContext, 'cluster' | 'over'>): Promise<FaultEffect> => {
  await cluster.waitHealthy({ timeoutMs: IN_SYNC_WITHIN_MS, hurry: true, signal })
  const { master, replicas } = cluster
  const isInSync = async (): Promise<true | undefined> => {
    // WAIT covers only what its own connection has written.
    await cluster.command(master, 'PUBLISH', 'switchmaster:settled', '')
    return (await cluster.command(master, 'WAIT', replicas.length, 200)) === replicas.length || undefined
  }
  await until(isInSync, { timeoutMs: IN_SYNC_WITHIN_MS, what: 'all replicas to be in sync', signal })
  return { on: [master.name] }
}
