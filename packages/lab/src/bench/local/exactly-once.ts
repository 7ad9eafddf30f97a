import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { callInLoop } from './closed-loop.js'
import { interleave, ratioOf } from './interleave.js'
import { type ResultTable, showRate, showRatio, type Target } from './result-table.js'
import { COST_HEADINGS, costCells, withServerCpu } from './server-cpu.js'
import { sentinelOptions } from './target.js'

const DURATION_MS = 60

/** `once` is the goal relative to our default, and `both` the goal relative to ioredis. */
const CASES: readonly { readonly inFlight: number; readonly once: number; readonly both?: number }[] = [
  { inFlight: 1, once: 0.9 },
  { inFlight: 8, once: 0.7 },
  { inFlight: 64, once: 0.75, both: 1 },
  { inFlight: 512, once: 0.9, both: 1.5 },
]

const LABELS = { ioredis: 'ioredis', plain: 'Default', once: "`'once'`", both: "`'once'` and `durable`" } as const

/** Measures what `resend: 'once'` and `durable` cost, with INCR on a master that has one replica. */
export const measureExactlyOnce = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  const common = sentinelOptions(cluster)
  await using plain = new Redis(common)
  await using once = new Redis({ ...common, resend: 'once' })
  await using both = new Redis({ ...common, resend: 'once', durable: { replicas: 1 } })
  const ioredis = new IORedis({ host: cluster.master.host, port: cluster.master.port })
  const rows: string[][] = []
  const targets: Target[] = []
  try {
    for (const { inFlight, ...goals } of CASES) {
      const found = await interleave({ ioredis, plain, once, both }, rounds, async (client: Pick<IORedis, 'incr'>) => {
        // Otherwise the replica would still be working on the writes of the previous client.
        await both.incr('caught-up')
        return withServerCpu(ioredis, () => callInLoop((key) => client.incr(key), inFlight, DURATION_MS))
      })
      for (const name of Object.keys(LABELS) as (keyof typeof LABELS)[]) {
        const own = found[name]
        const [first, ratio] =
          name === 'ioredis' ? [String(inFlight), ''] : ['', showRatio(ratioOf(own, found.ioredis))]
        rows.push([first, LABELS[name], showRate(own), ratio, ...costCells(own)])
      }
      const [alone, together] = [ratioOf(found.once, found.plain), ratioOf(found.both, found.ioredis)]
      targets.push({ title: `'once' relative to the default, ${inFlight}`, ratio: alone, atLeast: goals.once })
      if (goals.both)
        targets.push({ title: `Both options relative to ioredis, ${inFlight}`, ratio: together, atLeast: goals.both })
    }
  } finally {
    ioredis.disconnect()
  }
  return {
    title: `exactly-once: INCR with one replica, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: ['In flight', 'Client', 'ops/s', 'Relative to ioredis', ...COST_HEADINGS],
    rows,
    targets,
  }
}
