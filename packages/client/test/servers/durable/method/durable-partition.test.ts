import type { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { clientHere } from '../../../../../e2e/src/clients/client-here.js'
import { startLocal } from '../../../../../e2e/src/index.js'
import { atNight } from '../../../../../e2e/test/rounds.js'
import { codeOf, errorsOf, optionsFor } from '../../support.js'

const durable = { replicas: 1, timeoutMs: 500 }

it.each([
  ['the option', { durable }, (redis: Redis) => redis],
  ...atNight(['the method', {}, (redis: Redis) => redis.durable(durable)]),
] as const)(
  '%s does not trust a replica that returns from a partition before the sentinels',
  async (_, options, view) => {
    await using cluster = await startLocal({ downAfterMs: 1000, failoverTimeoutMs: 2000, network: 'proxied' })
    const { master, replicas, sentinels } = cluster
    const place = await cluster.place('A')
    await using redis = place.run(() => new (clientHere().Redis)(optionsFor(cluster, options)))
    errorsOf(redis)
    await expect.poll(() => redis.stats().sentinelsHeard, { timeout: 5000 }).toBe(3)
    await place.run(() => redis.ping())
    const since = performance.now()
    // The process is idle, so it cannot tell that the first replica has been reachable all along.
    await cluster.isolate([place, master, ...replicas.slice(0, 1), ...sentinels.slice(0, 1)])
    await cluster.events.waitFor((event) => JSON.stringify(event).includes('+try-failover'), {
      since,
      timeoutMs: 20_000,
    })
    expect(await place.run(() => view(redis).incr('n').catch(codeOf))).toMatch(
      /DURABILITY_NOT_REACHED|NOT_ENOUGH_REPLICAS/,
    )
  },
)
