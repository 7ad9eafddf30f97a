import { setTimeout as elapse } from 'node:timers/promises'
import type { Options, WritesLostEvent } from '@switchmaster/client'
import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { clientHere } from '../../../../e2e/src/clients/client-here.js'
import type { LocalCluster } from '../../../../e2e/src/index.js'

/** Longer than a report waits for the last sample of the old master. */
const REPORT_MS = 600

const MOVES = 3000

/** Fills the lists that the blocking writer of {@link mixedWrites} takes from. */
export const fillQueues = (cluster: LocalCluster) =>
  cluster.command(
    cluster.master,
    'EVAL',
    `for n = 1, ${MOVES} do redis.call('rpush', 'move-' .. n, 'move-' .. n) end`,
    0,
  )

/** Pushes unique IDs on one list in every way that a client offers, and compares the reports with what is left. */
export const mixedWrites = (options: Options) => {
  const { Redis, createPool } = clientHere()
  const all = { ...options, failover: { ...options.failover, journal: true } }
  const redis = new Redis(all)
  const [resp2, blocking, inMulti] = [redis.duplicate({ protocol: 2 }), redis.duplicate(), redis.duplicate()]
  const pool = createPool({ ...all, pool: { max: 2 } })
  const reports: WritesLostEvent[] = []
  const clients = [redis, resp2, blocking, inMulti]
  for (const client of clients) client.on('error', () => {}).on('writes-lost', (event) => reports.push(event))
  pool.on('writes-lost', (event) => reports.push(event))
  // A durable write goes on the second connection while the first one is in a MULTI.
  inMulti.multi({ pipeline: false }).catch(() => {})

  const acknowledged = new Map<string, number>()
  const both = (id: string, results: [Error | null, unknown][] | null) =>
    [`${id}a`, `${id}b`].filter((_, index) => results?.[2 * index]?.[0] === null)
  const durably = (client: typeof redis) => (id: string) =>
    client
      .durable({ replicas: 1, timeoutMs: 100 })
      .rpush('ids', id)
      .then(
        () => [id],
        // The master has acknowledged a write that was not replicated in time.
        (error) => (error.code === 'DURABILITY_NOT_REACHED' ? [id] : []),
      )
  const ways: Record<string, (id: string) => Promise<string[]>> = {
    single: (id) => redis.rpush('ids', id).then(() => [id]),
    resp2: (id) => resp2.rpush('ids', id).then(() => [id]),
    pipeline: async (id) =>
      both(id, await redis.pipeline().rpush('ids', `${id}a`).llen('ids').rpush('ids', `${id}b`).exec()),
    multi: async (id) => both(id, await resp2.multi().rpush('ids', `${id}a`).llen('ids').rpush('ids', `${id}b`).exec()),
    script: (id) => redis.eval("return redis.call('rpush', 'ids', ARGV[1])", 0, id).then(() => [id]),
    move: async (id) => ((await blocking.blmove(id, 'ids', 'LEFT', 'RIGHT', 0.05)) ? [id] : []),
    durable: durably(redis),
    diverted: durably(inMulti),
    // The pool replaces a connection that is left in another database.
    pool: (id) =>
      pool.use(async (connection) => {
        await connection.rpush('ids', id)
        if (id.endsWith('00')) connection.select(1).catch(() => {})
        return [id]
      }),
  }
  let isRunning = true
  const running = Object.entries(ways).map(async ([name, write]) => {
    for (let n = 1; isRunning; n++) {
      for (const id of await write(`${name}-${n}`).catch(() => [])) acknowledged.set(id, Date.now())
      await elapse(5)
    }
  })
  const stop = async () => {
    isRunning = false
    await Promise.all(running)
  }

  return {
    redis,
    reports,
    /** Waits for more acknowledgements. */
    more: (count = 300) => {
      const goal = acknowledged.size + count
      return until(() => acknowledged.size >= goal || undefined, { timeoutMs: 40_000, what: `${count} more writes` })
    },
    /** Stops the writers, and asserts that the reports are true of the data that the master has now. */
    async verify() {
      await stop()
      await until(() => clients.every(({ status }) => status === 'ready') || undefined, {
        timeoutMs: 15_000,
        what: 'all clients',
      })
      await elapse(REPORT_MS)
      const present = new Set(await redis.lrange('ids', 0, -1))
      const missing = [...acknowledged.keys()].filter((id) => !present.has(id))
      const listed = reports.flatMap(({ commands = [] }) =>
        commands.map(({ name, args, certain }) => ({ id: String(args.at(name === 'blmove' ? 0 : -1)), certain })),
      )
      const sum = (bound: 'atLeast' | 'atMost') => reports.reduce((total, report) => total + report[bound], 0)
      const ids = new Set(listed.map(({ id }) => id))
      expect(
        missing.filter((id) => !ids.has(id)),
        'lost without a report',
      ).toEqual([])
      expect(
        listed.filter(({ id, certain }) => certain && present.has(id)),
        'present, but reported as lost',
      ).toEqual([])
      expect([listed.filter(({ certain }) => certain).length, listed.length]).toEqual([sum('atLeast'), sum('atMost')])
      // The reply of a script does not prove a change, so scripts widen the bounds wherever they are.
      const doubts = listed.filter(({ id, certain }) => !certain && !id.startsWith('script')).length
      return { missing, atLeast: sum('atLeast'), atMost: sum('atMost'), doubts }
    },
    async [Symbol.asyncDispose]() {
      isRunning = false
      await Promise.all([pool.close({ drainMs: 0 }), ...clients.map((client) => client.close({ drainMs: 0 }))])
      await stop()
    },
  }
}

/** Ends the replication from a master for good: its replicas cannot synchronize again. */
export const cutReplication = async (cluster: LocalCluster, master = cluster.master) => {
  await cluster.command(master, 'ACL', 'SETUSER', 'default', '-psync', '-sync')
  await cluster.command(master, 'CLIENT', 'KILL', 'TYPE', 'replica')
}
