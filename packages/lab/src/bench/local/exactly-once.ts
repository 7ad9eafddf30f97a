import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { callInLoop } from './closed-loop.js'
import { interleave, ratioOf } from './interleave.js'
import { type ResultTable, showRate, showRatio, type Target } from './result-table.js'
import { COST_HEADINGS, costCells, withServerCpu } from './server-cpu.js'
import { sentinelOptions } from './target.js'

const DURATION_MS = 60

type Client = Pick<IORedis, 'incr' | 'rpush' | 'defineCommand'>

const SCRIPT = "local count = redis.call('INCR', KEYS[1]) redis.call('EXPIRE', KEYS[1], 600) return count"

const COMMANDS = {
  INCR: (client: Client, key: string): Promise<unknown> => client.incr(key),
  Script: (client: Client, key: string): Promise<unknown> => Reflect.get(client, 'count').call(client, key),
  RPUSH: (client: Client): Promise<unknown> => client.rpush('queue', 'job'),
} as const

/** `atLeast` is the goal for `durable: true`, relative to ioredis. */
const CASES: readonly {
  readonly command: keyof typeof COMMANDS
  readonly inFlight: number
  readonly atLeast?: number
}[] = [
  { command: 'INCR', inFlight: 1 },
  { command: 'INCR', inFlight: 8 },
  { command: 'INCR', inFlight: 64, atLeast: 1.5 },
  { command: 'INCR', inFlight: 512, atLeast: 2.5 },
  { command: 'Script', inFlight: 64, atLeast: 0.8 },
  { command: 'Script', inFlight: 512, atLeast: 0.8 },
  { command: 'RPUSH', inFlight: 64, atLeast: 0.8 },
  { command: 'RPUSH', inFlight: 512, atLeast: 0.8 },
]

const LABELS = { ioredis: 'ioredis', plain: 'Default', once: "`'once'`", durable: '`durable: true`' } as const

/** Measures what `resend: 'once'` and `durable: true` cost, on a master that has one replica. */
export const measureExactlyOnce = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  const common = sentinelOptions(cluster)
  await using plain = new Redis(common)
  await using once = new Redis({ ...common, resend: 'once' })
  await using durable = new Redis({ ...common, durable: true })
  const ioredis = new IORedis({ host: cluster.master.host, port: cluster.master.port })
  const clients = { ioredis, plain, once, durable }
  for (const client of Object.values(clients)) client.defineCommand('count', { numberOfKeys: 1, lua: SCRIPT })
  const rows: string[][] = []
  const targets: Target[] = []
  try {
    for (const { command, inFlight, atLeast } of CASES) {
      const found = await interleave(clients, rounds, async (client: Client) => {
        // Otherwise the replica would still be working on the writes of the previous client.
        await durable.del('queue')
        return withServerCpu(ioredis, () => callInLoop((key) => COMMANDS[command](client, key), inFlight, DURATION_MS))
      })
      for (const name of Object.keys(LABELS) as (keyof typeof LABELS)[]) {
        const own = found[name]
        const [first, ratio] =
          name === 'ioredis' ? [`${command}, ${inFlight}`, ''] : ['', showRatio(ratioOf(own, found.ioredis))]
        rows.push([first, LABELS[name], showRate(own), ratio, ...costCells(own)])
      }
      const title = `durable: true relative to ioredis, ${command}, ${inFlight}`
      if (atLeast) targets.push({ title, ratio: ratioOf(found.durable, found.ioredis), atLeast })
    }
  } finally {
    ioredis.disconnect()
  }
  return {
    title: `exactly-once: writes with one replica, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: ['In flight', 'Client', 'ops/s', 'Relative to ioredis', ...COST_HEADINGS],
    rows,
    targets,
  }
}
