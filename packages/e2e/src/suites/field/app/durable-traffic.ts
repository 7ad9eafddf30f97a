import type { Worker } from '../../../workloads/mixed/context.js'
import { type AppWorkerContext, REST_MS } from './traffic.js'

/** Concurrent requests on one key in each turn. */
const VISITORS = 8

/**
 * Each request reads a hash and then writes to it, and all start in one tick. Nothing else writes the counter, so a lost
 * or repeated write shows in the next reply. A read may see later increments, because it is sent again after a lost reply.
 */
const visits: Worker<AppWorkerContext> = {
  restMs: REST_MS,
  count: 1,
  begin: ({ redis, monitor }) => {
    let expected = 0
    const visit = async (): Promise<number | undefined> => {
      const earlier = expected++
      const [seen, counted] = await Promise.all([
        monitor.track('visit-read', redis.hgetall('session:shared')),
        monitor.track('visit', redis.hincrby('session:shared', 'visits', 1)),
      ])
      if (seen && Number(seen.visits ?? 0) < earlier) monitor.wrongReply('a read missed an earlier HINCRBY')
      if (counted !== undefined && counted !== earlier + 1)
        monitor.wrongReply(`HINCRBY ${earlier + 1} returned ${counted}`)
      return counted
    }
    return async () => {
      const counts = await Promise.all(Array.from({ length: VISITORS }, visit))
      // Counting goes on from the server's value, so that one fault is not reported in every later turn.
      expected = counts.at(-1) ?? expected
    }
  },
}

/** An MGET stands between two writes of one tick. With `cache`, it finds its first key there, and not its second. */
const listings: Worker<AppWorkerContext> = {
  restMs: REST_MS,
  count: 1,
  begin: ({ pages, monitor }) => {
    let version = 0
    return async () => {
      await monitor.track('listing-write', pages.set('product:featured', ++version))
      await monitor.track('listing', pages.get('product:none'))
      const [, listing] = await Promise.all([
        monitor.track('listing-write', pages.incr('page:requests')),
        monitor.track('listing', pages.mget('product:none', 'product:featured')),
        monitor.track('listing-write', pages.incr('page:responses')),
      ])
      if (listing && listing.join() !== `,${version}`)
        monitor.wrongReply(`MGET of version ${version} returned ${listing}`)
    }
  },
}

/** This traffic expects every write to survive and to run once, so only durable clients run it. */
export const DURABLE_WORKERS: readonly Worker<AppWorkerContext>[] = [visits, listings]
