import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { closedLoop } from './closed-loop.js'
import { interleave, ratioOf } from './interleave.js'
import { type ResultTable, showRate, showRatio, type Target } from './result-table.js'
import { sentinelOptions } from './target.js'

/** Several sampling intervals, so that little of one client's cost falls into the next client's turn. */
const DURATION_MS = 120

/** Compares clients that differ only in how they report lost writes, in alternating order on one master. */
export const measureLossCost = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  const common = sentinelOptions(cluster)
  await using off = new Redis({ ...common, failover: { reportLoss: false } })
  await using second = new Redis({ ...common, failover: { reportLoss: false } })
  await using on = new Redis(common)
  await using journal = new Redis({ ...common, failover: { journal: true } })
  const rows: string[][] = []
  const targets: Target[] = []
  for (const inFlight of [1, 16, 256]) {
    const load = { command: 'SET', inFlight, durationMs: DURATION_MS, value: 'x'.repeat(64) } as const
    const found = await interleave({ off, on, second, journal }, rounds, (redis) => closedLoop(redis, load))
    const ratios = [found.on, found.journal, found.second].map((own) => ratioOf(own, found.off))
    rows.push([String(inFlight), showRate(found.off), ...ratios.map(showRatio)])
    targets.push(
      { title: `Default, ${inFlight}`, ratio: ratioOf(found.on, found.off), atLeast: 0.98 },
      { title: `Journal, ${inFlight}`, ratio: ratioOf(found.journal, found.off), atLeast: 0.85 },
    )
  }
  return {
    title: `loss-cost: SET throughput relative to reportLoss: false, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: ['In flight', 'Reporting off (ops/s)', 'Default', 'With the journal', 'Second client, reporting off'],
    rows,
    targets,
  }
}
