import type { Random } from '../../../base/random.js'
import type { End, Fault, Target } from '../../../faults/fault.js'
import type { ClusterSettings } from '../../../recording/format.js'
import { ELECTION_MS, NEWS_MS } from './draw-lossy.js'
import type { Step } from './plan.js'

/** Most partitions outlast the failover. Some end before it, and some outlast the client's patience with its lease. */
const drawDuration = (random: Random, { downAfterMs }: ClusterSettings): number => {
  if (random.chance(0.1)) return random.between(500, downAfterMs + ELECTION_MS)
  if (random.chance(0.1)) return random.between(16_000, 18_000)
  return downAfterMs + ELECTION_MS + random.between(2000, 5000)
}

/** The servers that stay with the client and the master. The other side always has a majority and a replica. */
const drawCompanions = (random: Random, { sentinels }: ClusterSettings): readonly Target[] => {
  const minority: readonly Target[] = sentinels >= 5 ? ['sentinel-0', 'sentinel-1'] : ['sentinel-0']
  return random.pick<readonly Target[]>([[], [], ['replica-0', ...minority], ['replica-0', ...minority], minority])
}

const drawStall = (random: Random): Fault => {
  const forMs = random.between(100, 1500)
  return random.chance(0.5) ? { kind: 'block', forMs } : { kind: 'freeze', target: 'client', forMs }
}

/** One partition with the client on the master's side, sometimes with a stall of the client while its lease runs. */
export const drawIsolatedSteps = (random: Random, cluster: ClusterSettings): readonly Step[] => {
  const atMs = random.between(1000, 3000)
  const forMs = drawDuration(random, cluster)
  const how = random.pick(['drop', 'drop', 'reset'] as const)
  const companions = drawCompanions(random, cluster)
  const others = [
    ...Array.from({ length: cluster.replicas }, (_, index) => `replica-${index}` as const),
    ...Array.from({ length: cluster.sentinels }, (_, index) => `sentinel-${index}` as const),
  ].filter((server) => !companions.includes(server))
  // The client may reach the sentinels again while its master is still cut off.
  const serversMs = forMs + random.pick([0, NEWS_MS])
  const steps = (['master', 'client', ...companions] satisfies End[]).flatMap((one) =>
    others.map((other): Step => {
      return { atMs, fault: { kind: 'cut', one, other, how, forMs: one === 'client' ? forMs : serversMs } }
    }),
  )
  return random.chance(0.25) ? [...steps, { atMs: atMs + random.between(50, 300), fault: drawStall(random) }] : steps
}
