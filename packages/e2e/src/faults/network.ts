import { sleepOrAbort } from '../base/wait.js'
import type { Endpoint } from '../clusters/network.js'
import type { FaultContext, FaultEffect } from './context.js'
import type { End, FaultOf } from './fault.js'
import { findTarget } from './targets.js'

const endOf = async ({ cluster, place, over }: FaultContext, end: End): Promise<Endpoint | undefined> =>
  end === 'client' ? place : findTarget(cluster, end, over)

/** The two ends of a link. Where they are one and the same, or not there, nothing can be done to it. */
const linkOf = async (
  context: FaultContext,
  one: End,
  other: End,
): Promise<readonly [Endpoint, Endpoint] | undefined> => {
  const [first, second] = await Promise.all([endOf(context, one), endOf(context, other)])
  return first === undefined || second === undefined || first === second ? undefined : [first, second]
}

const NO_LINK: FaultEffect = { on: [], detail: 'there is no such link' }

const namesOf = (link: readonly Endpoint[]): readonly string[] =>
  link.map((end) => (end.kind === 'client' ? 'client' : end.name))

export const cut = async (context: FaultContext, { one, other, how, forMs }: FaultOf<'cut'>): Promise<FaultEffect> => {
  const { cluster, over } = context
  if (other === 'everybody' || other === 'servers' || other === 'replicas') {
    const end = await endOf(context, one)
    if (end === undefined) return NO_LINK
    const servers = other === 'servers' ? [...cluster.nodes, ...cluster.sentinels] : cluster.replicas
    const from = servers.filter((server) => server !== end)
    const heal = await cluster.isolate(end, other === 'everybody' ? { how } : { from, how })
    await sleepOrAbort(forMs, over)
    heal()
    return { on: namesOf([end]), detail: `from ${other}` }
  }
  const link = await linkOf(context, one, other)
  if (link === undefined) return NO_LINK
  const heal = await cluster.isolate(link[0], { from: link[1], how })
  await sleepOrAbort(forMs, over)
  heal()
  return { on: namesOf(link), link: 'cut' }
}

export const delay = async (
  context: FaultContext,
  { one, other, ms, forMs }: FaultOf<'delay'>,
): Promise<FaultEffect> => {
  const link = await linkOf(context, one, other)
  if (link === undefined) return NO_LINK
  await context.cluster.delay(link[0], link[1], ms, ms / 4)
  await sleepOrAbort(forMs, context.over)
  await context.cluster.delay(link[0], link[1], 0)
  return { on: namesOf(link), link: ms }
}

export const reset = async (context: FaultContext, { one, other }: FaultOf<'reset'>): Promise<FaultEffect> => {
  const link = await linkOf(context, one, other)
  if (link === undefined) return NO_LINK
  await context.cluster.reset(link[0], link[1])
  return { on: namesOf(link) }
}

export const blackhole = async (
  context: FaultContext,
  { one, other, forMs }: FaultOf<'blackhole'>,
): Promise<FaultEffect> => {
  const link = await linkOf(context, one, other)
  if (link === undefined) return NO_LINK
  const end = await context.cluster.blackhole(link[0], link[1])
  await sleepOrAbort(forMs, context.over)
  end()
  return { on: namesOf(link), link: 'cut' }
}
