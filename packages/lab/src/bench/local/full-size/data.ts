import { randomInt, randomUUID } from 'node:crypto'
import type { Redis } from '@switchmaster/client'
import type { LocalCluster } from '@switchmaster/e2e'
import { parseInfo } from '@switchmaster/e2e/internal'

const WRITE_BYTES_PER_SECOND = 2_000_000

const TICK_MS = 50
const KEYS_PER_BATCH = 5_000

/** An order has about 460 bytes of JSON, which Redis compresses by a fifth. */
const createOrder = (): string =>
  JSON.stringify({
    id: randomUUID(),
    status: 'open',
    items: [1, 2, 3, 4].map((quantity) => ({
      product: randomUUID(),
      quantity,
      price: randomInt(10_000),
      currency: 'EUR',
    })),
  })

/** Writes orders until they take this much of the master's memory, and returns their number. */
export const fill = async (
  cluster: LocalCluster,
  redis: Redis,
  bytes: number,
  signal: AbortSignal,
): Promise<number> => {
  const orders = Array.from({ length: KEYS_PER_BATCH }, createOrder)
  const setOnAll = (value: string): Promise<unknown> =>
    Promise.all(cluster.nodes.map((node) => cluster.command(node, 'CONFIG', 'SET', 'appendonly', value)))
  const usedBytes = async (): Promise<number> => {
    const info = parseInfo(await redis.info('memory'))
    return Number(info.get('used_memory')) - Number(info.get('mem_replication_backlog'))
  }
  // The AOF would be rewritten each time that the data doubles.
  await setOnAll('no')
  let keys = 0
  for (; (await usedBytes()) < bytes; keys += KEYS_PER_BATCH) {
    signal.throwIfAborted()
    await redis.mset(orders.flatMap((order, index) => [`order:${keys + index}`, order]))
    await redis.wait(cluster.replicas.length, 5_000)
  }
  await setOnAll('yes')
  return keys
}

/** Overwrites random orders, so that a fork has to copy memory. At most a second of writes waits during an outage. */
export const startOverwriting = (redis: Redis, keys: number): Disposable => {
  const orders = Array.from({ length: (WRITE_BYTES_PER_SECOND * TICK_MS) / 1_000 / createOrder().length }, createOrder)
  let waiting = 0
  return setInterval(async () => {
    if (waiting * TICK_MS >= 1_000) return
    waiting++
    await redis.mset(orders.flatMap((order) => [`order:${randomInt(keys)}`, order])).catch(() => {})
    waiting--
  }, TICK_MS)
}
