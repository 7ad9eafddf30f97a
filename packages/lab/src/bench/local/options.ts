import { parseArgs } from 'node:util'
import { wholeNumber } from '@switchmaster/e2e/internal'
import { COMMON_FLAGS, type CommonOptions, readCommonOptions } from '../common-options.js'
import { GROUPS, KINDS, type Kind, SETS } from './jobs/job.js'
import type { Plan } from './jobs/schedule.js'
import { CLIENTS, clientCalled, KNOWN } from './setup/clients.js'
import { PEERS, peerCalled } from './speed/contestants.js'
import { ROWS, rowCalled } from './speed/throughput-rows.js'

export const USAGE: string = `Usage: npm run bench [-- OPTIONS]

Compares Redis clients on a local Redis Sentinel cluster.

  --runs N        runs per scenario; where clients take turns, it multiplies the rounds (default: 10)
  --rounds N      rounds per run, where clients take turns (default: depends on the scenario)
  --client NAME   measure only this client; repeatable: ${KNOWN.map(({ name }) => name).join(', ')}
  --only NAME     run only this scenario; repeatable: ${KINDS.join(', ')}
                  or one of the sets of scenarios in docs/benchmarks.md: ${Object.keys(SETS).join(', ')}
                  or a group of scenarios: ${Object.keys(GROUPS).join(', ')}
  --row NAME      measure only this row of the throughput scenario; repeatable: ${ROWS.map(({ name }) => name).join(', ')}
  --peer NAME     compare throughput with this peer only; repeatable: ${PEERS.join(', ')}
  --json FILE     also write the results of every run to this file
`

/** The scenario `full-size` needs 12 GB of memory, so it runs only on request. */
const DEFAULT_KINDS = KINDS.filter((kind) => kind !== 'full-size')

/** What to measure, and where to keep it. */
export interface BenchOptions extends CommonOptions<Kind>, Plan {}

/** Reads the command line; `undefined` where help is asked for. Invalid input throws a message for the user. */
export const readOptions = (args: readonly string[]): BenchOptions | undefined => {
  const { values } = parseArgs({
    args: [...args],
    options: {
      ...COMMON_FLAGS,
      client: { type: 'string', multiple: true },
      rounds: { type: 'string' },
      row: { type: 'string', multiple: true },
      peer: { type: 'string', multiple: true },
    },
  })
  if (values.help) return undefined
  const only = values.only ?? (values.row || values.peer ? ['throughput'] : DEFAULT_KINDS)
  return {
    ...readCommonOptions({ ...values, only }, KINDS, { ...SETS, ...GROUPS }),
    ...(values.rounds !== undefined && { rounds: wholeNumber('rounds', values.rounds) }),
    ...(values.row && { rows: values.row.map((name) => rowCalled(name).name) }),
    ...(values.peer && { peers: values.peer.map(peerCalled) }),
    clients: values.client ? values.client.map((name) => clientCalled(name).name) : CLIENTS.map(({ name }) => name),
  }
}
