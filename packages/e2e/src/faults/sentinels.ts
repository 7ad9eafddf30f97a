import { messageOf } from '../base/errors.js'
import { sleepOrAbort, until } from '../base/wait.js'
import type { EventMatch } from '../clusters/events.js'
import { isDisconnect, isReplyTimeout } from '../clusters/link.js'
import { majorityOf } from '../clusters/master.js'
import type { ClientFaultContext, FaultContext, FaultEffect } from './context.js'
import type { FaultOf } from './fault.js'
import { NO_TARGET, sentinelAt } from './targets.js'

export const failover = async ({ cluster, over }: FaultContext, { by }: FaultOf<'failover'>): Promise<FaultEffect> => {
  await cluster.failover({ via: sentinelAt(cluster, by), signal: over, timeoutMs: 3_000 })
  return { on: [by] }
}

export const resetSentinel = async (
  { cluster }: FaultContext,
  { sentinel }: FaultOf<'reset-sentinel'>,
): Promise<FaultEffect> => {
  await cluster.command(sentinelAt(cluster, sentinel), 'SENTINEL', 'RESET', cluster.masterName)
  return { on: [sentinel] }
}

/** Says something to all sentinels that run. */
const tellAll = async ({ cluster }: FaultContext, ...words: readonly (string | number)[]): Promise<void> => {
  const running = cluster.sentinels.filter(({ state }) => state === 'running')
  await Promise.all(running.map((sentinel) => cluster.command(sentinel, 'SENTINEL', ...words)))
}

export const setSentinels = async (
  context: FaultContext,
  { name, value, forMs }: FaultOf<'set-sentinels'>,
): Promise<FaultEffect> => {
  const { cluster, over } = context
  const first = sentinelAt(cluster, 'sentinel-0')
  const fields = (await cluster.command(first, 'SENTINEL', 'MASTER', cluster.masterName)) as string[]
  const before = fields[fields.indexOf(name) + 1] ?? ''
  await tellAll(context, 'SET', cluster.masterName, name, value)
  await sleepOrAbort(forMs, over)
  await tellAll(context, 'SET', cluster.masterName, name, before)
  return { on: cluster.sentinels.map((sentinel) => sentinel.name) }
}

export const crashLeader = async (context: FaultContext): Promise<FaultEffect> => {
  const { cluster, over } = context
  const since = performance.now()
  await tellAll(context, 'SIMULATE-FAILURE', 'crash-after-promotion')
  const isCrash: EventMatch = (event) => event.kind === 'exit' && event.node.startsWith('sentinel-')
  const crash = await cluster.events.waitFor(isCrash, { since, timeoutMs: 60_000, signal: over }).catch(() => undefined)
  // Whoever leads next is to live. Each call forgets what was asked for before, and this one asks for nothing.
  await tellAll(context, 'SIMULATE-FAILURE', 'help')
  return crash?.kind === 'exit' ? { on: [crash.node] } : NO_TARGET
}

export const forgetMaster = async (
  context: ClientFaultContext,
  { sentinel, forMs }: FaultOf<'forget-master'>,
): Promise<FaultEffect> => {
  const { cluster, over } = context
  const node = sentinelAt(cluster, sentinel)
  const { host, port } = cluster.master
  const tell = (subcommand: string, ...args: (string | number)[]): Promise<unknown> =>
    cluster.command(node, 'SENTINEL', subcommand, cluster.masterName, ...args)
  await tell('REMOVE').catch((error) => {
    // The sentinel may have executed a command whose reply is lost or late.
    if (!isReplyTimeout(error) && !isDisconnect(error)) throw error
  })
  await sleepOrAbort(forMs, over)
  const { sentinels, downAfterMs, failoverTimeoutMs } = context.settings
  const monitor = async (): Promise<unknown> => {
    await tell('MONITOR', host, port, majorityOf(sentinels)).catch((error) => {
      if (!messageOf(error).includes('Duplicate')) throw error
    })
    return tell('SET', 'down-after-milliseconds', downAfterMs, 'failover-timeout', failoverTimeoutMs)
  }
  // Another fault can stop or freeze the sentinel at any moment. It would return without a master, and never heal.
  await until(monitor, { timeoutMs: 30_000, what: `${sentinel} to monitor the master again` })
  return { on: [sentinel], detail: `${host}:${port}` }
}
