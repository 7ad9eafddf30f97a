import { DURABLE, FENCED, OURS, PACKAGES, PLAIN, READS_FROM_REPLICAS } from './clients.js'
import type { Job, Kind } from './job.js'

/** What is to be done. */
export interface Plan {
  readonly kinds: readonly Kind[]
  readonly clients: readonly string[]
  readonly runs: number
  /** How many failovers a cluster goes through where it is about many. */
  readonly failovers: number
}

const rotate = <T>(list: readonly T[], by: number): readonly T[] => {
  const at = list.length === 0 ? 0 : by % list.length
  return [...list.slice(at), ...list.slice(0, at)]
}

/** Kinds in which the clients share a cluster, and hence a job. */
const SHARED: ReadonlySet<Kind> = new Set<Kind>([
  'switchover',
  'frozen-sentinel',
  'connections',
  'reads',
  'staleness',
  'replica-kill',
  'throughput',
  'import',
  'soak',
])

/** Kinds in which the clients take turns within one job, with the number of rounds that each run adds. */
const ROUNDS_PER_RUN: Readonly<Partial<Record<Kind, number>>> = {
  throughput: 2,
  'few-in-flight': 15,
  'auto-pipelining': 10,
  'loss-cost': 20,
  'exactly-once': 5,
  cache: 5,
  'cached-service': 5,
}

/** Those of the clients that a kind is about. */
const participants = (kind: Kind, clients: readonly string[]): readonly string[] => {
  switch (kind) {
    case 'switchover':
      return clients.filter((name) => name === OURS || name === PLAIN)
    case 'held':
    case 'scaling':
    case 'throughput':
    case 'few-in-flight':
    case 'auto-pipelining':
    case 'loss-cost':
    case 'exactly-once':
    case 'cache':
    case 'cached-service':
      return clients.filter((name) => name === OURS)
    case 'reads':
    case 'staleness':
    case 'replica-kill':
      return clients.filter((name) => READS_FROM_REPLICAS.includes(name))
    case 'import':
      return clients.filter((name) => name in PACKAGES)
    case 'partition':
      return clients.includes(OURS) ? [...new Set([FENCED, DURABLE, ...clients])] : clients
    case 'planned':
    case 'kill':
    case 'pause':
    case 'frozen-sentinel':
    case 'connections':
    case 'soak':
      return clients
    default:
      return kind satisfies never
  }
}

/** All jobs: run by run, and each time another client goes first, so that noise hits all alike. */
export const schedule = ({ kinds, clients, runs, failovers }: Plan): readonly Job[] =>
  Array.from({ length: runs }, (_, run) => run).flatMap((run) =>
    kinds.flatMap((kind): readonly Job[] => {
      const order = rotate(participants(kind, clients), run)
      const rounds = ROUNDS_PER_RUN[kind]
      const repeatsItself = rounds !== undefined || kind === 'soak'
      if (order.length === 0 || (repeatsItself && run > 0)) return []
      if (kind === 'soak') return [{ kind, clients: order, run, failovers }]
      if (rounds !== undefined) return [{ kind, clients: order, run, rounds: rounds * runs }]
      return SHARED.has(kind)
        ? [{ kind, clients: order, run }]
        : order.map((client): Job => ({ kind, clients: [client], run }))
    }),
  )

/** Seconds as they were seen; a client that does not come back takes all the time there is. */
const secondsFor = ({ kind, clients, failovers = 0, rounds = 0 }: Job): number => {
  switch (kind) {
    case 'planned':
      return 11
    case 'switchover':
      return 8
    case 'kill':
      return 9
    case 'pause':
      return clients.includes(PLAIN) ? 31 : 14
    case 'partition':
      return 11
    case 'held':
      return 4
    case 'scaling':
      return 25
    case 'frozen-sentinel':
      return 12
    case 'connections':
      return 3 * clients.length
    case 'reads':
      return 20 + 15 * clients.length
    case 'staleness':
      return 15 + 4 * clients.length
    case 'replica-kill':
      return 5 * clients.length
    case 'throughput':
      return 15 * (rounds + 1)
    case 'few-in-flight':
      return 3 + rounds
    case 'auto-pipelining':
      return 3 + 0.6 * rounds
    case 'loss-cost':
      return 3 + 0.4 * rounds
    case 'exactly-once':
      return 5 + 1.1 * rounds
    case 'cache':
      return 5 + 0.7 * rounds
    case 'cached-service':
      return 20 + 1.3 * rounds
    case 'import':
      return 2
    case 'soak':
      return 10 + 3 * failovers
    default:
      return kind satisfies never
  }
}

/** About how many seconds these jobs take. */
export const estimate = (jobs: readonly Job[]): number => jobs.reduce((sum, job) => sum + secondsFor(job), 0)
