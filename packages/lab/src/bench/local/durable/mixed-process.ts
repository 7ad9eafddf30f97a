import { Redis } from '@switchmaster/client'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { type ConnectionOptions, Queue } from 'bullmq'
import { Redis as IORedis } from 'ioredis'
import { startAlarm } from '../measuring/alarm.js'
import { callAtRate, type OpenLoad, type OpenSample } from '../measuring/open-loop.js'
import type { SentinelOptions } from '../setup/cluster.js'
import { type Service, WORKLOADS, type WorkloadName } from './mixed-workloads.js'
import { type Wait, waitOneAtATime, waitPerTick } from './shared-wait.js'

export type Contestant = 'ioredis' | 'waitPerTick' | 'waitOneAtATime' | 'plain' | 'once' | 'durable'

export type MixedApi = {
  connect(contestant: Contestant, target: SentinelOptions): Promise<void>
  run(workload: WorkloadName, load: OpenLoad): Promise<OpenSample>
}

interface Setup {
  /** Switchmaster's options. Without them, the client is ioredis. */
  readonly options?: { readonly resend?: 'once'; readonly durable?: boolean }
  readonly waitFor?: (redis: IORedis) => Wait
}

const SETUPS: Readonly<Record<Contestant, Setup>> = {
  ioredis: {},
  waitPerTick: { waitFor: waitPerTick },
  waitOneAtATime: { waitFor: waitOneAtATime },
  plain: { options: { durable: false } },
  once: { options: { resend: 'once' } },
  durable: { options: {} },
}

const openService = async ({ options, waitFor }: Setup, target: SentinelOptions): Promise<Service> => {
  const redis = options ? (new Redis({ ...target, ...options }) as unknown as IORedis) : new IORedis(target)
  const queue = new Queue('mail', { connection: redis as ConnectionOptions })
  // The first job loads the script. From then on, BullMQ sends a job in the tick of `add()`, and so ahead of its WAIT.
  await queue.add('mail', {})
  const wait = waitFor?.(redis)
  return { redis, queue, confirmed: (write) => (wait ? Promise.all([write, wait()]) : write) }
}

const alarm = startAlarm()
let open: () => Promise<Service>
let service: Service

serveRpc({
  async connect(contestant, target) {
    open = () => openService(SETUPS[contestant], target)
    service = await open()
  },
  async run(workload, load) {
    const sample = await callAtRate((index) => WORKLOADS[workload].request(service, index), load, await alarm)
    if (sample.unserved > 0) {
      // A backlog must not run during the next contestant's turn.
      service.redis.disconnect()
      service = await open()
    }
    return sample
  },
} satisfies MixedApi)
