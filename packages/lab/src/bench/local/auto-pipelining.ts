import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { callInLoop } from './closed-loop.js'
import { interleave, ratioOf } from './interleave.js'
import { RawSocket } from './raw-socket.js'
import { type ResultTable, showRate, showRatio, type Target } from './result-table.js'
import { sentinelOptions } from './target.js'

const DURATION_MS = 60

/** The counters start here, so that all replies have the same length, which the raw socket relies on. */
const FIRST_VALUE = '1000000000'

const GOALS = [
  { inFlight: 8, atLeast: 1 },
  { inFlight: 64, atLeast: 1.5 },
  { inFlight: 512, atLeast: 2 },
]

/** Compares `INCR` with ioredis in its fastest configuration, and with a socket that has no client. */
export const measureAutoPipelining = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const { host, port } = cluster.master
  await using ours = new Redis(sentinelOptions(cluster))
  const ioredis = new IORedis({ host, port, enableAutoPipelining: true })
  const socket = await RawSocket.connect(host, port)
  const rows: string[][] = []
  const targets: Target[] = []
  try {
    for (const { inFlight, atLeast } of GOALS) {
      for (let n = 0; n < inFlight; n++) await ours.set(`throughput:${n}`, FIRST_VALUE)
      const measures = {
        ioredis: () => callInLoop((key) => ioredis.incr(key), inFlight, DURATION_MS),
        ours: () => callInLoop((key) => ours.incr(key), inFlight, DURATION_MS),
        raw: () => socket.run({ command: 'INCR', inFlight, durationMs: DURATION_MS, value: FIRST_VALUE }),
      }
      const found = await interleave(measures, rounds, (measure) => measure())
      const ratio = ratioOf(found.ours, found.ioredis)
      const ratios = [ratio, ratioOf(found.raw, found.ioredis), ratioOf(found.ours, found.raw)]
      rows.push([String(inFlight), showRate(found.ioredis), ...ratios.map(showRatio)])
      targets.push({ title: `INCR, ${inFlight}`, ratio, atLeast })
    }
  } finally {
    ioredis.disconnect()
    socket.close()
  }
  return {
    title: `auto-pipelining: INCR relative to ioredis with enableAutoPipelining, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: ['In flight', 'ioredis (ops/s)', 'This client', 'Raw socket', 'This client / raw socket'],
    rows,
    targets,
  }
}
