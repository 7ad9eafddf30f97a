import type { EventMatch, KindCluster } from '../../../../e2e/src/kind.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { eachRound } from '../../../../e2e/test/rounds.js'
import { underWriters } from '../hold/under-writers.js'

const cluster = sharedCluster('two plain failovers in a row', { hint: 'twice' })

/** As an operator asks for it by hand, always the same sentinel, which leads it then and is the first to announce it. */
const failedOver = async (it: KindCluster): Promise<void> => {
  const [via = it.master] = it.sentinels
  const since = performance.now()
  const announced: EventMatch = (event) =>
    event.kind === 'sentinel' && event.channel === '+switch-master' && event.sentinel === via.name
  await it.failover({ via })
  await it.events.waitFor(announced, { since, timeoutMs: 30_000 })
}

const twice = async (it: KindCluster): Promise<void> => {
  await failedOver(it)
  await failedOver(it)
}

test.for(eachRound(1, 3))('the second one takes nothing back that was written since the first (%i)', async () => {
  await underWriters(cluster(), {
    scenario: 'two plain failovers in a row',
    expected: { maxLost: 0, switches: 2, maxGapMs: 10_000 },
    doing: twice,
  })
})

test.for(eachRound(1, 3))('a client that believes its master writes to a former one for a moment (%i)', async () => {
  await underWriters(cluster(), {
    scenario: 'two plain failovers in a row',
    client: 'ioredis',
    expected: { maxStaleAckMs: 2_500, switches: 2 },
    doing: twice,
  })
})
