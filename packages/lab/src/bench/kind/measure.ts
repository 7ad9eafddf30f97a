import { figuresOf } from '@switchmaster/e2e/internal'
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
} from '@switchmaster/e2e/internal/kind'
import type { KindCluster } from '@switchmaster/e2e/kind'
import type { Sample } from '../benchmark.js'
import { measureIdle } from './idle.js'
import type { Kind } from './metrics.js'

const samplesOf = (values: Readonly<Record<string, number>>): readonly Sample[] =>
  Object.entries(values).map(([metric, value]) => ({ metric, value }))

const underWriters = async (kind: Kind, cluster: KindCluster, deed: Deed): Promise<readonly Sample[]> => {
  const figures = figuresOf(await evidenceUnderWriters(cluster, deed))
  return samplesOf({
    [`${kind}-gap`]: figures.longestGapMs,
    [`${kind}-lost`]: figures.lost,
    [`${kind}-errors`]: figures.attempted - figures.acknowledged,
    [`${kind}-uncertain`]: figures.uncertain,
    ...(kind === 'gone' && figures.promotionMs !== null && { 'gone-promoted': figures.promotionMs }),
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
    case 'deleted':
      return underWriters(kind, cluster, { doing: masterDeleted })
    case 'killed': {
      const old = cluster.master
      return underWriters(kind, cluster, { doing: masterKilled, heal: (it) => replacePod(it, old) })
    }
    case 'container-killed': {
      const old = cluster.master
      const doing = async (): Promise<void> => {
        await cluster.faults.killContainer(old)
        await cluster.start(old)
      }
      return underWriters(kind, cluster, { doing, heal: (it) => replacePod(it, old) })
    }
    case 'scaled':
      await masterOnFifthPod(cluster)
      return underWriters(kind, cluster, { doing: (it) => scaleTo(it, 3), heal: untilForgotten })
    case 'drained': {
      const machine = await masterOnWorker(cluster)
      return underWriters(kind, cluster, {
        doing: (it) => it.faults.drain(machine),
        heal: (it) => it.faults.uncordon(machine),
      })
    }
    case 'gone': {
      const machine = await masterOnWorker(cluster)
      return underWriters(kind, cluster, {
        doing: (it) => it.faults.disconnectNode(machine),
        heal: (it) => it.faults.connectNode(machine),
      })
    }
    case 'outage':
      return samplesOf({ outage: await outage(cluster) })
    default:
      return kind satisfies never
  }
}
