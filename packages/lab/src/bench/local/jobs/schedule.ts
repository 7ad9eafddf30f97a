import { isFaultKind, scenarioOf } from '../faults/scenarios.js'
import { isMachineKind, MACHINE_SCENARIOS } from '../lost-machine/scenarios.js'
import { rotate } from '../measuring/rotate.js'
import {
  FENCED,
  HEADLINE_CLIENTS,
  NONDURABLE,
  OURS,
  PACKAGES,
  READS_FROM_REPLICAS,
  TIMEOUT_VARIANTS,
  TUNED,
  WITH_TIMEOUTS,
} from '../setup/clients.js'
import { type Selection, selectedRows } from '../speed/throughput-rows.js'
import { type Job, type Kind, RECOMMENDED_FAULTS } from './job.js'

/** What is to be done. */
export interface Plan extends Selection {
  readonly kinds: readonly Kind[]
  readonly clients: readonly string[]
  readonly runs: number
  /** Replaces the number of rounds that each run adds, where the clients take turns. */
  readonly rounds?: number
}

/** Kinds in which the clients take turns, with the number of rounds that each run adds. */
const ROUNDS_PER_RUN: Readonly<Partial<Record<Kind, number>>> = {
  throughput: 5,
  latency: 3,
  'pending-memory': 1,
  import: 4,
  'loss-cost': 4,
  fleet: 4,
  'exactly-once': 3,
  mixed: 1,
  service: 1,
  cache: 5,
  'cached-service': 5,
}

const withTimeouts = (client: string): string => TIMEOUT_VARIANTS[client] ?? client

/** Those of the clients that a kind is about. */
const participants = (kind: Kind, clients: readonly string[]): readonly string[] => {
  // Fencing loses less than the default only in a partition that outlasts the lease's timeout.
  if (kind === 'partition-long' && clients.includes(OURS)) return [...new Set([FENCED, ...clients])]
  const isChosen = (name: string): boolean => clients.map(withTimeouts).includes(withTimeouts(name))
  // node-redis loses least if it polls, but it needs its timeouts instead to survive a lost machine.
  if (kind === 'machine-recommended') return HEADLINE_CLIENTS.filter(isChosen).map(withTimeouts)
  if (RECOMMENDED_FAULTS.has(kind)) return HEADLINE_CLIENTS.filter(isChosen)
  if (isFaultKind(kind)) return clients
  if (isMachineKind(kind)) return [OURS, NONDURABLE, WITH_TIMEOUTS].filter(isChosen)
  switch (kind) {
    case 'memory':
    case 'held':
    case 'messages':
    case 'scaling':
    case 'throughput':
    case 'latency':
    case 'pending-memory':
    case 'loss-cost':
    case 'fleet':
    case 'exactly-once':
    case 'mixed':
    case 'service':
    case 'cache':
    case 'cached-service':
      // These set their own options, so either of our clients selects them once.
      return clients.filter((name) => name === OURS || name === NONDURABLE).slice(0, 1)
    case 'reads':
    case 'staleness':
    case 'replica-kill':
      return clients.filter((name) => READS_FROM_REPLICAS.includes(name))
    case 'import':
      return clients.filter((name) => name in PACKAGES)
    case 'full-size':
      return clients.filter((name) => [OURS, NONDURABLE, TUNED].includes(name))
    case 'frozen-sentinel':
    case 'connections':
      return clients
    default:
      return kind satisfies never
  }
}

/** All jobs: run by run, and each time another client goes first, so that noise hits all alike. */
export const schedule = ({ kinds, clients, runs, rounds: ownRounds, rows, peers }: Plan): readonly Job[] =>
  Array.from({ length: runs }, (_, run) => run).flatMap((run) =>
    kinds.flatMap((kind): readonly Job[] => {
      const order = rotate(participants(kind, clients), run)
      const rounds = ROUNDS_PER_RUN[kind] && (ownRounds ?? ROUNDS_PER_RUN[kind])
      const repeatsItself = rounds !== undefined && kind !== 'throughput'
      if (order.length === 0 || (repeatsItself && run > 0)) return []
      if (isFaultKind(kind) && scenarioOf(kind).separateClusters)
        return order.map((client) => ({ kind, clients: [client], run }))
      if (rounds === undefined) return [{ kind, clients: order, run }]
      if (repeatsItself) return [{ kind, clients: order, run, rounds: rounds * runs }]
      return [{ kind, clients: order, run, rounds, ...(rows && { rows }), ...(peers && { peers }) }]
    }),
  )

/** The turns of our client and its peers in one round of all selected rows. */
const throughputTurns = (only: Selection): number =>
  selectedRows(only).reduce((sum, { setup }) => sum + 1 + (only.peers ?? setup.peers).length, 0)

/** The usual duration of a job. */
const secondsFor = (job: Job): number => {
  const { kind, clients, rounds = 0 } = job
  if (isFaultKind(kind)) return scenarioOf(kind).seconds
  if (isMachineKind(kind)) return MACHINE_SCENARIOS[kind].seconds
  switch (kind) {
    case 'memory':
    case 'messages':
      return 6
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
      return 3 + throughputTurns(job) * (0.2 + 0.082 * (rounds + 1))
    case 'latency':
      return 8 + 3.7 * rounds
    case 'pending-memory':
      return 5 + 0.6 * rounds
    case 'loss-cost':
      return 5 + 11.5 * rounds
    case 'fleet':
      return 15 + 6 * rounds
    case 'exactly-once':
      return 5 + 3.2 * rounds
    case 'mixed':
      return 35 + 25 * rounds
    case 'service':
      return 40 + 19 * rounds
    case 'cache':
      return 5 + 0.7 * rounds
    case 'cached-service':
      return 25 + 1.7 * rounds
    case 'import':
      return 1 + rounds
    case 'full-size':
      return 450
    default:
      return kind satisfies never
  }
}

/** About how many seconds these jobs take. */
export const estimate = (jobs: readonly Job[]): number => jobs.reduce((sum, job) => sum + secondsFor(job), 0)
