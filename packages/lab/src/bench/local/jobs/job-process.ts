import { listenForInterrupt } from '@switchmaster/e2e/internal'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { measureCache } from '../cache/cache.js'
import { measureCachedService } from '../cache/cached-service.js'
import { measureExactlyOnce } from '../durable/exactly-once.js'
import { measureMixed } from '../durable/mixed.js'
import { measureService } from '../durable/service.js'
import { measureHeldWrites } from '../faults/held-writes.js'
import { measureFault } from '../faults/measure-fault.js'
import { measureMessageDelay } from '../faults/message-delay.js'
import { isFaultKind } from '../faults/scenarios.js'
import { measureFullSize } from '../full-size/full-size.js'
import { measureLostMachine } from '../lost-machine/lost-machine.js'
import { isMachineKind } from '../lost-machine/scenarios.js'
import { measureFleet } from '../overhead/fleet.js'
import { measureLossCost } from '../overhead/loss-cost.js'
import { measureReads } from '../replica-reads/read-throughput.js'
import { measureReplicaKill } from '../replica-reads/replica-kill.js'
import { measureStaleness } from '../replica-reads/staleness.js'
import { measureConnections } from '../sentinels/connections.js'
import { measureFrozenSentinel } from '../sentinels/frozen-sentinel.js'
import { clientCalled } from '../setup/clients.js'
import { measureImports } from '../speed/import-cost.js'
import { measureLatency } from '../speed/latency.js'
import { measureMemory, measurePendingMemory } from '../speed/memory.js'
import { measureScaling } from '../speed/scaling.js'
import { measureThroughput } from '../speed/throughput.js'
import type { Job, JobResult, Measurements } from './job.js'

export type JobApi = {
  run(job: Job): Promise<JobResult>
}

const interrupt = listenForInterrupt()
const { signal } = interrupt

const perform = async ({ kind, clients, run, rounds = 20, ...selection }: Job): Promise<Measurements> => {
  if (isFaultKind(kind)) return measureFault(kind, clients, run, signal)
  if (isMachineKind(kind)) return measureLostMachine(kind, clients, run, signal)
  const adapters = clients.map(clientCalled)
  switch (kind) {
    case 'held':
      return { samples: await measureHeldWrites(signal) }
    case 'messages':
      return { samples: await measureMessageDelay(signal) }
    case 'scaling':
      return { samples: await measureScaling(signal) }
    case 'frozen-sentinel':
      return { samples: await measureFrozenSentinel(adapters, signal) }
    case 'connections':
      return { samples: await measureConnections(adapters, signal) }
    case 'reads':
      return { samples: await measureReads(adapters) }
    case 'staleness':
      return { samples: await measureStaleness(adapters) }
    case 'replica-kill':
      return { samples: await measureReplicaKill(adapters) }
    case 'throughput':
      return { samples: [], throughput: await measureThroughput(rounds, run, selection) }
    case 'latency':
      return { samples: [], table: await measureLatency(rounds) }
    case 'pending-memory':
      return { samples: [], table: await measurePendingMemory(rounds) }
    case 'memory':
      return { samples: await measureMemory() }
    case 'loss-cost':
      return { samples: [], table: await measureLossCost(rounds) }
    case 'fleet':
      return { samples: [], table: await measureFleet(rounds) }
    case 'exactly-once':
      return { samples: [], table: await measureExactlyOnce(rounds) }
    case 'mixed':
      return { samples: [], table: await measureMixed(rounds) }
    case 'service':
      return { samples: [], table: await measureService(rounds) }
    case 'cache':
      return { samples: [], table: await measureCache(rounds) }
    case 'cached-service':
      return { samples: [], table: await measureCachedService(rounds) }
    case 'import':
      return measureImports(adapters, rounds)
    case 'full-size':
      return { samples: await measureFullSize(adapters, signal) }
    default:
      return kind satisfies never
  }
}

let unhandledRejections = 0
process.on('unhandledRejection', () => {
  unhandledRejections++
})

serveRpc({
  async run(job) {
    try {
      return { ...(await perform(job)), unhandledRejections }
    } finally {
      if (interrupt.exitCode !== undefined) process.exit(interrupt.exitCode)
    }
  },
} satisfies JobApi)
