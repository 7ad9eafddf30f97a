import { exec } from 'node:child_process'
import { promisify } from 'node:util'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
// The programs of the Node.js clients exist only in the build.
import { clientCommand } from '../../../../dist/clients/program/command.js'
import { accountFor } from '../../../../src/checks/writers/lost-writes.js'
import { longestGap } from '../../../../src/checks/writers/unavailability.js'
import { ClientProgram } from '../../../../src/clients/program/client-program.js'
import { FOREIGN, isSetUp } from '../../../../src/clients/program/foreign.js'
import { switchesOf } from '../../../../src/clusters/master.js'
import { type History, isPromotion, readFinalState, startLocal, startWriters } from '../../../../src/index.js'

const CLIENTS = ['ioredis', 'node-redis', 'redis-py', 'go-redis']
const WRITERS = 5
/** This is far more than can be in flight, so a client reaches it only by writing to the present master. */
const RESUMED_WRITES = 200
const TIMEOUT_MS = 600_000

const RECOMMENDED = {
  downAfterMs: 2_500,
  failoverTimeoutMs: 10_000,
  config: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3' },
  sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 10' },
}

beforeAll(async () => {
  for (const { setUp, folder } of FOREIGN.filter((client) => CLIENTS.includes(client.name) && !isSetUp(client)))
    await promisify(exec)(setUp, { cwd: new URL(`../../../../adapters/${folder}`, import.meta.url) })
}, TIMEOUT_MS)

/** The longest time without an acknowledgement in each failover, in milliseconds. */
const pausesOf = (history: History, starts: readonly number[]): number[] =>
  starts.map((startedAt, index) => {
    const stoppedAt = starts[index + 1] ?? history.stoppedAt
    const ops = history.ops.filter(({ tDone }) => tDone >= startedAt && tDone <= stoppedAt)
    const { from, to } = longestGap({ startedAt, stoppedAt, ops })
    return Math.round(to - from)
  })

/** Puts all clients through the same failovers, and returns those that lost writes. It fails if one stops writing. */
const clientsWithLosses = async (failovers: number, { hooks }: { readonly hooks: boolean }): Promise<string[]> => {
  await using cluster = await startLocal({ ...RECOMMENDED, hooks })
  const env = { ...cluster.env, REDIS_SENTINELS: cluster.sentinelList }
  const clients = await Promise.all(
    CLIENTS.map(async (name) => {
      const program = new ClientProgram({ command: clientCommand(name).command, env })
      onTestFinished(() => program.close())
      const { version } = await program.hello()
      // All programs append to the same list.
      const prefix = `${name}:`
      const writers = startWriters({ write: (id) => program.write(prefix + id), count: WRITERS, restMs: 20 })
      onTestFinished(async () => void (await writers.stop()))
      return { name, version, prefix, program, writers }
    }),
  )
  const allWrite = (): Promise<unknown> =>
    Promise.all(
      clients.map(({ name, writers }) => expect(writers.acknowledge(RESUMED_WRITES), name).resolves.toBeUndefined()),
    )

  await allWrite()
  const starts: number[] = []
  for (let round = 0; round < failovers; round++) {
    const since = performance.now()
    starts.push(since)
    const via = cluster.sentinels[round % cluster.sentinels.length]
    await cluster.failover({ ...(via && { via }) })
    await cluster.events.waitFor(isPromotion, { since })
    await cluster.waitHealthy({ timeoutMs: 60_000 })
    await allWrite()
  }
  const stopped = await Promise.all(
    clients.map(async (client) => ({ ...client, history: await client.writers.stop() })),
  )
  await Promise.all(clients.map(({ program }) => program.close()))

  const final = await readFinalState(cluster, 'ids')
  const results = stopped.map(({ name, version, prefix, history }) => {
    const survivors = final.survivors.filter((id) => id.startsWith(prefix)).map((id) => id.slice(prefix.length))
    const { attempted, acknowledged, lost, repeated } = accountFor(history, { ...final, survivors })
    const counts = { acknowledged, lost: lost.length, errors: attempted - acknowledged, repeated: repeated.length }
    const lostIn = new Set(lost.map(({ tDone }) => starts.findLastIndex((at) => at <= tDone) + 1))
    return { name, version, ...counts, lostIn: [...lostIn].join(' '), pausesMs: pausesOf(history, starts).join(' ') }
  })
  console.table(results)
  if (hooks && results.some(({ lost }) => lost > 0))
    for (const sentinel of cluster.sentinels) console.log(`${sentinel.name}:\n${await sentinel.log()}`)
  expect(switchesOf(cluster.events.all)).toHaveLength(failovers)
  return results.filter(({ lost }) => lost > 0).map(({ name }) => name)
}

it('no client loses a write in ten planned failovers with the server scripts', { timeout: TIMEOUT_MS }, async () => {
  expect(await clientsWithLosses(10, { hooks: true })).toEqual([])
})

it('every client loses writes without them', { timeout: TIMEOUT_MS }, async () => {
  expect(await clientsWithLosses(3, { hooks: false })).toEqual(CLIENTS)
})
