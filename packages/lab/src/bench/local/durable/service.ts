import { startLocal } from '@switchmaster/e2e'
import { count, killAll, type RpcProcess } from '@switchmaster/e2e/internal'
import { medianOf } from '../../statistics.js'
import type { LoadSample } from '../measuring/closed-loop.js'
import { interleave } from '../measuring/interleave.js'
import type { ResultTable } from '../measuring/result-table.js'
import { sentinelOptions } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import { delayMaster } from './delay-master.js'
import type { HttpApi } from './http-process.js'
import type { ServiceApi, Setup } from './service-process.js'

const ROUND_TRIP_MS = 1
const DURATION_MS = 500

const ioredis = [{ library: 'ioredis' }, { library: 'ioredis', enableAutoPipelining: true }] as const
const withWait = (setup: Setup): Setup[] => [
  { ...setup, wait: 'perTick' },
  { ...setup, wait: 'oneAtATime' },
]

/** The rows of the table. Each cell shows the best of the row's configurations. */
const CLIENTS: Readonly<Record<string, readonly Setup[]>> = {
  Switchmaster: [{ library: 'switchmaster' }],
  'ioredis, WAIT': withWait({ library: 'ioredis' }),
  'node-redis, WAIT': withWait({ library: 'node-redis' }),
  'Switchmaster, durable: false': [{ library: 'switchmaster', durable: false }],
  ioredis,
  'node-redis': [{ library: 'node-redis' }],
}

interface Column {
  readonly heading: string
  readonly work: 'requests' | 'jobs'
  readonly inFlight: number
}

/** One caller shows the latency, and 64 show the throughput. */
export const SERVICE_COLUMNS: readonly Column[] = [
  { heading: 'HTTP, median (ms)', work: 'requests', inFlight: 1 },
  { heading: 'HTTP, requests/s', work: 'requests', inFlight: 64 },
  { heading: 'BullMQ, median (ms)', work: 'jobs', inFlight: 1 },
  { heading: 'BullMQ, jobs/s', work: 'jobs', inFlight: 64 },
]

const bestOf = ({ inFlight }: Column, configurations: readonly (readonly LoadSample[])[]): string => {
  const medians = (field: keyof LoadSample): number[] =>
    configurations.map((samples) => medianOf(samples.map((sample) => sample[field])))
  return inFlight === 1
    ? Math.min(...medians('p50Ms')).toFixed(1)
    : count(Math.round(Math.max(...medians('opsPerSecond'))))
}

interface Service {
  readonly client: string
  readonly child: RpcProcess<ServiceApi>
  readonly port: number
}

/** Measures an HTTP service and a BullMQ queue. This process runs the relay, and the load and each service have their own. */
export const measureService = async (rounds: number): Promise<ResultTable> => {
  // The supervisors would not find their nodes behind the relay, and they are idle while nothing fails.
  await using cluster = await startLocal({ recommended: true, hooks: false })
  using master = await delayMaster(cluster, ROUND_TRIP_MS / 2)
  const { host } = master
  const load = startClientProcess<HttpApi>(new URL('./http-process.js', import.meta.url))
  const entries = Object.entries(CLIENTS).flatMap(([client, setups]) =>
    setups.map((setup) => ({
      client,
      setup,
      child: startClientProcess<ServiceApi>(new URL('./service-process.js', import.meta.url)),
    })),
  )
  using _children = killAll([load, ...entries.map(({ child }) => child)])
  const services: Record<string, Service> = {}
  for (const [index, { client, setup, child }] of entries.entries()) {
    const name = `queue-${index}`
    const port = await child.call('start', setup, name, sentinelOptions(cluster), { host, port: master.port })
    services[name] = { client, child, port }
  }
  const rows = Object.keys(CLIENTS).map((client) => [client])
  for (const column of SERVICE_COLUMNS) {
    const samples = await interleave(services, rounds, ({ child, port }: Service) =>
      column.work === 'jobs'
        ? child.call('runJobs', column.inFlight, DURATION_MS)
        : load.call('run', { host, port }, column.inFlight, DURATION_MS),
    )
    for (const row of rows) {
      const own = Object.entries(samples).flatMap(([name, each]) => (services[name]?.client === row[0] ? [each] : []))
      row.push(bestOf(column, own))
    }
  }
  return {
    title: `service: ${rounds} rounds of ${DURATION_MS} ms; the relay adds ${master.roundTripMs.toFixed(2)} ms to a PING`,
    headings: ['Client', ...SERVICE_COLUMNS.map(({ heading }) => heading)],
    rows,
    targets: [],
  }
}
