import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Redis } from '@switchmaster/client'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { type ConnectionOptions, createNodeRedisClient, Queue, Worker } from 'bullmq'
import { Redis as IORedis } from 'ioredis'
import { createClient } from 'redis'
import { callInLoop, type LoadSample } from '../measuring/closed-loop.js'
import type { Address, SentinelOptions } from '../setup/cluster.js'
import { FAST_NODE_REDIS } from '../setup/peer-options.js'
import { type Wait, waitOneAtATime, waitPerTick } from './shared-wait.js'

export interface Setup {
  readonly library: 'switchmaster' | 'ioredis' | 'node-redis'
  readonly durable?: false
  readonly enableAutoPipelining?: true
  readonly wait?: 'perTick' | 'oneAtATime'
}

export type ServiceApi = {
  /** Resolves with the port of the HTTP service. */
  start(setup: Setup, queueName: string, sentinels: SentinelOptions, master: Address): Promise<number>
  /** Each caller adds a job, and adds the next when the worker has completed it. */
  runJobs(inFlight: number, durationMs: number): Promise<LoadSample>
}

const WAITS = { perTick: waitPerTick, oneAtATime: waitOneAtATime }

/** The largest number of jobs in flight. */
const CONCURRENCY = 64

interface Client {
  readonly redis: { get(key: string): Promise<unknown>; incr(key: string): Promise<unknown> } & Pick<IORedis, 'wait'>
  readonly connection: ConnectionOptions
}

/** The peers connect directly to the master, which is their fastest way. */
const connect = async (setup: Setup, sentinels: SentinelOptions, master: Address): Promise<Client> => {
  const { library, durable, enableAutoPipelining = false } = setup
  if (library === 'node-redis') {
    const redis = await createClient({ socket: master, ...FAST_NODE_REDIS }).connect()
    return { redis: redis as unknown as Client['redis'], connection: createNodeRedisClient(redis) }
  }
  const redis =
    library === 'ioredis'
      ? new IORedis({ ...master, enableAutoPipelining, maxRetriesPerRequest: null })
      : new Redis({ ...sentinels, ...(durable === false && { durable }), maxRetriesPerRequest: null })
  return { redis, connection: redis as ConnectionOptions }
}

let runJob: () => Promise<unknown>

serveRpc({
  async start(setup, queueName, sentinels, master) {
    const { redis, connection } = await connect(setup, sentinels, master)
    const wait: Wait | undefined = setup.wait && WAITS[setup.wait](redis)
    const confirmed = (write: Promise<unknown>): Promise<unknown> => (wait ? Promise.all([write, wait()]) : write)

    const queue = new Queue(queueName, { connection, defaultJobOptions: { removeOnComplete: true } })
    const worker = new Worker(queueName, async () => {}, {
      connection: (await connect(setup, sentinels, master)).connection,
      concurrency: CONCURRENCY,
    })
    const pending = new Map<string | undefined, () => void>()
    worker.on('completed', ({ id }) => pending.get(id)?.())
    let jobs = 0
    runJob = async () => {
      const jobId = `job-${jobs++}`
      const completed = new Promise<void>((resolve) => pending.set(jobId, resolve))
      await Promise.all([confirmed(queue.add('mail', { to: 'ada' }, { jobId })), completed])
      pending.delete(jobId)
    }
    await runJob()

    const server = createServer(async ({ url }, response) => {
      await redis.get(`session:${url}`)
      await confirmed(redis.incr(`orders:${url}`))
      response.end('ok')
    })
    // A turn of the other clients must not close the idle connections.
    server.keepAliveTimeout = 0
    await once(server.listen(0, master.host), 'listening')
    return (server.address() as AddressInfo).port
  },
  runJobs: (inFlight, durationMs) => callInLoop(runJob, inFlight, durationMs),
} satisfies ServiceApi)
