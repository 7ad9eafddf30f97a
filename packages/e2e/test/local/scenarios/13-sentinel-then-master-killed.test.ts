import { expect, test } from 'vitest'
import type { LocalNode } from '../../../src/index.js'
import { AFTER_DEATH_MS } from './budgets.js'
import { died } from './expectations.js'
import { openFixture, PLENTY } from './fixture.js'
import { ONE_FAILOVER } from './topology-events.js'

test('13: a sentinel is killed, then the master, and the other two sentinels are enough', async () => {
  await using fixture = await openFixture()
  const { cluster, writers } = fixture
  const [sentinel] = cluster.sentinels as [LocalNode]
  const old = cluster.master
  await cluster.kill(sentinel)
  const since = performance.now()
  await cluster.kill(old)
  await fixture.promotion(since)
  await writers.acknowledge(PLENTY)
  await fixture.end({
    scenario: '13, sentinel and master killed',
    heal: () => Promise.all([cluster.start(sentinel), cluster.start(old)]),
    expected: died(fixture.allowing(AFTER_DEATH_MS)),
  })
  expect(fixture.topologyEvents).toEqual(ONE_FAILOVER)
})
