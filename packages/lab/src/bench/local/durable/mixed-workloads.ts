import type { Queue } from 'bullmq'
import type { Redis as IORedis } from 'ioredis'

/** One connection, and what a request does with it. */
export interface Service {
  readonly redis: IORedis
  readonly queue: Queue
  /** Wraps a request that writes. A contestant that sends its own `WAIT` adds it here. */
  readonly confirmed: (write: Promise<unknown>) => Promise<unknown>
}

interface Workload {
  readonly title: string
  readonly perSecond: number
  readonly request: (service: Service, index: number) => Promise<unknown>
}

const KEYS = 100
const VALUE = 'x'.repeat(1000)
const SESSION = Object.fromEntries(Array.from({ length: 10 }, (_, field) => [`field:${field}`, 'x'.repeat(100)]))

/** Stores what the workloads read. */
export const loadData = (redis: IORedis): Promise<unknown> =>
  Promise.all(
    Array.from({ length: KEYS }, (_, id) => [
      redis.hset(`session:${id}`, SESSION),
      redis.set(`user:${id}`, VALUE),
      redis.zadd('board', id, `player:${id}`),
    ]).flat(),
  )

/** A pipeline resolves even if its commands have failed. */
const renewSession = async (redis: IORedis, key: string): Promise<void> => {
  const results = await redis.pipeline().hgetall(key).expire(key, 3600).exec()
  for (const [error] of results ?? []) if (error) throw error
}

export const WORKLOADS: Readonly<Record<'sessions' | 'jobs' | 'leaderboard' | 'reads', Workload>> = {
  sessions: {
    title: 'Sessions',
    perSecond: 300,
    request: ({ redis, confirmed }, index) => confirmed(renewSession(redis, `session:${index % KEYS}`)),
  },
  jobs: {
    title: 'Jobs',
    perSecond: 900,
    request: ({ redis, queue, confirmed }, index) =>
      index % 2 === 0 ? redis.get(`user:${index % KEYS}`) : confirmed(queue.add('mail', { to: index })),
  },
  leaderboard: {
    title: 'Leaderboard',
    perSecond: 900,
    request: ({ redis, confirmed }, index) =>
      index % 2 === 0 ? redis.zrevrange('board', 0, 9) : confirmed(redis.zincrby('board', 1, `player:${index % KEYS}`)),
  },
  reads: {
    title: 'Read-heavy',
    perSecond: 1800,
    request: ({ redis, confirmed }, index) =>
      // A write replaces the value that the previous request reads.
      index % 10 === 9 ? confirmed(redis.set(`user:${(index - 1) % KEYS}`, VALUE)) : redis.get(`user:${index % KEYS}`),
  },
}

export type WorkloadName = keyof typeof WORKLOADS
