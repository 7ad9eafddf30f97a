import { listenForInterrupt, messageOf } from '../../harness.js'
import { measureAutoPipelining } from './auto-pipelining.js'
import { measureCache } from './cache.js'
import { measureCachedService } from './cached-service.js'
import { clientCalled } from './clients.js'
import { measureConnections } from './connections.js'
import { measureExactlyOnce } from './exactly-once.js'
import { measureFewInFlight } from './few-in-flight.js'
import { measureFrozenSentinel } from './frozen-sentinel.js'
import { measureHeldWrites } from './held-writes.js'
import { measureImports } from './import-cost.js'
import type { Findings, Job, JobResult } from './job.js'
import { measureLossCost } from './loss-cost.js'
import { measureMasterFault } from './master-fault.js'
import { measurePartition } from './partition.js'
import { measurePlannedFailover } from './planned-failover.js'
import { measureReads } from './read-throughput.js'
import { measureReplicaKill } from './replica-kill.js'
import { measureScaling } from './scaling.js'
import { measureSoak } from './soak.js'
import { measureStaleness } from './staleness.js'
import { measureSwitchover } from './switchover.js'
import { measureThroughput, type ThroughputCase } from './throughput.js'

const interrupt = listenForInterrupt()
const { signal } = interrupt

const tellCase = ({ command, inFlight, autoPipelining }: ThroughputCase): void => {
  process.stderr.write(`  throughput: ${command}, ${inFlight} in flight${autoPipelining ? ', autopipelining' : ''}\n`)
}

const perform = async ({ kind, clients, run, failovers = 0, rounds = 20 }: Job): Promise<Findings> => {
  const adapters = clients.map(clientCalled)
  const [only] = adapters
  if (!only) throw new Error(`The scenario ${kind} has no client to measure. Choose another --client.`)
  switch (kind) {
    case 'planned':
      return measurePlannedFailover(only, run, signal)
    case 'switchover':
      return measureSwitchover(adapters, signal)
    case 'kill':
    case 'pause':
      return measureMasterFault(kind, only, signal)
    case 'partition':
      return measurePartition(only, signal)
    case 'held':
      return measureHeldWrites(signal)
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
      return { samples: [], throughput: await measureThroughput({ rounds, onCase: tellCase }) }
    case 'few-in-flight':
      return { samples: [], table: await measureFewInFlight(rounds) }
    case 'auto-pipelining':
      return { samples: [], table: await measureAutoPipelining(rounds) }
    case 'loss-cost':
      return { samples: [], table: await measureLossCost(rounds) }
    case 'exactly-once':
      return { samples: [], table: await measureExactlyOnce(rounds) }
    case 'cache':
      return { samples: [], table: await measureCache(rounds) }
    case 'cached-service':
      return { samples: [], table: await measureCachedService(rounds) }
    case 'import':
      return { samples: await measureImports(adapters) }
    case 'soak':
      return measureSoak(adapters, failovers, signal)
    default:
      return kind satisfies never
  }
}

let unhandledRejections = 0
process.on('unhandledRejection', () => {
  unhandledRejections++
})
// Whoever started this is gone: so is the point of it. The servers go with this process.
process.on('disconnect', () => process.exit(1))

process.once('message', async (job: Job) => {
  try {
    const result: JobResult = { ...(await perform(job)), unhandledRejections }
    process.send?.(result, () => process.exit(0))
  } catch (error) {
    if (interrupt.exitCode === undefined) process.stderr.write(`${messageOf(error)}\n`)
    process.exit(interrupt.exitCode ?? 1)
  }
})
