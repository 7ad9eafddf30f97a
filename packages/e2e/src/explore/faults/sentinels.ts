import type { EventMatch } from '../../cluster/events.js'
import { majorityOf } from '../../cluster/master.js'
import type { FaultOf } from '../plan/fault.js'
import { last } from './lasting.js'
import type { ClusterStage, Effect, Stage } from './stage.js'
import { NOBODY, sentinelAt } from './targets.js'

export const failover = async ({ cluster, over }: ClusterStage, { by }: FaultOf<'failover'>): Promise<Effect> => {
  await cluster.failover({ via: sentinelAt(cluster, by), signal: over, timeoutMs: 3_000 })
  return { on: [by] }
}

export const resetSentinel = async (
  { cluster }: ClusterStage,
  { sentinel }: FaultOf<'reset-sentinel'>,
): Promise<Effect> => {
  await cluster.command(sentinelAt(cluster, sentinel), 'SENTINEL', 'RESET', cluster.masterName)
  return { on: [sentinel] }
}

/** Says something to all sentinels that run. */
const tellAll = async ({ cluster }: ClusterStage, ...words: readonly (string | number)[]): Promise<void> => {
  const running = cluster.sentinels.filter(({ state }) => state === 'running')
  await Promise.all(running.map((sentinel) => cluster.command(sentinel, 'SENTINEL', ...words)))
}

export const setSentinels = async (
  stage: ClusterStage,
  { name, value, forMs }: FaultOf<'set-sentinels'>,
): Promise<Effect> => {
  const { cluster, over } = stage
  const first = sentinelAt(cluster, 'sentinel-0')
  const fields = (await cluster.command(first, 'SENTINEL', 'MASTER', cluster.masterName)) as string[]
  const before = fields[fields.indexOf(name) + 1] ?? ''
  await tellAll(stage, 'SET', cluster.masterName, name, value)
  await last(forMs, over)
  await tellAll(stage, 'SET', cluster.masterName, name, before)
  return { on: cluster.sentinels.map((sentinel) => sentinel.name) }
}

export const crashLeader = async (stage: ClusterStage): Promise<Effect> => {
  const { cluster, over } = stage
  const since = performance.now()
  await tellAll(stage, 'SIMULATE-FAILURE', 'crash-after-promotion')
  const isCrash: EventMatch = (event) => event.kind === 'exit' && event.node.startsWith('sentinel-')
  const crash = await cluster.events.waitFor(isCrash, { since, timeoutMs: 60_000, signal: over }).catch(() => undefined)
  // Whoever leads next is to live. Each call forgets what was asked for before, and this one asks for nothing.
  await tellAll(stage, 'SIMULATE-FAILURE', 'help')
  return crash?.kind === 'exit' ? { on: [crash.node] } : NOBODY
}

export const forgetMaster = async (stage: Stage, { sentinel, forMs }: FaultOf<'forget-master'>): Promise<Effect> => {
  const { cluster, over } = stage
  const node = sentinelAt(cluster, sentinel)
  const { host, port } = cluster.master
  // Done all the same where the answer comes too late.
  await cluster.command(node, 'SENTINEL', 'REMOVE', cluster.masterName).catch(() => {})
  await last(forMs, over)
  const { sentinels, downAfterMs, failoverTimeoutMs } = stage.settings
  await cluster.command(node, 'SENTINEL', 'MONITOR', cluster.masterName, host, port, majorityOf(sentinels))
  const settings = ['down-after-milliseconds', downAfterMs, 'failover-timeout', failoverTimeoutMs] as const
  await cluster.command(node, 'SENTINEL', 'SET', cluster.masterName, ...settings)
  return { on: [sentinel], detail: `${host}:${port}` }
}
