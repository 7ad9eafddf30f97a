import { monotonicNow } from '../base/clock.js'
import { messageOf } from '../base/errors.js'
import { Pace } from '../base/pace.js'
import { activityOf } from '../clusters/activity.js'
import type { Cluster, ClusterNode } from '../clusters/cluster.js'
import { parseInfo } from '../clusters/observe.js'
import type { NodeSample } from '../clusters/sample.js'

const EVERY_MS = 50

/** Reads what INFO says. */
const readSample = (node: string, askedAt: number, at: number, info: string, withActivity: boolean): NodeSample => {
  const fields = parseInfo(info)
  const field = (name: string): string => fields.get(name) ?? ''
  const role = field('role') === 'master' ? 'master' : 'slave'
  const activity = withActivity && activityOf(fields)
  return {
    kind: 'sample',
    askedAt,
    at,
    node,
    runId: field('run_id'),
    role,
    replid: field('master_replid'),
    replid2: field('master_replid2'),
    secondOffset: Number(field('second_repl_offset')),
    offset: Number(field('master_repl_offset')),
    ...(role === 'slave'
      ? { follows: `${field('master_host')}:${field('master_port')}`, linked: field('master_link_status') === 'up' }
      : {}),
    ...(activity && { activity }),
  }
}

const watch = async (
  cluster: Cluster,
  node: ClusterNode,
  tell: (sample: NodeSample) => void,
  signal: AbortSignal,
  pace: Pace,
  withActivity: boolean,
): Promise<void> => {
  let sections = ['server', 'replication', ...(withActivity ? ['persistence'] : [])]
  while (!signal.aborted) {
    if (node.state === 'running') {
      const askedAt = monotonicNow()
      const info = await cluster.command(node, 'INFO', ...sections).catch((error) => {
        // Redis 6 takes only one section, so it has to send them all.
        if (messageOf(error).includes('syntax error')) sections = []
      })
      if (info !== undefined) tell(readSample(node.name, askedAt, monotonicNow(), String(info), withActivity))
    }
    await pace.rest(EVERY_MS)
  }
}

/** Looks at every data node all the time, each on its own: one that hangs must not hide the others. */
export const sampleNodes = async (
  cluster: Cluster,
  tell: (sample: NodeSample) => void,
  signal: AbortSignal,
  pace: Pace = new Pace(),
  withActivity: boolean = false,
): Promise<void> => {
  await Promise.all(cluster.nodes.map((node) => watch(cluster, node, tell, signal, pace, withActivity)))
}
