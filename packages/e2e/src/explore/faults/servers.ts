import { published } from '../../cluster/events.js'
import type { LocalNode } from '../../drivers/local/process.js'
import { monotonicNow } from '../../pod/monotonic.js'
import type { FaultOf, SentinelName } from '../plan/fault.js'
import { last } from './lasting.js'
import type { ClusterStage, Effect } from './stage.js'
import { findTarget, NOBODY } from './targets.js'

type Kill = FaultOf<'kill'>
type Freeze = FaultOf<'freeze'>

const isPaused = (node: LocalNode): boolean => node.state === 'paused'

/** Two faults can meet at one server: the second finds it broken, and leaves it to the first. */
const busy = (name: string, state: string): Effect => ({ on: [], detail: `${name} was already ${state}` })

export const kill = async (
  { cluster, over }: ClusterStage,
  { target, signal, backAfterMs, withScripts }: Kill,
): Promise<Effect> => {
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NOBODY
  if (node.state !== 'running') return busy(node.name, node.state)
  if (!withScripts) await cluster.kill(node, signal)
  else await (signal === 'SIGKILL' ? cluster.killWithScripts(node) : cluster.stop(node))
  await last(backAfterMs, over)
  await cluster.start(node)
  return { on: [node.name], detail: signal }
}

export const killLeader = async (
  stage: ClusterStage,
  { step, afterMs, ...rest }: FaultOf<'kill-leader'>,
): Promise<Effect> => {
  const { cluster, over } = stage
  const wait = { since: performance.now(), timeoutMs: 60_000, signal: over }
  const event = await cluster.events.waitFor(published(step), wait).catch(() => undefined)
  if (event?.kind !== 'sentinel') return NOBODY
  await last(afterMs, over)
  const at = monotonicNow()
  return {
    at,
    ...(await kill(stage, { ...rest, kind: 'kill', target: event.sentinel as SentinelName, signal: 'SIGKILL' })),
  }
}

export const freeze = async ({ cluster, client, over }: ClusterStage, { target, forMs }: Freeze): Promise<Effect> => {
  if (target === 'client') {
    client.pause()
    await last(forMs, over)
    client.resume()
    return { on: ['client'] }
  }
  const node = await findTarget(cluster, target, over)
  if (node === undefined) return NOBODY
  if (node.state !== 'running') return busy(node.name, node.state)
  await cluster.pause(node)
  await last(forMs, over)
  if (isPaused(node)) await cluster.resume(node)
  return { on: [node.name] }
}
