import { expect, test } from 'vitest'
import { AFTER_DEATH_MS } from './budgets.js'
import { died } from './expectations.js'
import { openFixture, PLENTY } from './fixture.js'
import { Subscriber } from './subscriber.js'
import { ONE_FAILOVER } from './topology-events.js'

test('2: the master is killed, and the client writes to the new one as soon as there is one', async () => {
  await using fixture = await openFixture()
  const { cluster, writers } = fixture
  await using subscriber = await Subscriber.open(cluster)
  const old = cluster.master
  const since = performance.now()
  await cluster.kill(old)
  await fixture.promotion(since)
  await writers.acknowledge(PLENTY)
  await subscriber.hears('after the crash')
  await fixture.end({
    scenario: '2, master killed',
    heal: () => cluster.start(old),
    expected: died(fixture.allowing(AFTER_DEATH_MS)),
  })
  expect(fixture.topologyEvents).toEqual(ONE_FAILOVER)
})
