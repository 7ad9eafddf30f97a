import { setTimeout as elapse } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { AFTER_REQUEST_MS } from './budgets.js'
import { LEFT_IN_TIME } from './expectations.js'
import { openFixture, PLENTY } from './fixture.js'
import { Subscriber } from './subscriber.js'
import { ONE_FAILOVER } from './topology-events.js'

/** How long to look for writes to the old master, which goes on as one for 10 s: a client that stays is caught. */
const WATCH_MS = 2_000

test('7: a planned failover loses nothing that was acknowledged, and is over before it is announced', async () => {
  await using fixture = await openFixture()
  const { cluster, writers } = fixture
  await using subscriber = await Subscriber.open(cluster)
  const since = performance.now()
  await cluster.failover()
  const announced = await fixture.promotion(since)
  await writers.acknowledge(PLENTY)
  await subscriber.hears('after the failover')
  // The span that is watched, not a wait for something to happen.
  await elapse(WATCH_MS)
  await fixture.end({
    scenario: '7, planned failover',
    expected: LEFT_IN_TIME,
  })
  expect(announced.at - since).toBeLessThanOrEqual(AFTER_REQUEST_MS)
  expect(fixture.topologyEvents).toEqual(ONE_FAILOVER)
})
