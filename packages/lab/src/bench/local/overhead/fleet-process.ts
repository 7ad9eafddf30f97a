import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { Redis as IORedis } from 'ioredis'
import type { SentinelOptions } from '../setup/cluster.js'
import type { Contestant } from './fleet-table.js'

export type ServicesApi = {
  connect(contestant: Contestant, target: SentinelOptions, services: number): Promise<void>
  /** Each service writes at this rate until the next call. */
  setRate(perSecond: number): Promise<void>
  /** Returns the acknowledged writes per service and second. It fails if a write has been rejected. */
  measureRate(durationMs: number): Promise<number>
}

const require = createRequire(import.meta.url)
const PUBLISHED = require.resolve('../../../../../client/lib/index.js')

/** The clients of one process share connections, so each service loads its own copy of the client's modules. */
const loadCopy = (): (new (options: object) => IORedis) => {
  for (const file of Object.keys(require.cache)) if (file.startsWith(dirname(PUBLISHED))) delete require.cache[file]
  return require(PUBLISHED).Redis
}

const open = (contestant: Contestant, target: SentinelOptions): IORedis =>
  contestant === 'ioredis'
    ? new IORedis(target)
    : new (loadCopy())({ ...target, ...(contestant === 'plain' && { durable: false }) })

const clients: IORedis[] = []
let timers: NodeJS.Timeout[] = []
let acknowledged = 0
let failure: unknown

/** Every second has the same number of writes, at random moments, so that two measurements differ only in the client. */
const scheduleSecond = (perSecond: number): void => {
  timers = clients.flatMap((redis, index) => {
    const write = (): void =>
      void redis.set(`k${index}`, 'v').then(
        () => acknowledged++,
        (error) => (failure ??= error),
      )
    return Array.from({ length: perSecond }, () => setTimeout(write, Math.random() * 1000))
  })
  timers.push(setTimeout(scheduleSecond, 1000, perSecond))
}

serveRpc({
  async connect(contestant, target, services) {
    while (clients.length < services) {
      const redis = open(contestant, target)
      clients.push(redis)
      await redis.set('warm-up', 'v')
    }
  },
  async setRate(perSecond) {
    for (const timer of timers) clearTimeout(timer)
    scheduleSecond(perSecond)
  },
  async measureRate(durationMs) {
    const [before, since] = [acknowledged, performance.now()]
    await sleep(durationMs)
    if (failure) throw failure
    return ((acknowledged - before) * 1000) / (performance.now() - since) / clients.length
  },
} satisfies ServicesApi)
