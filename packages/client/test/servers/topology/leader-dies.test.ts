import { setImmediate as turn } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import {
  type LocalCluster,
  type LocalNode,
  published,
  readFinalState,
  startLocal,
  startWriters,
} from '../../../../e2e/src/index.js'
import { ready } from '../delivery/staged.js'
import { errorsOf, optionsFor } from '../support.js'

const KEY = 'ids'
/** How often it may happen that the leader is faster than its death. */
const ATTEMPTS = 5

/** Begins a failover, and resolves with the sentinel that leads it as soon as that has published this. */
const leaderAt = async (cluster: LocalCluster, channel: string): Promise<LocalNode> => {
  const leader = cluster.sentinels[2] as LocalNode
  const since = performance.now()
  const isPublished = cluster.events.waitFor(published(channel), { since, timeoutMs: 10_000 })
  await cluster.command(leader, 'SENTINEL', 'FAILOVER', cluster.masterName)
  await isPublished
  return leader
}

/** Longer ago than anything: then a sentinel does not even say hello when it has news. */
const NEVER_MS = 1e15

const killLeaderAt = async (cluster: LocalCluster, channel: string): Promise<LocalNode> => {
  const leader = await leaderAt(cluster, channel)
  // By the time it answers, it has told everybody, the client under test as well: Redis writes to one after the other.
  await cluster.command(leader, 'PING')
  // What a killed process has sent is thrown away where it was not read: the client under test is in this loop, too.
  await turn()
  await turn()
  await cluster.kill(leader)
  return leader
}

const writeTo = (redis: Redis) =>
  startWriters({
    write: async (id) => {
      await redis.rpush(KEY, id)
      return undefined
    },
  })

it('a failover that nobody ends does not keep the next one, to the same replica, from being noticed', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 1500 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await redis.ping()
  for (let attempt = 1; ; attempt++) {
    const { master } = cluster
    await cluster.start(await killLeaderAt(cluster, '+selected-slave'))
    await ready(cluster)
    if (cluster.master === master) break
    // The candidate was promoted before the leader died: that failover has been through.
    expect(attempt).toBeLessThan(ATTEMPTS)
  }
  const told: string[] = []
  for (const name of ['candidate-selected', 'fenced', 'switched'] as const)
    redis.topology.on(name, () => told.push(name))
  const writers = writeTo(redis)
  await writers.acknowledge(100)
  await cluster.failover()
  await writers.acknowledge(100)
  const history = await writers.stop()
  await cluster.waitHealthy({ hurry: true })
  expect(told).toEqual(['candidate-selected', 'fenced', 'switched'])
  expect(accountFor(history, await readFinalState(cluster, KEY)).lost).toEqual([])
})

it('a leader that has recorded the promotion and told nobody is waited for, and nothing is lost', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 1500 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await redis.ping()
  const told: string[] = []
  for (const name of ['confirmed', 'rolled-back'] as const) redis.topology.on(name, () => told.push(name))
  await ready(cluster)
  const writers = writeTo(redis)
  await writers.acknowledge(100)
  const leader = await killLeaderAt(cluster, '+promoted-slave')
  // Writes wait until it is back, or the others have heard of the promotion after all.
  await cluster.start(leader)
  await writers.acknowledge(100)
  // In a hurry the others would turn the promoted node back before they have heard of it.
  await until(() => told.length > 0 || undefined, { timeoutMs: 15_000, what: 'the sentinels to decide' })
  await cluster.waitHealthy({ hurry: true })
  const history = await writers.stop()
  expect(told).toEqual(['confirmed'])
  expect(accountFor(history, await readFinalState(cluster, KEY)).lost).toEqual([])
})

it('a leader that is made to forget the promotion it has recorded is followed back, and nothing is written astray', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 1500 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await redis.ping()
  const masters: string[] = []
  for (const name of ['switched', 'rolled-back'] as const)
    redis.topology.on(name, ({ to }) => masters.push(`${to.host}:${to.port}`))
  await ready(cluster)
  const before = `${cluster.master.host}:${cluster.master.port}`
  const writers = writeTo(redis)
  await writers.acknowledge(100)
  // The others hear of a promotion by its leader's next hello, a tick of its timer later: there is to be none.
  for (const sentinel of cluster.sentinels)
    await cluster.command(sentinel, 'SENTINEL', 'DEBUG', 'PUBLISH-PERIOD', NEVER_MS)
  const isConfirmed = new Promise((resolve) => redis.topology.on('confirmed', resolve))
  const leader = await leaderAt(cluster, '+promoted-slave')
  await isConfirmed
  await cluster.command(leader, 'SENTINEL', 'RESET', cluster.masterName)
  await until(() => masters.at(-1) === before || undefined, { timeoutMs: 2000, what: 'the client to be back' })
  const backAt = performance.now()
  await writers.acknowledge(100)
  await cluster.waitHealthy({ hurry: true })
  const history = await writers.stop()
  const { lost } = accountFor(history, await readFinalState(cluster, KEY))
  expect(lost.filter(({ tInvoke }) => tInvoke > backAt)).toEqual([])
})
