import { parseArgs } from 'node:util'
import { wholeNumber } from '../../harness.js'
import { MEASURING, type Orders, ordersOf } from '../orders.js'
import { CLIENTS, clientCalled, KNOWN } from './clients.js'
import { KINDS, type Kind, SETS } from './job.js'
import type { Plan } from './schedule.js'

export const USAGE: string = `Usage: npm run bench [-- OPTIONS]

Compares Redis clients on a local Redis Sentinel cluster.

  --runs N        runs per scenario; where clients take turns, it multiplies the rounds (default: 10)
  --client NAME   measure only this client; repeatable: ${KNOWN.map(({ name }) => name).join(', ')}
  --only NAME     run only this scenario; repeatable: ${KINDS.join(', ')}
                  or one of the sets of scenarios in docs/benchmarks.md: ${Object.keys(SETS).join(', ')}
  --failovers N   number of failovers in the soak scenario (default: 200)
  --json FILE     also write the results of every run to this file
`

const KINDS_BY_SET = new Map(Object.entries(SETS).map(([name, { kinds }]) => [name, kinds]))

/** What to measure, and where to keep it. */
export interface BenchOptions extends Orders<Kind>, Plan {}

/** Reads the command line; `undefined` where help is asked for. Throws what is to be said to whoever wrote it. */
export const readOptions = (args: readonly string[]): BenchOptions | undefined => {
  const { values } = parseArgs({
    args: [...args],
    options: {
      ...MEASURING,
      client: { type: 'string', multiple: true },
      failovers: { type: 'string', default: '200' },
    },
  })
  if (values.help) return undefined
  const only = values.only?.flatMap((name) => KINDS_BY_SET.get(name) ?? name)
  return {
    ...ordersOf({ ...values, ...(only && { only }) }, KINDS),
    failovers: wholeNumber('failovers', values.failovers),
    clients: values.client ? values.client.map((name) => clientCalled(name).name) : CLIENTS.map(({ name }) => name),
  }
}
