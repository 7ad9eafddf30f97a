import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { medianOf } from '../../statistics.js'
import { callInLoop } from '../measuring/closed-loop.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import { type RatioGoal, type ResultTable, showRate, showRatio } from '../measuring/result-table.js'
import { withServerCpu } from '../measuring/server-usage.js'
import { sentinelOptions } from '../setup/cluster.js'
import { RATE_LIMITER } from '../speed/workloads.js'
import { waitPerTick } from './shared-wait.js'

const DURATION_MS = 60

type Client = Pick<IORedis, 'incr' | 'rpush' | 'defineCommand'>

const COMMANDS = {
  INCR: (client: Client, key: string): Promise<unknown> => client.incr(key),
  Script: (client: Client, key: string): Promise<unknown> => Reflect.get(client, 'count').call(client, key),
  RPUSH: (client: Client): Promise<unknown> => client.rpush('queue', 'job'),
} as const

/** `atLeast` is the goal for the default client, relative to ioredis. */
const CASES: readonly {
  readonly command: keyof typeof COMMANDS
  readonly inFlight: number
  readonly atLeast?: number
}[] = [
  { command: 'INCR', inFlight: 1 },
  { command: 'INCR', inFlight: 8 },
  { command: 'INCR', inFlight: 64 },
  { command: 'INCR', inFlight: 512, atLeast: 2.5 },
  { command: 'Script', inFlight: 64, atLeast: 0.8 },
  { command: 'Script', inFlight: 512, atLeast: 0.8 },
  { command: 'RPUSH', inFlight: 64, atLeast: 0.8 },
  { command: 'RPUSH', inFlight: 512, atLeast: 0.8 },
]

/** Measures what `resend: 'once'` and durable writes cost, on a master that has one replica. */
export const measureExactlyOnce = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  const common = sentinelOptions(cluster)
  await using plain = new Redis({ ...common, durable: false })
  await using once = new Redis({ ...common, resend: 'once' })
  await using durable = new Redis(common)
  const ioredis = new IORedis({ host: cluster.master.host, port: cluster.master.port })
  const pipelined = ioredis.duplicate({ enableAutoPipelining: true })
  const waiting = pipelined.duplicate()
  const wait = waitPerTick(waiting)
  const clients = { ioredis, pipelined, waiting, plain, once, durable }
  for (const client of Object.values(clients)) client.defineCommand('count', { numberOfKeys: 1, lua: RATE_LIMITER })
  const rows: string[][] = []
  const targets: RatioGoal[] = []
  try {
    for (const { command, inFlight, atLeast } of CASES) {
      const found = await interleave(clients, rounds, async (client: Client) => {
        // Otherwise the replica would still be working on the writes of the previous client.
        await durable.del('queue')
        const write = (key: string) => COMMANDS[command](client, key)
        const call = client === waiting ? (key: string) => Promise.all([write(key), wait()]) : write
        return withServerCpu(ioredis, () => callInLoop(call, inFlight, DURATION_MS))
      })
      const ratios = [found.pipelined, found.waiting, found.plain, found.once, found.durable].map((own) =>
        ratioOf(own, found.ioredis),
      )
      const cpu = [found.plain, found.durable].map((own) => medianOf(own.map((one) => one.serverCpuPerOpUs)).toFixed(1))
      rows.push([`${command}, ${inFlight}`, showRate(found.ioredis), ...ratios.map(showRatio), cpu.join(' → ')])
      const title = `Switchmaster relative to ioredis, ${command}, ${inFlight}`
      if (atLeast) targets.push({ title, ratio: ratioOf(found.durable, found.ioredis), atLeast })
    }
  } finally {
    ioredis.disconnect()
    pipelined.disconnect()
    waiting.disconnect()
  }
  return {
    title: `exactly-once: writes with one replica, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: [
      'Command, in flight',
      'ioredis (ops/s)',
      'ioredis, pipelining',
      'The same + WAIT',
      '`durable: false`',
      "`resend: 'once'`",
      'Switchmaster',
      'Master CPU (µs/op)',
    ],
    rows,
    targets,
  }
}
