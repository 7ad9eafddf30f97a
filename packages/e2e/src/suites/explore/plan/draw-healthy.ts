import type { Random } from '../../../base/random.js'
import { type Fault, QUIET_MS } from '../../../faults/fault.js'
import type { ClusterSettings } from '../../../recording/format.js'
import type { Step } from './plan.js'

/** Stress for the client, and how long before the failover it begins, so that the promotion falls within it. */
type Stress = (random: Random) => { readonly leadMs: number; readonly fault: Fault }

const stall: Stress = (random) => {
  const forMs = random.between(300, 2000)
  const fault: Fault = random.chance(0.5) ? { kind: 'block', forMs } : { kind: 'freeze', target: 'client', forMs }
  return { leadMs: random.between(-50, 150), fault }
}

const busy: Stress = (random) => {
  const turnsMs = Array.from({ length: random.between(1, 10) }, () => random.between(30, 60))
  const leadMs = turnsMs.reduce((sum, ms) => sum + ms, QUIET_MS) + random.between(-50, 200)
  return { leadMs, fault: { kind: 'busy', turnsMs: [...turnsMs, random.between(400, 900)] } }
}

const slowScript: Stress = (random) => ({
  leadMs: random.between(0, 100),
  fault: { kind: 'slow-script', forMs: random.between(200, 900) },
})

const batch: Stress = (random) => {
  const writes = random.pick([1_000, 10_000, 30_000, 100_000, 300_000])
  const as = random.pick(['commands', 'pipeline', 'transaction'] as const)
  // Issuing a batch takes the client time in proportion to its size.
  return { leadMs: random.between(0, 50 + writes / 200), fault: { kind: 'batch', writes, as } }
}

/** One or two failovers or switchovers, each on a settled cluster and while the client is under stress. */
export const drawHealthySteps = (random: Random, { sentinels }: ClusterSettings): readonly Step[] => {
  const steps: Step[] = []
  let atMs = 0
  for (let left = random.pick([1, 1, 2]); left > 0; left--) {
    const stresses = Array.from({ length: random.pick([1, 1, 2]) }, () =>
      random.pick([stall, busy, slowScript, batch])(random),
    )
    atMs += 200 + Math.max(0, ...stresses.map(({ leadMs }) => leadMs))
    for (const { leadMs, fault } of stresses) steps.push({ atMs: atMs - leadMs, fault })
    const fault: Fault = random.chance(0.65)
      ? { kind: 'failover', by: `sentinel-${random.between(0, sentinels - 1)}` }
      : { kind: 'switchover', by: random.pick(['client', 'operator']) }
    steps.push({ atMs, fault })
    atMs += 2000
    if (left > 1) steps.push({ atMs, fault: { kind: 'settle' } })
  }
  return steps.sort((one, other) => one.atMs - other.atMs)
}
