import type { Figures } from '@switchmaster/e2e'
import type { KindCluster } from '@switchmaster/e2e/kind'
import { figuresOf } from '../../harness.js'
import {
  type Deed,
  evidenceUnderWriters,
  masterDeleted,
  masterKilled,
  masterOnFifthPod,
  masterOnWorker,
  outage,
  replacePod,
  scaleTo,
  untilForgotten,
} from '../../harness-on-kind.js'
import type { Sample } from '../benchmark.js'
import { measureIdle } from './idle.js'
import type { Kind } from './metrics.js'

const samplesOf = (values: Readonly<Record<string, number>>): readonly Sample[] =>
  Object.entries(values).map(([metric, value]) => ({ metric, value }))

const figuresUnder = async (cluster: KindCluster, deed: Deed): Promise<Figures> =>
  figuresOf(await evidenceUnderWriters(cluster, deed))

/** Planned work should cost a pause, and nothing else. */
const planned = async (kind: Kind, cluster: KindCluster, deed: Deed): Promise<readonly Sample[]> => {
  const { longestGapMs, lost, attempted, acknowledged } = await figuresUnder(cluster, deed)
  return samplesOf({
    [`${kind}-gap`]: longestGapMs,
    [`${kind}-lost`]: lost,
    [`${kind}-errors`]: attempted - acknowledged,
  })
}

/** One measurement of whatever can be measured on a cluster that stands. */
export const measure = async (
  kind: Exclude<Kind, 'cold-start'>,
  cluster: KindCluster,
  signal: AbortSignal,
): Promise<readonly Sample[]> => {
  switch (kind) {
    case 'idle':
      return measureIdle(cluster, signal)
    case 'deleted': {
      const { longestGapMs: gap, lost, uncertain } = await figuresUnder(cluster, { doing: masterDeleted })
      return samplesOf({ 'deleted-gap': gap, 'deleted-lost': lost, 'deleted-uncertain': uncertain })
    }
    case 'killed': {
      const old = cluster.master
      const {
        longestGapMs: gap,
        lost,
        uncertain,
      } = await figuresUnder(cluster, {
        doing: masterKilled,
        heal: (it) => replacePod(it, old),
      })
      return samplesOf({ 'killed-gap': gap, 'killed-lost': lost, 'killed-uncertain': uncertain })
    }
    case 'scaled':
      await masterOnFifthPod(cluster)
      return planned(kind, cluster, { doing: (it) => scaleTo(it, 3), heal: untilForgotten })
    case 'drained': {
      const machine = await masterOnWorker(cluster)
      return planned(kind, cluster, {
        doing: (it) => it.faults.drain(machine),
        heal: (it) => it.faults.uncordon(machine),
      })
    }
    case 'gone': {
      const machine = await masterOnWorker(cluster)
      const { longestGapMs, lost, promotionMs } = await figuresUnder(cluster, {
        doing: (it) => it.faults.disconnectNode(machine),
        heal: (it) => it.faults.connectNode(machine),
      })
      const promoted = promotionMs === null ? {} : { 'gone-promoted': promotionMs }
      return samplesOf({ 'gone-gap': longestGapMs, 'gone-lost': lost, ...promoted })
    }
    case 'outage':
      return samplesOf({ outage: await outage(cluster) })
    default:
      return kind satisfies never
  }
}
