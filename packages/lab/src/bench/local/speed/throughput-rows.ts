import type { Options } from '@switchmaster/client'
import { type Contestant, PEERS } from './contestants.js'
import { KEY_PREFIX, WORKLOADS, type WorkloadName } from './workloads.js'

/** The clients and their options. The rows of one setup share their processes. */
export interface Setup {
  readonly ours: Options
  readonly theirs: Options
  readonly peers: readonly Contestant[]
}

export interface Row {
  /** The name for `--row`. */
  readonly name: string
  readonly title: string
  readonly workload: WorkloadName
  readonly inFlight: number
  readonly setup: Setup
  /** The goal for the throughput, relative to the fastest peer. */
  readonly atLeast: number
}

/** node-redis leaves the timer of a command running, so the timeout is long enough that none fires in another client's turn. */
const TIMEOUT_AND_PREFIX: Options = { commandTimeout: 60_000, keyPrefix: KEY_PREFIX }

export const DEFAULTS: Setup = { ours: {}, theirs: {}, peers: PEERS }
const OPTIONS: Setup = { ours: TIMEOUT_AND_PREFIX, theirs: TIMEOUT_AND_PREFIX, peers: PEERS }
/** A timeout slows the peers down so much that this setup is the harder comparison. */
const OWN_TIMEOUT: Setup = {
  ours: TIMEOUT_AND_PREFIX,
  theirs: { keyPrefix: KEY_PREFIX },
  peers: ['node-redis', 'node-redis-resp2'],
}
const DURABLE: Setup = { ours: { durable: 'preferred' }, theirs: {}, peers: ['ioredis'] }

const rowsOf = (workloads: readonly WorkloadName[], depths: readonly number[], atLeast: number): Row[] =>
  depths.flatMap((inFlight) =>
    workloads.map((workload) => ({
      name: `${workload}-${inFlight}`,
      title: `${WORKLOADS[workload].title}, ${inFlight}`,
      workload,
      inFlight,
      setup: DEFAULTS,
      atLeast,
    })),
  )

const incrWith = (name: string, title: string, setup: Setup, atLeast: number): Row => ({
  name: `${name}-64`,
  title: `INCR, 64, ${title}`,
  workload: 'incr',
  inFlight: 64,
  setup,
  atLeast,
})

/** Our client samples less for a while after many ticks a second, so the rows with the most ticks come last in their setup. */
export const ROWS: readonly Row[] = [
  ...rowsOf(['get', 'set', 'incr', 'hgetall', 'script'], [64, 512], 1.5),
  ...rowsOf(['pipeline', 'multi'], [64], 1.2),
  ...rowsOf(['get-16kb', 'set-16kb', 'set-buffer', 'set-buffer-16kb'], [64], 1),
  ...rowsOf(['get-1mb', 'set-1mb'], [4], 1),
  ...rowsOf(['get', 'set'], [8], 1),
  ...rowsOf(['set'], [4, 2], 1),
  ...rowsOf(['get', 'set'], [1], 1),
  incrWith('options', 'timeout and prefix', OPTIONS, 1.3),
  incrWith('own-timeout', 'the same, peers without timeout', OWN_TIMEOUT, 1.3),
  incrWith('durable', 'durable', DURABLE, 1.5),
]

/** The part of the benchmark to measure. The default is every row, with the peers of its setup. */
export interface Selection {
  readonly rows?: readonly string[]
  readonly peers?: readonly Contestant[]
}

export const selectedRows = ({ rows }: Selection): readonly Row[] =>
  ROWS.filter(({ name }) => rows?.includes(name) ?? true)

export const rowCalled = (name: string): Row => {
  const row = ROWS.find((candidate) => candidate.name === name)
  if (row) return row
  throw new Error(`Unknown row ${name}. Choose from: ${ROWS.map((known) => known.name).join(', ')}.`)
}
