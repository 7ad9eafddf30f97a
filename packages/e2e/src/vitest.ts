import { test as base, type TestAPI } from 'vitest'
import type { LocalCluster } from './clusters/local/cluster.js'
import type { LocalOptions } from './clusters/local/options.js'
import { startLocal } from './clusters/local/start.js'

/** The fixtures that {@link test} provides. */
export interface RedisFixtures {
  /** The cluster's options: `test.override('redisOptions', { replicas: 1 })`. Default: `{}`. */
  readonly redisOptions: LocalOptions
  /** A new, healthy cluster for each test, closed after the test's `onTestFinished` callbacks. */
  readonly redis: LocalCluster
}

/**
 * Vitest's `test` with a Redis Sentinel cluster for fault injection.
 *
 * @example
 * ```ts
 * test('orders are taken while the master changes', async ({ redis }) => {
 *   await using shop = await startShop({ env: redis.env })
 *   await redis.kill(redis.master)
 *   expect(await shop.order('tea')).toBe('taken')
 * })
 * ```
 */
export const test: TestAPI<RedisFixtures> = base.extend<RedisFixtures>({
  redisOptions: {},
  redis: async ({ redisOptions, onTestFinished }, use) => {
    const redis = await startLocal(redisOptions)
    // These callbacks run after the fixtures' teardown, and the first one last, so an application can still shut down.
    onTestFinished(() => redis.close())
    await use(redis)
  },
})
