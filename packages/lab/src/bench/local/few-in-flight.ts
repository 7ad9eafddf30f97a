import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { createClient } from 'redis'
import { type Client, closedLoop } from './closed-loop.js'
import { interleave, ratioOf } from './interleave.js'
import { type ResultTable, showRate, showRatio, type Target } from './result-table.js'
import { sentinelOptions } from './target.js'

/** Short rounds cancel the most noise. One shorter than the client's sampling interval would overstate its cost. */
const DURATION_MS = 30

/** Compares the clients with one to four commands in flight, where they differ by a few percent. */
export const measureFewInFlight = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const { host, port } = cluster.master
  await using ours = new Redis(sentinelOptions(cluster))
  const [ioredis, second] = [new IORedis({ host, port }), new IORedis({ host, port })]
  const nodeRedis = await createClient({ socket: { host, port } }).connect()
  const clients = { ioredis, ours, nodeRedis: nodeRedis as unknown as Client, second }
  const rows: string[][] = []
  const targets: Target[] = []
  try {
    for (const inFlight of [1, 2, 3, 4]) {
      for (const command of ['SET', 'GET'] as const) {
        const load = { command, inFlight, durationMs: DURATION_MS, value: 'x'.repeat(64) }
        const found = await interleave(clients, rounds, (client) => closedLoop(client, load))
        const title = `${command}, ${inFlight}`
        const ratios = [found.ours, found.nodeRedis, found.second].map((own) => ratioOf(own, found.ioredis))
        rows.push([title, showRate(found.ioredis), ...ratios.map(showRatio)])
        targets.push({ title, ratio: ratioOf(found.ours, found.ioredis), atLeast: inFlight < 4 ? 0.98 : 1 })
      }
    }
  } finally {
    ioredis.disconnect()
    second.disconnect()
    nodeRedis.destroy()
  }
  return {
    title: `few-in-flight: throughput relative to ioredis, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: ['Command, in flight', 'ioredis (ops/s)', 'This client', 'node-redis', 'Second ioredis'],
    rows,
    targets,
  }
}
