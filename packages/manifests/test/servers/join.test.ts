import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Address, Redis } from '../../../client/dist/import.mjs'
import { optionsFor } from '../../../client/test/servers/support.js'
import { until } from '../../../e2e/src/base/wait.js'
import { accountFor } from '../../../e2e/src/checks/writers/lost-writes.js'
import { type LocalCluster, startLocal, startWriters } from '../../../e2e/src/index.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'

const KEY = 'ids'

/** Every sentinel of both clusters sees all replicas of both; those of the old one ask for them every ten seconds. */
const joined = (old: LocalCluster, cluster: ScriptedCluster): Promise<true> =>
  until(
    async () => {
      const question = ['SENTINEL', 'REPLICAS', old.masterName] as const
      const lists = await Promise.all([
        ...old.sentinels.map((sentinel) => old.command(sentinel, ...question)),
        ...cluster.sentinels.map((sentinel) => sentinel.ask(...question)),
      ])
      const seen = (lists as string[][][]).map((list) => list.filter((replica) => replica.includes('slave')).length)
      return seen.every((count) => count === old.replicas.length + cluster.nodes.length) || undefined
    },
    {
      timeoutMs: 40_000,
      what: 'the two clusters to be one',
      explain: async () =>
        [...(await Promise.all(old.sentinels.map((n) => n.log()))), ...cluster.pods.map((pod) => pod.output())].join(
          '\n',
        ),
    },
  )

/** What was refused because something was still under way is asked for again, as an operator does. */
const switchedOver = (redis: Redis, { host, port }: Address): Promise<unknown> =>
  until(() => redis.switchover({ to: `${host}:${port}` }), {
    timeoutMs: 40_000,
    everyMs: 1000,
    what: `${port} to be the master`,
  })

/** Every new sentinel names this master, and no failover is on. */
const settled = (cluster: ScriptedCluster, { port }: Address): Promise<true> =>
  until(
    async () => {
      const said = await Promise.all(cluster.sentinels.map((one) => one.ask('SENTINEL', 'MASTER', 'mymaster')))
      return (
        said.every((master) => String(master).includes(`,port,${port},`) && /,flags,master,/.test(String(master))) ||
        undefined
      )
    },
    { timeoutMs: 20_000, what: 'the failover to be over' },
  )

test('programs move to a new cluster, and back, and there again, and lose no write', async () => {
  // With addresses of its own, as another cluster's pods have.
  // A password for Redis alone, as DandyDeveloper's chart has it where nothing else is said.
  const password = 'old'
  await using old = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 1500, network: 'proxied', password })
  const [sentinel] = old.sentinels as readonly Address[] as [Address]
  await using cluster = await ScriptedCluster.prepare(
    { join: `${sentinel.host}:${sentinel.port}`, auth: 'redis' },
    password,
  )
  await writeFile(join(cluster.auth, 'sentinel-password'), '')
  await using redis = new Redis(optionsFor(old, { password }))
  redis.on('error', () => {})
  const writers = startWriters({
    write: async (id) => {
      await redis.rpush(KEY, id)
      return undefined
    },
  })
  await writers.acknowledge(100)
  for (const pod of cluster.pods) pod.start()
  await joined(old, cluster)

  const [first, second] = cluster.nodes as [ScriptedPod, ScriptedPod]
  // The master is none of the pods, and status checks its writes all the same.
  const status = () => first.run('switchmaster.sh', 'status')
  await expect.poll(status, { timeout: 20_000 }).toMatchObject({ code: 0 })
  for (const node of [first, old.master, second]) {
    await switchedOver(redis, node)
    await writers.acknowledge(100)
    // Whoever asks the new sentinels is told the same.
    await using moved = new Redis({ sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })), password })
    moved.on('error', () => {})
    await moved.ping()
    expect(moved.topology.master).toMatchObject({ port: node.port })
  }
  const history = await writers.stop()

  // A sentinel that is made to forget while it leads a failover goes back to the master before, who is gone then.
  await settled(cluster, second)
  await old.close()
  // What `kubectl switchmaster forget` does.
  for (const sentinel of cluster.sentinels) await sentinel.ask('SENTINEL', 'RESET', 'mymaster')
  expect(await cluster.healthy()).toBe(second)
  const survivors = (await second.ask('LRANGE', KEY, 0, -1)) as string[]
  expect(accountFor(history, { master: second.name, survivors, byNode: {} }).lost).toEqual([])
})
