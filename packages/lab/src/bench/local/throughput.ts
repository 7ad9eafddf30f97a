import { Redis } from '@switchmaster/client'
import { type LocalCluster, startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { Redis as Valkey } from 'iovalkey'
import { createClient } from 'redis'
import { type Client, type CommandName, closedLoop, type Load, type Sample } from './closed-loop.js'
import { interleave } from './interleave.js'
import { RawSocket } from './raw-socket.js'

/** What {@link measureThroughput} can be told. */
export interface ThroughputOptions {
  /** How often each client is measured in each case, in alternating order. Default: 20. */
  readonly rounds?: number
  /** Length of one measurement in milliseconds. Default: 50. */
  readonly durationMs?: number
  /** Callers that wait for their reply each. Default: 1, 2, 3, 4, 6, 8, 16, 64, 512. */
  readonly inFlight?: readonly number[]
  /** Default: SET and GET. */
  readonly commands?: readonly CommandName[]
  /** `enableAutoPipelining` of all clients that have it. Default: false, then true. */
  readonly autoPipelining?: readonly boolean[]
  /** Length of the values in bytes. Default: 64. */
  readonly valueBytes?: number
  /** Is told of each case as soon as it has been measured. */
  readonly onCase?: (result: ThroughputCase) => void
}

/**
 * `second` is another bare client, made and used like the first: what it differs by is noise. `plain` is ours without
 * `enableAutoPipelining` in every case, and shows what that option costs. `limit` is a socket without a client.
 */
export type Contestant = (typeof CONTESTANTS)[number]

/** One command at one number of callers; samples of one index belong to one round. */
export interface ThroughputCase {
  readonly command: CommandName
  readonly inFlight: number
  readonly autoPipelining: boolean
  readonly samples: Readonly<Record<Contestant, readonly Sample[]>>
}

export const CONTESTANTS = ['bare', 'ours', 'plain', 'second', 'iovalkey', 'nodeRedis', 'glide', 'limit'] as const

type Measure = (load: Load) => Promise<Sample>

const DEPTHS = [1, 2, 3, 4, 6, 8, 16, 64, 512]

/**
 * Ours against ioredis and others, in one process, on one master: a round measures each client once, and the next round goes
 * the other way, so that whatever else the machine does meets all of them alike.
 */
export const measureThroughput = async (options: ThroughputOptions = {}): Promise<ThroughputCase[]> => {
  const { rounds = 20, durationMs = 50, valueBytes = 64, onCase } = options
  const { commands = ['SET', 'GET'], inFlight: depths = DEPTHS, autoPipelining = [false, true] } = options
  const value = 'x'.repeat(valueBytes)
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const cases: ThroughputCase[] = []
  for (const enableAutoPipelining of autoPipelining) {
    const { measures, close } = await open(cluster, enableAutoPipelining)
    try {
      for (const inFlight of depths) {
        for (const command of commands) {
          const load = { command, inFlight, durationMs, value }
          const samples = await interleave(measures, rounds, (measure) => measure(load))
          const result = { command, inFlight, autoPipelining: enableAutoPipelining, samples }
          cases.push(result)
          onCase?.(result)
        }
      }
    } finally {
      close()
    }
  }
  return cases
}

const open = async ({ master, sentinels, masterName: name }: LocalCluster, enableAutoPipelining: boolean) => {
  const { host, port } = master
  const theirs = { host, port, enableAutoPipelining }
  const ours = { sentinels: sentinels.map(({ host, port }) => ({ host, port })), name }
  const likeIoredis = {
    ours: new Redis({ ...ours, enableAutoPipelining }),
    plain: new Redis(ours),
    bare: new IORedis(theirs),
    second: new IORedis(theirs),
    iovalkey: new Valkey(theirs),
  }
  const nodeRedis = createClient({ socket: { host, port } })
  await nodeRedis.connect()
  // It brings a library of its own, which is no business of the other measurements.
  const { GlideClient } = await import('@valkey/valkey-glide')
  const glide = await GlideClient.createClient({ addresses: [{ host, port }] })
  const limit = await RawSocket.connect(host, port)
  const clients = { ...likeIoredis, nodeRedis, glide } as unknown as Readonly<Record<string, Client>>
  const measures = {
    ...Object.fromEntries(
      Object.entries(clients).map(([who, client]) => [who, (load: Load) => closedLoop(client, load)]),
    ),
    limit: (load: Load) => limit.run(load),
  } as Readonly<Record<Contestant, Measure>>
  const close = () => {
    for (const client of Object.values(likeIoredis)) client.disconnect()
    nodeRedis.destroy()
    glide.close()
    limit.close()
  }
  return { measures, close }
}
