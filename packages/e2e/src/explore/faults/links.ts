import type { Endpoint } from '../../cluster/network.js'
import type { End, FaultOf } from '../plan/fault.js'
import { last } from './lasting.js'
import type { ClusterStage, Effect } from './stage.js'
import { findTarget } from './targets.js'

const endOf = async ({ cluster, place, over }: ClusterStage, end: End): Promise<Endpoint | undefined> =>
  end === 'client' ? place : findTarget(cluster, end, over)

/** The two ends of a link. Where they are one and the same, or not there, nothing can be done to it. */
const linkOf = async (
  stage: ClusterStage,
  one: End,
  other: End,
): Promise<readonly [Endpoint, Endpoint] | undefined> => {
  const [first, second] = await Promise.all([endOf(stage, one), endOf(stage, other)])
  return first === undefined || second === undefined || first === second ? undefined : [first, second]
}

const NO_LINK: Effect = { on: [], detail: 'there is no such link' }

const namesOf = (link: readonly Endpoint[]): readonly string[] =>
  link.map((end) => (end.kind === 'client' ? 'client' : end.name))

export const cut = async (stage: ClusterStage, { one, other, how, forMs }: FaultOf<'cut'>): Promise<Effect> => {
  const { cluster, over } = stage
  if (other === 'everybody' || other === 'servers' || other === 'replicas') {
    const end = await endOf(stage, one)
    if (end === undefined) return NO_LINK
    const servers = other === 'servers' ? [...cluster.nodes, ...cluster.sentinels] : cluster.replicas
    const from = servers.filter((server) => server !== end)
    const heal = await cluster.isolate(end, other === 'everybody' ? { how } : { from, how })
    await last(forMs, over)
    heal()
    return { on: namesOf([end]), detail: `from ${other}` }
  }
  const link = await linkOf(stage, one, other)
  if (link === undefined) return NO_LINK
  const heal = await cluster.isolate(link[0], { from: link[1], how })
  await last(forMs, over)
  heal()
  return { on: namesOf(link), link: 'cut' }
}

export const delay = async (stage: ClusterStage, { one, other, ms, forMs }: FaultOf<'delay'>): Promise<Effect> => {
  const link = await linkOf(stage, one, other)
  if (link === undefined) return NO_LINK
  await stage.cluster.delay(link[0], link[1], ms, ms / 4)
  await last(forMs, stage.over)
  await stage.cluster.delay(link[0], link[1], 0)
  return { on: namesOf(link), link: ms }
}

export const reset = async (stage: ClusterStage, { one, other }: FaultOf<'reset'>): Promise<Effect> => {
  const link = await linkOf(stage, one, other)
  if (link === undefined) return NO_LINK
  await stage.cluster.reset(link[0], link[1])
  return { on: namesOf(link) }
}

export const blackhole = async (stage: ClusterStage, { one, other, forMs }: FaultOf<'blackhole'>): Promise<Effect> => {
  const link = await linkOf(stage, one, other)
  if (link === undefined) return NO_LINK
  const end = await stage.cluster.blackhole(link[0], link[1])
  await last(forMs, stage.over)
  end()
  return { on: namesOf(link), link: 'cut' }
}
