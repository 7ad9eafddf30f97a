import { expect, test } from 'vitest'
import { published } from '../../../src/index.js'
import { AFTER_FREEZE_MS, INFO_PERIOD_MS, NOISE_MS, TICK_MS } from './budgets.js'
import { LEFT_IN_TIME } from './expectations.js'
import { openFixture, PLENTY, roleOf } from './fixture.js'
import { ONE_FAILOVER } from './topology-events.js'

test('21: the sentinels do not hear the master, all others do: its clients leave it although it serves them', async () => {
  await using fixture = await openFixture({
    cluster: { network: 'proxied' },
  })
  const { cluster, writers } = fixture
  const old = cluster.master
  const since = performance.now()
  await cluster.isolate(old, { from: cluster.sentinels, direction: 'out' })
  const promoting = await cluster.events.waitFor(published('+failover-state-send-slaveof-noone'), { since })
  const announced = await fixture.promotion(since)
  await writers.acknowledge(PLENTY)
  expect(await roleOf(cluster, old)).toBe('master')
  await fixture.end({
    scenario: '21, master unheard by the sentinels',
    heal: () => cluster.heal(),
    extra: [`announced ${Math.round(announced.at - promoting.at)} ms after the promotion began`],
    // It serves until it is left: nobody waits for down-after.
    expected: LEFT_IN_TIME,
  })
  expect(announced.at - since).toBeLessThanOrEqual(fixture.allowing(AFTER_FREEZE_MS))
  expect(announced.at - promoting.at).toBeLessThanOrEqual(INFO_PERIOD_MS + 2 * TICK_MS + NOISE_MS)
  expect(fixture.topologyEvents).toEqual(ONE_FAILOVER)
})
