import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import type { Sample } from '../benchmark.js'
import { medianOf } from '../statistics.js'
import { OURS } from './clients.js'
import { closedLoop, type Sample as Measurement } from './closed-loop.js'
import { LOSS_DEPTHS, LOSS_MODES } from './metrics.js'
import { interleave } from './throughput.js'

const ROUNDS = 12
/** Several of the client's sampling intervals, so that each measurement pays for its share of the samples. */
const DURATION_MS = 100

/** Compares clients that differ only in how they report lost writes, in alternating order on one master. */
export const measureLossCost = async (): Promise<readonly Sample[]> => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const common = { sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })), name: cluster.masterName }
  await using off = new Redis({ ...common, failover: { reportLoss: false } })
  await using noise = new Redis({ ...common, failover: { reportLoss: false } })
  await using on = new Redis(common)
  await using journal = new Redis({ ...common, failover: { journal: true } })
  const samples: Sample[] = []
  for (const inFlight of LOSS_DEPTHS) {
    const load = { command: 'SET', inFlight, durationMs: DURATION_MS, value: 'x'.repeat(64) } as const
    const measure = (redis: Redis) => () => closedLoop(redis, load)
    const measures = { off: measure(off), on: measure(on), noise: measure(noise), journal: measure(journal) }
    const found = await interleave(measures, ROUNDS, load)
    for (const mode of Object.keys(LOSS_MODES) as (keyof typeof LOSS_MODES)[]) {
      const ratio = (name: keyof Measurement): number =>
        medianOf(found[mode].map((own, round) => own[name] / (found.off[round]?.[name] ?? Number.NaN)))
      samples.push(
        { metric: `loss-${mode}-${inFlight}`, client: OURS, value: 1 / ratio('opsPerSecond') },
        { metric: `loss-${mode}-${inFlight}-cpu`, client: OURS, value: ratio('cpuPerOpUs') },
      )
    }
  }
  return samples
}
