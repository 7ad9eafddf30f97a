import { type Client, closedLoop, type Load, type Sample } from './closed-loop.js'
import { FAST_NODE_REDIS } from './peer-options.js'
import { RawSocket } from './raw-socket.js'
import { serve } from './subprocess.js'
import type { Contestant } from './throughput.js'

interface Target {
  readonly host: string
  readonly port: number
  readonly sentinels: { host: string; port: number }[]
  readonly name: string
  /** Further options for our client. */
  readonly options?: object
}

export type ThroughputApi = {
  connect(contestant: Contestant, target: Target): Promise<void>
  run(load: Load): Promise<Sample>
  memory(): Promise<NodeJS.MemoryUsage>
}

/** The client as it is published, because the repository's build has hundreds of modules and takes more memory. */
const PUBLISHED = '../../../../client/lib/import.mjs'

/** Each library is imported on demand, so that the process holds no other. */
const connect = async (contestant: Exclude<Contestant, 'limit'>, target: Target): Promise<unknown> => {
  const { host, port, sentinels, name, options } = target
  switch (contestant) {
    case 'ours':
      return new (await import(PUBLISHED)).Redis({ sentinels, name, ...options })
    case 'bare':
    case 'second':
    case 'pipelined':
      return new (await import('ioredis')).Redis({ host, port, enableAutoPipelining: contestant === 'pipelined' })
    case 'iovalkey':
      return new (await import('iovalkey')).Redis({ host, port, enableAutoPipelining: true })
    case 'nodeRedis':
      return (await import('redis')).createClient({ socket: { host, port }, ...FAST_NODE_REDIS }).connect()
    case 'glide':
      return (await import('@valkey/valkey-glide')).GlideClient.createClient({ addresses: [{ host, port }] })
    default:
      return contestant satisfies never
  }
}

let client: Client | RawSocket

serve({
  async connect(contestant, target) {
    client =
      contestant === 'limit'
        ? await RawSocket.connect(target.host, target.port)
        : ((await connect(contestant, target)) as Client)
  },
  run: (load) => (client instanceof RawSocket ? client.run(load) : closedLoop(client, load)),
  async memory() {
    globalThis.gc?.()
    return process.memoryUsage()
  },
} satisfies ThroughputApi)
