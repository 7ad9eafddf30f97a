import { cpus } from 'node:os'
import { interleave } from '../measuring/interleave.js'
import { commandsBetween, type Reading, readUsage, usageBetween } from '../measuring/server-usage.js'
import type { Contestant } from './contestants.js'
import { type ClientProcess, type SeededCluster, startSeededCluster } from './seeded-cluster.js'
import { type Row, type Selection, type Setup, selectedRows } from './throughput-rows.js'
import { type Load, WORKLOADS } from './workloads.js'

/** One turn of one client. An operation is a command, also in a pipeline or a transaction. */
export interface Turn {
  readonly opsPerSecond: number
  readonly cpuPerOpUs: number
  /** The master's CPU time, as a share of one core. */
  readonly masterShare: number
  /** The share of all cores that was not idle. */
  readonly machineShare: number
}

/** The turns of one row. Turns with the same index belong to the same round. */
export interface ThroughputCase {
  readonly row: string
  readonly turns: Readonly<Partial<Record<Contestant, readonly Turn[]>>>
}

const TURN_MS = 100

/** V8 compiles a client's path again for each new workload, on threads whose time counts as the client's. */
const WARM_UP_MS = 500

const idleMsPerCore = (): number => cpus().reduce((sum, { times }, _, { length }) => sum + times.idle / length, 0)

const takeTurn = async ({ master, replicated }: SeededCluster, child: ClientProcess, load: Load): Promise<Turn> => {
  const read = async (): Promise<Reading & { idleMs: number }> => ({
    ...(await readUsage(master)),
    idleMs: idleMsPerCore(),
  })
  await replicated()
  const before = await read()
  const { operations, opsPerSecond, cpuPerOpUs } = await child.call('run', load)
  const after = await read()
  const [perSecond, elapsedMs] = [usageBetween(before, after, 1), after.at - before.at]
  const { commands } = WORKLOADS[load.workload]
  const executed = commandsBetween(before, after)
  if (executed < operations * commands)
    throw new Error(`The master executed only ${executed} of ${operations * commands} commands of ${load.workload}.`)
  return {
    opsPerSecond: Math.round(opsPerSecond * commands),
    cpuPerOpUs: cpuPerOpUs / commands,
    masterShare: perSecond.cpuMs / 1000,
    machineShare: 1 - (after.idleMs - before.idleMs) / elapsedMs,
  }
}

const hasRawSocket = ({ workload }: Row): boolean => WORKLOADS[workload].raw !== undefined

/** Measures rows that have the same setup, in new processes. */
const measureSetup = async (
  cluster: SeededCluster,
  setup: Setup,
  rows: readonly Row[],
  rounds: number,
  earlierRounds: number,
): Promise<ThroughputCase[]> => {
  using stack = new DisposableStack()
  const start = async (name: Contestant, own: readonly Row[]): Promise<ClientProcess> => {
    const workloads = [...new Set(own.map(({ workload }) => workload))]
    return stack.use(await cluster.startClient(name, workloads, name === 'switchmaster' ? setup.ours : setup.theirs))
  }
  const clients: Record<string, ClientProcess> = {}
  for (const name of ['switchmaster', ...setup.peers] as const) clients[name] = await start(name, rows)
  const raw = rows.some(hasRawSocket) && { 'raw-socket': await start('raw-socket', rows.filter(hasRawSocket)) }
  const cases: ThroughputCase[] = []
  for (const row of rows) {
    const { workload, inFlight } = row
    const turn = (child: ClientProcess): Promise<Turn> =>
      takeTurn(cluster, child, { workload, inFlight, durationMs: TURN_MS })
    const entrants: Record<string, ClientProcess> = { ...clients, ...(hasRawSocket(row) && raw) }
    for (const child of Object.values(entrants)) await child.call('run', { workload, inFlight, durationMs: WARM_UP_MS })
    const turns = await interleave(entrants, rounds, turn, earlierRounds)
    for (const [name, child] of Object.entries(clients))
      await child.call('verify', workload, inFlight).catch((cause: Error) => {
        throw new Error(`${name}: ${cause.message}`, { cause })
      })
    cases.push({ row: row.name, turns })
  }
  return cases
}

/** One run. V8 optimizes the same code differently from one process to the next, so each run has its own processes. */
export const measureThroughput = async (rounds: number, run: number, only: Selection): Promise<ThroughputCase[]> => {
  await using cluster = await startSeededCluster()
  const cases: ThroughputCase[] = []
  for (const [setup, rows] of Map.groupBy(selectedRows(only), (row) => row.setup)) {
    const peers = only.peers ?? setup.peers
    cases.push(...(await measureSetup(cluster, { ...setup, peers }, rows, rounds, run * rounds)))
  }
  return cases
}
