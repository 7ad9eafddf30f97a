import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { Redis as IORedis } from 'ioredis'
import { serve } from '../subprocess.js'
import type { sentinelOptions } from '../target.js'
import type { Contestant } from './fleet-table.js'

type Target = ReturnType<typeof sentinelOptions>

export type ServicesApi = {
  connect(contestant: Contestant, target: Target, services: number): Promise<void>
  /** Each service writes at this rate until the next call. The call fails if a write has been rejected. */
  setRate(perSecond: number): Promise<void>
}

const require = createRequire(import.meta.url)
const PUBLISHED = require.resolve('../../../../../client/lib/index.js')

/** The clients of one process share connections, so each service loads its own copy of the client's modules. */
const loadCopy = (): (new (options: object) => IORedis) => {
  for (const file of Object.keys(require.cache)) if (file.startsWith(dirname(PUBLISHED))) delete require.cache[file]
  return require(PUBLISHED).Redis
}

const open = (contestant: Contestant, target: Target): IORedis =>
  contestant === 'ioredis'
    ? new IORedis(target)
    : new (loadCopy())({ ...target, ...(contestant === 'durable' && { durable: true }) })

const clients: IORedis[] = []
let timers: NodeJS.Timeout[] = []
let failure: unknown

/** Every second has the same number of writes, at random moments, so that two measurements differ only in the client. */
const scheduleSecond = (perSecond: number): void => {
  timers = clients.flatMap((redis, index) => {
    const write = (): void => void redis.set(`k${index}`, 'v').catch((error) => (failure ??= error))
    return Array.from({ length: perSecond }, () => setTimeout(write, Math.random() * 1000))
  })
  timers.push(setTimeout(scheduleSecond, 1000, perSecond))
}

serve({
  async connect(contestant, target, services) {
    while (clients.length < services) {
      const redis = open(contestant, target)
      clients.push(redis)
      await redis.set('warm-up', 'v')
    }
  },
  async setRate(perSecond) {
    if (failure) throw failure
    for (const timer of timers) clearTimeout(timer)
    scheduleSecond(perSecond)
  },
} satisfies ServicesApi)
