import type { Options } from '@switchmaster/client'
import type { RpcProcess } from '@switchmaster/e2e/internal'
import { Redis as IORedis } from 'ioredis'
import { sentinelOptions, startCluster } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import type { Contestant } from './contestants.js'
import type { ThroughputApi } from './throughput-process.js'
import { dataCommands, WORKLOADS, type WorkloadName } from './workloads.js'

export type ClientProcess = RpcProcess<ThroughputApi>

/** A master with two replicas and the data of the workloads. */
export interface SeededCluster extends AsyncDisposable {
  readonly master: IORedis
  /** Starts a client in its own process, and runs these workloads until V8 has optimized its code. The caller ends it. */
  startClient(contestant: Contestant, workloads: readonly WorkloadName[], options?: Options): Promise<ClientProcess>
  /** Resolves when both replicas have every write, so that they do not work during the next client's turn. */
  replicated(): Promise<void>
}

const PROCESS = new URL('./throughput-process.js', import.meta.url)
const REPLICAS = 2
const MAX_REPLICATION_MS = 10_000
/** The warm-up counts commands, because V8 takes longer to optimize the code of a slower client, or on a slower machine. */
const WARM_UP = { inFlight: 64, stepMs: 50 } as const
const EACH_WORKLOAD = { commands: 10_000, maxSteps: 4 } as const
const SHARED_CODE = { commands: 60_000, maxSteps: 30 } as const

const warmUp = async (
  child: ClientProcess,
  workload: WorkloadName,
  { commands, maxSteps }: { readonly commands: number; readonly maxSteps: number },
): Promise<void> => {
  const { keys, commands: perCall } = WORKLOADS[workload]
  const load = { workload, inFlight: Math.min(WARM_UP.inFlight, keys), durationMs: WARM_UP.stepMs }
  for (let step = 0, done = 0; step < maxSteps && done < commands; step++)
    done += (await child.call('run', load)).operations * perCall
}

export const startSeededCluster = async (): Promise<SeededCluster> => {
  const cluster = await startCluster({ replicas: REPLICAS })
  const { host, port } = cluster.master
  const master = new IORedis({ host, port })
  const replicated = async (): Promise<void> => {
    // WAIT covers only the writes up to the last one of its own connection.
    const [, replicas] = await Promise.all([master.incr('turns'), master.wait(REPLICAS, MAX_REPLICATION_MS)])
    if (replicas < REPLICAS) throw new Error(`Only ${replicas} of ${REPLICAS} replicas follow the master.`)
  }
  await Promise.all(dataCommands().map(([name = '', ...args]) => master.call(name, ...args)))
  await replicated()
  return {
    master,
    replicated,
    async startClient(contestant, workloads, options = {}) {
      const child = startClientProcess<ThroughputApi>(PROCESS)
      await child.call('connect', contestant, { host, port, ...sentinelOptions(cluster), options })
      for (const workload of workloads) await warmUp(child, workload, EACH_WORKLOAD)
      // Each new kind of command makes V8 discard code that all of them share, so the longest warm-up comes last.
      if (workloads[0]) await warmUp(child, workloads[0], SHARED_CODE)
      return child
    },
    async [Symbol.asyncDispose]() {
      master.disconnect()
      await cluster[Symbol.asyncDispose]()
    },
  }
}
