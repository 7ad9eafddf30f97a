import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { monotonicNow } from '../base/clock.js'
import { messageOf } from '../base/errors.js'
import { sleepOrAbort } from '../base/wait.js'
import { isClient } from '../clusters/connections.js'
import type { LocalNode } from '../clusters/local/server-process.js'
import { beginActivity } from '../clusters/local/slow-data.js'
import type { FaultContext, FaultEffect } from './context.js'
import type { FaultOf, SentinelName } from './fault.js'
import { findTarget, NO_TARGET } from './targets.js'
import { reachesStep } from './triggers.js'

type Kill = FaultOf<'kill'>
type Freeze = FaultOf<'freeze'>

const isPaused = (node: LocalNode): boolean => node.state === 'paused'

/** Two faults can meet at one server: the second finds it broken, and leaves it to the first. */
const busy = (name: string, state: string): FaultEffect => ({ on: [], detail: `${name} was already ${state}` })

export const kill = async (
  { cluster, over }: FaultContext,
  { target, signal, backAfterMs, withScripts }: Kill,
): Promise<FaultEffect> => {
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  if (node.state !== 'running') return busy(node.name, node.state)
  if (!withScripts) await cluster.kill(node, signal)
  else await (signal === 'SIGKILL' ? cluster.killWithScripts(node) : cluster.stop(node))
  await sleepOrAbort(backAfterMs, over)
  await cluster.start(node)
  return { on: [node.name], detail: signal }
}

export const killLeader = async (
  context: FaultContext,
  { step, afterMs, ...rest }: FaultOf<'kill-leader'>,
): Promise<FaultEffect> => {
  const { cluster, over } = context
  const wait = { since: performance.now(), timeoutMs: 60_000, signal: over }
  const event = await cluster.events.waitFor(reachesStep(cluster.events, step), wait).catch(() => undefined)
  if (event?.kind !== 'sentinel') return NO_TARGET
  await sleepOrAbort(afterMs, over)
  const at = monotonicNow()
  return {
    at,
    ...(await kill(context, { ...rest, kind: 'kill', target: event.sentinel as SentinelName, signal: 'SIGKILL' })),
  }
}

export const freeze = async (
  { cluster, client, over }: FaultContext,
  { target, forMs }: Freeze,
): Promise<FaultEffect> => {
  if (target === 'client') {
    client.pause()
    await sleepOrAbort(forMs, over)
    client.resume()
    return { on: ['client'] }
  }
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  if (node.state !== 'running') return busy(node.name, node.state)
  await cluster.pause(node)
  await sleepOrAbort(forMs, over)
  if (isPaused(node)) await cluster.resume(node)
  return { on: [node.name] }
}

export const loseMachine = async (
  { cluster, over }: FaultContext,
  { target, forMs }: FaultOf<'lose-machine'>,
): Promise<FaultEffect> => {
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  const restore = await cluster.loseMachine(node)
  await sleepOrAbort(forMs, over)
  await restore()
  return { on: cluster.serversOnMachine(node).map(({ name }) => name) }
}

export const begin = async (
  { cluster, over }: FaultContext,
  { activity, target }: FaultOf<'begin'>,
): Promise<FaultEffect> => {
  const replica = await findTarget(cluster, target, over)
  if (replica === undefined) return NO_TARGET
  await beginActivity(cluster, activity, replica, over)
  return { on: (activity === 'snapshot' ? cluster.nodes : [replica]).map(({ name }) => name) }
}

export const setConfig = async (
  context: FaultContext,
  { target, name, value, forMs }: FaultOf<'set'>,
): Promise<FaultEffect> => {
  const { cluster, over } = context
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  const [, before] = (await cluster.command(node, 'CONFIG', 'GET', name)) as readonly string[]
  await cluster.command(node, 'CONFIG', 'SET', name, value)
  await sleepOrAbort(forMs, over)
  await cluster.command(node, 'CONFIG', 'SET', name, before ?? '')
  return { on: [node.name] }
}

export const runEndlessScript = async (
  { cluster, over }: FaultContext,
  { target }: FaultOf<'script'>,
): Promise<FaultEffect> => {
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  const end = await cluster.command(node, 'EVAL', 'while true do end', 0).catch(messageOf)
  return { on: [node.name], detail: String(end) }
}

/** A snapshot cannot take the place of a folder. */
export const failDisk = async (
  { cluster, over }: FaultContext,
  { target, forMs }: FaultOf<'fail-disk'>,
): Promise<FaultEffect> => {
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  const snapshot = join(cluster.folder, node.name, 'dump.rdb')
  await rm(snapshot, { force: true })
  await mkdir(snapshot)
  await cluster.command(node, 'BGSAVE')
  await sleepOrAbort(forMs, over)
  await rm(snapshot, { recursive: true })
  await cluster.command(node, 'BGSAVE')
  return { on: [node.name] }
}

export const disconnect = async (
  { cluster, over }: FaultContext,
  { target }: FaultOf<'disconnect'>,
): Promise<FaultEffect> => {
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NO_TARGET
  const list = String(await cluster.command(node, 'CLIENT', 'LIST'))
  const ids = list.split('\n').flatMap((line) => (isClient(line) ? (/^id=(\d+)/.exec(line)?.[1] ?? []) : []))
  // The connection that asks is spared.
  await Promise.all(ids.map((id) => cluster.command(node, 'CLIENT', 'KILL', 'ID', id)))
  return { on: [node.name], detail: `${ids.length - 1} connections` }
}
