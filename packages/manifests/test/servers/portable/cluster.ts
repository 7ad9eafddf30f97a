import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { openLink } from '../../../../e2e/src/clusters/link.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { fields } from '../../../../e2e/src/clusters/observe.js'
import { type LocalCluster, type LocalNode, type LocalOptions, startLocal } from '../../../../e2e/src/index.js'

export const SOON = { timeout: 30_000 }

/** Sentinel's own timers are longer than any test, so whatever happens is the work of the scripts. */
export const start = (options: LocalOptions = {}) =>
  startLocal({
    hooks: true,
    downAfterMs: 120_000,
    sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 10' },
    ...options,
    config: { appendonly: 'yes', 'min-replicas-to-write': '1', ...options.config },
  })

export const logOf = async (nodes: readonly LocalNode[]) =>
  (await Promise.all(nodes.map((node) => node.log()))).join('')

export const roleOf = async (cluster: LocalCluster, node: LocalNode) =>
  ((await cluster.command(node, 'ROLE')) as string[])[0]

/** The milliseconds since the quietest replica last replied. Sentinel promotes none that has been silent for 5 s. */
export const longestSilence = async (cluster: LocalCluster, sentinel: LocalNode) => {
  const replicas = (await cluster.command(sentinel, 'SENTINEL', 'REPLICAS', 'mymaster')) as unknown[]
  return Math.max(...replicas.map((replica) => Number(fields(replica)['last-ok-ping-reply'])))
}

/** Waits until the sentinels report another master, and returns it. */
export const successorOf = async (cluster: LocalCluster, old: LocalNode) => {
  await expect.poll(async () => (await cluster.findMaster()).name, SOON).not.toBe(old.name)
  return cluster.master
}

/**
 * Requests a failover while a write waits on the master, and returns how that write ends. The test pauses the master itself,
 * so that the result does not depend on how fast a busy machine starts the hook.
 */
export const failOverWithWaitingWrite = async (cluster: LocalCluster) => {
  const link = await openLink((cluster.master as ServerProcess).linkOptions)
  link.options.commandTimeout = SOON.timeout
  await link.call('CLIENT', 'PAUSE', 100_000, 'WRITE')
  const write = link.incr('waiting').catch((error: Error) => error.message)
  await cluster.failover()
  return { write: write.finally(() => link.disconnect()) }
}

/** Runs the hook of a sentinel as its listener does. */
export const runHook = (cluster: LocalCluster, sentinel: LocalNode, event: string, text: string, env = {}) =>
  promisify(execFile)(join(cluster.folder, 'scripts/failover-hook.sh'), [event, text], {
    cwd: join(cluster.folder, sentinel.name),
    env: { PATH: process.env.PATH, HOOK_CALLER: 'listener', ...env },
  })
