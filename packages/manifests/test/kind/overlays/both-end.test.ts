import { setTimeout as elapse } from 'node:timers/promises'
import { moveMaster } from '../../../../e2e/src/clusters/kind/machines.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'

const cluster = sharedCluster('a master and the sentinel that it asks', { hint: 'both' })

/** Between the end of the one and that of the other: about when the sentinel is asked for a failover, and leads it. */
const DELAYS_MS = [0, 300, 500, 700, 1_000, 1_500, 2_000]

// As in an upgrade, which restarts both sets at once, each from its last pod down.
test.for(DELAYS_MS)(
  'redis-0 is deleted, and the sentinel that it asks %i ms later: another master is there soon',
  { timeout: 400_000 },
  async (delay) => {
    await moveMaster(cluster(), 'redis-0')
    await cluster().waitHealthy()
    const sentinels = cluster().sentinels.slice(0, 1)
    await underWriters(cluster(), {
      scenario: `master and sentinel deleted, ${delay} ms apart`,
      expected: { maxLost: 0, switches: 1, maxGapMs: 5_000 },
      doing: ({ faults, master }) =>
        Promise.all([faults.deletePods(master), elapse(delay).then(() => faults.deletePods(sentinels))]),
    })
  },
)
