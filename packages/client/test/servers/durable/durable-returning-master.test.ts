import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalNode, published, startLocal } from '../../../../e2e/src/index.js'
import { ready, valueOn } from '../delivery/staged.js'
import { errorsOf, optionsFor } from '../support.js'

it('durable: true loses nothing when the master returns just after its failover has begun', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, quorum: 1, downAfterMs: 30_000 })
  const [master, synced, stale] = [cluster.master, ...cluster.replicas] as [LocalNode, LocalNode, LocalNode]
  const [leader, ...voters] = cluster.sentinels as [LocalNode, ...LocalNode[]]
  const setDownAfter = (ms: number) =>
    cluster.command(leader, 'SENTINEL', 'SET', cluster.masterName, 'down-after-milliseconds', ms)
  const sentinelsPublish = (channel: string) => cluster.events.waitFor(published(channel))
  await using redis = new Redis(optionsFor(cluster, { durable: true }))
  errorsOf(redis)
  await redis.set('warm', 'up')
  await ready(cluster)

  // The priority stands for an offset that the leader has read too early, and the password for a slow reconnection.
  await cluster.command(stale, 'CONFIG', 'SET', 'replica-priority', 1)
  await cluster.command(stale, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.command(stale, 'CLIENT', 'KILL', 'TYPE', 'master')
  // The election stays open for as long as the voters are frozen.
  for (const voter of voters) await cluster.pause(voter)
  await cluster.pause(master)
  await setDownAfter(1200)
  await sentinelsPublish('+try-failover')
  await setDownAfter(30_000)
  await cluster.resume(master)
  await sentinelsPublish('-odown')

  await cluster.command(master, 'CONFIG', 'RESETSTAT')
  let isAcknowledged = false
  const reply = redis.incr('orders').finally(() => {
    isAcknowledged = true
  })
  const hasWaitedAgain = async () => /cmdstat_wait:calls=(?!1,)/.test(`${await cluster.command(master, 'INFO', 'all')}`)
  const isDecided = async () =>
    (await valueOn(cluster, synced, 'orders')) && (isAcknowledged || (await hasWaitedAgain()))
  await until(async () => (await isDecided()) || undefined, { timeoutMs: 5000, what: 'one replica to acknowledge' })

  for (const voter of voters) await cluster.resume(voter)
  await until(() => redis.topology.master?.port === stale.port || undefined, {
    timeoutMs: 15_000,
    what: 'the promotion',
  })
  expect([await reply, await redis.get('orders')]).toEqual([1, '1'])
})

it('just after a restart of the master, a durable write waits for the replica that has not resynced', async () => {
  await using cluster = await startLocal({ downAfterMs: 30_000 })
  const [master, stale] = [cluster.master, ...cluster.replicas] as [LocalNode, LocalNode]
  await using redis = new Redis(optionsFor(cluster, { durable: true }))
  errorsOf(redis)
  await redis.set('warm', 'up')
  await cluster.command(stale, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.kill(master)
  const restartedAt = performance.now()
  await cluster.start(master)
  expect(await redis.incr('orders')).toBe(1)
  // The wait ends by itself, because a replica that never returns must not stop the writes.
  expect(performance.now() - restartedAt).toBeGreaterThan(3000)
})
