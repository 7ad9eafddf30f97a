import { expect, test } from 'vitest'
import { type LocalNode, published } from '../../../src/index.js'
import { AFTER_REQUEST_MS } from './budgets.js'
import { LEFT_IN_TIME } from './expectations.js'
import { openFixture, PLENTY } from './fixture.js'
import { ONE_FAILOVER } from './topology-events.js'

test('8: a failover is asked for twice at once: the second is refused, and there is one switch', async () => {
  await using fixture = await openFixture()
  const { cluster, writers } = fixture
  const [via] = cluster.sentinels as [LocalNode]
  const since = performance.now()
  const answers = await Promise.allSettled([cluster.failover({ via }), cluster.failover({ via })])
  expect(answers.map(({ status }) => status)).toEqual(['fulfilled', 'rejected'])
  expect(answers[1]).toMatchObject({ reason: { code: 'FAILOVER_REFUSED', message: expect.stringContaining('INPROG') } })
  const announced = await fixture.promotion(since)
  await writers.acknowledge(PLENTY)
  await fixture.end({
    scenario: '8, failover asked for twice',
    expected: LEFT_IN_TIME,
  })
  expect(announced.at - since).toBeLessThanOrEqual(AFTER_REQUEST_MS)
  expect(cluster.events.all.filter(published('+try-failover'))).toHaveLength(1)
  expect(fixture.topologyEvents).toEqual(ONE_FAILOVER)
})
