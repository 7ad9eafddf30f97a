import { expect } from 'vitest'
import { moveMaster } from '../../../../e2e/src/clusters/kind/machines.js'
import { watchedBy } from '../../../../e2e/src/clusters/kind/watched-by.js'
import { type EventMatch, published } from '../../../../e2e/src/kind.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { eachRound } from '../../../../e2e/test/rounds.js'
import { nobodySpins } from './state.js'
import { underWriters } from './under-writers.js'

const cluster = sharedCluster('a rolling restart', { hint: 'rollout' })

test.for(eachRound(0, 1))(
  'all redis pods are restarted one after the other, the master last: nothing is lost, and one switchover',
  {
    timeout: 600_000,
  },
  async () => {
    await moveMaster(cluster(), 'redis-0')
    await cluster().waitHealthy()
    await underWriters(cluster(), {
      scenario: 'rolling restart',
      expected: { maxLost: 0, switches: 1 },
      doing: (it) => it.rollingRestart('redis'),
    })
    await nobodySpins(cluster())
  },
)

test.for(eachRound(0, 1))(
  'all sentinels are restarted one after the other: no failover, and three of them',
  {
    timeout: 600_000,
  },
  async () => {
    await underWriters(cluster(), {
      scenario: 'rolling restart of the sentinels',
      expected: { maxLost: 0, switches: 0 },
      doing: (it) => it.rollingRestart('sentinel'),
    })
    for (const sentinel of cluster().sentinels) {
      expect(await watchedBy(cluster(), sentinel)).toMatchObject({ 'num-slaves': '2', 'num-other-sentinels': '2' })
    }
    // And the harness hears all of them again.
    const since = performance.now()
    await cluster().failover()
    for (const { name } of cluster().sentinels) {
      const heard: EventMatch = (event) =>
        published('+switch-master')(event) && 'sentinel' in event && event.sentinel === name
      await cluster().events.waitFor(heard, { since })
    }
  },
)
