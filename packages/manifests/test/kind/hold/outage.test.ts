import { expect } from 'vitest'
import { outage } from '../../../../e2e/src/clusters/kind/faults/outage.js'
import { moveMaster } from '../../../../e2e/src/clusters/kind/machines.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { eachRound, rounds } from '../../../../e2e/test/rounds.js'
import { expectFormed } from './formed.js'
import { fill, kept, mastersOf, nobodySpins } from './state.js'

const cluster = sharedCluster('all pods at once', { hint: 'outage' })
const KEYS = 1_000

const KEPT = rounds(1, 10)
const BLANK = 5

test('pods that have all started at once are a cluster with exactly one master', () => expectFormed(cluster()))

// A force-deleted pod still runs its preStop hook for a second. That is enough for the master to switch over if the other
// kubelets are half a second late, so the sentinels are frozen first.
test('all pods are deleted before a switchover can begin: the same master, and all data', {
  timeout: KEPT * 180_000,
}, async () => {
  // A cluster that has forgotten its master falls back to the first pod, so another pod has to be master.
  const master = 'redis-1'
  await moveMaster(cluster(), master)
  await cluster().waitHealthy()
  await fill(cluster(), KEYS)
  for (let round = 1; round <= KEPT; round++) {
    await Promise.all(cluster().sentinels.map((sentinel) => cluster().pause(sentinel)))
    await outage(cluster(), { volumes: false })
    expect(await kept(cluster(), KEYS)).toBe(KEYS)
    expect(await mastersOf(cluster())).toEqual([master])
  }
})

test('all pods are deleted at once: one master, and all data', { timeout: KEPT * 180_000 }, async () => {
  await fill(cluster(), KEYS)
  const times: number[] = []
  for (let round = 1; round <= KEPT; round++) {
    times.push(await outage(cluster(), { volumes: false }))
    expect(await kept(cluster(), KEYS)).toBe(KEYS)
    expect(await mastersOf(cluster())).toEqual([cluster().master.name])
  }
  console.log(`all pods deleted, volumes kept, healthy again after ms: ${times.join(', ')}`)
  await nobodySpins(cluster())
})

test.for(eachRound(0, 1))(
  'all pods and all volumes are deleted: an empty cluster with one master, which takes writes',
  {
    timeout: BLANK * 240_000,
  },
  async () => {
    const times: number[] = []
    for (let round = 1; round <= BLANK; round++) {
      await fill(cluster(), KEYS)
      times.push(await outage(cluster(), { volumes: true }))
      expect(await mastersOf(cluster())).toEqual([cluster().master.name])
      expect(await cluster().command(cluster().master, 'DBSIZE')).toBe(0)
      expect(await cluster().command(cluster().master, 'SET', 'after', round)).toBe('OK')
      expect(await cluster().command(cluster().master, 'GET', 'after')).toBe(String(round))
    }
    console.log(`all pods and volumes deleted, healthy again after ms: ${times.join(', ')}`)
  },
)
