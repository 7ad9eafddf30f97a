import { randomBytes, randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import type { Queue } from 'bullmq'
import type { Worker, WorkerContext } from '../../../workloads/mixed/context.js'
import { multi, script } from '../../../workloads/mixed/workers/lists.js'
import { messages, xadd, xreadgroup } from '../../../workloads/mixed/workers/streams.js'
import { incr, ownWrites, set } from '../../../workloads/mixed/workers/strings.js'
import { CATALOG_KEYS } from '../record.js'
import type { Monitor } from './monitor.js'

/** What the application's traffic runs on. */
export interface AppWorkerContext extends WorkerContext {
  /** The client of the page cache. */
  readonly pages: Redis
  readonly queue: Queue
  readonly monitor: Monitor
  readonly stop: AbortSignal
  readonly isDurable: boolean
}

const PRODUCTS = 16
const PAGE_BYTES = 128 * 1024
const PAGE_SECONDS = 120
const SESSION_SECONDS = 5
const LARGE_BYTES = 20_000_000
export const REST_MS = 250

/** Requests arrive whether or not the earlier ones were answered. A miss or an error renders the page and stores it. */
const products: Worker<AppWorkerContext> = {
  restMs: 100,
  count: 1,
  begin: ({ pages, monitor }) => {
    let requests = 0
    const filling = new Set<number>()
    const serve = async (id: number): Promise<void> => {
      const product = await monitor.track('product', pages.get(`product:${id}`))
      // The misses of a whole outage arrive together. Their uploads would depend on which random TTLs had expired, not on the client.
      if (product || (product === null && filling.has(id))) return
      filling.add(id)
      void monitor.track('fill', pages.set(`page:${id}`, randomBytes(PAGE_BYTES), 'EX', PAGE_SECONDS), PAGE_BYTES)
      await monitor.track('fill', pages.set(`product:${id}`, id, 'EX', randomInt(PAGE_SECONDS / 2, PAGE_SECONDS)))
      filling.delete(id)
    }
    return async () => void serve(requests++ % PRODUCTS)
  },
}

/** Sessions are short, so that keys expire all the time. */
const sessions: Worker<AppWorkerContext> = {
  restMs: REST_MS,
  count: 1,
  begin: ({ redis, monitor }) => {
    let id = 0
    return async () => {
      await monitor.track('session', redis.set(`session:${++id}`, randomBytes(512), 'EX', SESSION_SECONDS))
      await monitor.track('session-read', redis.getex(`session:${id - 1}`, 'EX', SESSION_SECONDS))
    }
  },
}

const jobs: Worker<AppWorkerContext> = {
  restMs: REST_MS,
  count: 1,
  begin: ({ queue, monitor, isDurable }) => {
    let lastId = 0
    return async () => {
      const options = { removeOnComplete: true, removeOnFail: true }
      const job = await monitor.track('enqueue', queue.add('mail', { to: 'ada' }, options))
      if (!job) return
      // BullMQ takes the IDs from a counter, so a lost job repeats an ID, and a repeated job skips one.
      if (isDurable && Number(job.id) !== lastId + 1) monitor.wrongReply(`job ${job.id} followed job ${lastId}`)
      lastId = Number(job.id)
    }
  },
}

const scans: Worker<AppWorkerContext> = {
  restMs: 0,
  count: 1,
  begin:
    ({ redis, monitor, stop }) =>
    async () => {
      const found = new Set<string>()
      try {
        for await (const keys of redis.scanStream({ match: 'catalog:*', count: 100 })) {
          for (const key of keys as string[]) found.add(key)
          monitor.succeeded('scan')
          if (stop.aborted) return
          await sleep(REST_MS)
        }
        if (found.size !== CATALOG_KEYS) monitor.wrongReply(`a scan found ${found.size} of ${CATALOG_KEYS} keys`)
      } catch (error) {
        monitor.failed('scan', error)
        await sleep(REST_MS)
      }
    },
}

/** The publisher has its own connection. On a shared one, its messages would wait in order behind any held write. */
const news: Worker = {
  ...messages,
  begin: (context, index) => messages.begin({ ...context, redis: context.open() }, index),
}

/** The explorer's workers run at a pace that leaves most of the processor free. */
export const WORKERS: readonly Worker<AppWorkerContext>[] = [
  ...[set, incr, ownWrites, multi, script, xadd, news].map((worker) => ({ ...worker, restMs: REST_MS, count: 1 })),
  xreadgroup,
  products,
  sessions,
  jobs,
  scans,
]

/** Stores a large value, reads it back and deletes it, on the connection of the other commands. */
export const moveLargeValue = async ({ redis, monitor }: AppWorkerContext): Promise<void> => {
  const value = randomBytes(LARGE_BYTES)
  await monitor.track('large-write', redis.set('large', value))
  const reply = await monitor.track('large-read', redis.getBuffer('large'))
  if (reply !== undefined && !reply?.equals(value)) monitor.wrongReply('a large value came back changed')
  await monitor.track('large-delete', redis.del('large'))
}
