import type { Options } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { clientHere } from '../../../../../e2e/src/clients/client-here.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../../e2e/src/index.js'
import { atNight } from '../../../../../e2e/test/rounds.js'
import { codeOf, errorsOf, optionsFor } from '../../support.js'

const start = () => startLocal({ downAfterMs: 1000, failoverTimeoutMs: 2000, network: 'proxied' })

const open = async (cluster: LocalCluster, name: string, options: Options = {}) => {
  const place = await cluster.place(name)
  const connect = () => {
    const redis = place.run(
      () => new (clientHere().Redis)(optionsFor(cluster, { durable: { timeoutMs: 500 }, ...options })),
    )
    onTestFinished(() => redis.disconnect())
    errorsOf(redis)
    return redis
  }
  return { place, connect }
}

it('neither writes to a replaced master nor reads it, whenever the process has started', async () => {
  await using cluster = await start()
  const { master, replicas, sentinels } = cluster
  const [early, late, cached, serving] = [
    await open(cluster, 'early'),
    await open(cluster, 'late'),
    await open(cluster, 'cached', { cache: true }),
    await open(cluster, 'serving', { failover: { isolation: 'serve' } }),
  ]
  const [reader, cache, server] = [early.connect(), cached.connect(), serving.connect()]
  await reader.set('token', 'valid')
  for (const redis of [cache, server]) expect(await redis.get('token')).toBe('valid')
  const since = performance.now()
  const places = [early, late, cached, serving].map(({ place }) => place)
  await cluster.isolate([...places, master, ...replicas.slice(0, 1), ...sentinels.slice(0, 1)])
  await cluster.events.waitFor((event) => JSON.stringify(event).includes('+switch-master'), {
    since,
    timeoutMs: 30_000,
  })

  const starter = late.connect()
  expect(await starter.incr('n').catch(codeOf)).toMatch(/DURABILITY_NOT_REACHED|NOT_ENOUGH_REPLICAS/)
  const reads = [reader, starter, cache].map((redis) => redis.get('token'))
  const refusals = [...reads, reader.multi().get('token').exec()].map((read) => read.catch(codeOf))
  expect(await reader.ping()).toBe('PONG')
  expect(await Promise.all(refusals)).toEqual(Array(4).fill('QUORUM_LOST'))
  expect(await server.get('token')).toBe('valid')

  const held = reader.get('token').catch((error) => error.outcome)
  // This passes the read only once that is known to be held.
  await reader.ping()
  reader.disconnect()
  expect(await held).toBe('not-executed')
})

it.each([
  'all sentinels are down',
  'it reaches one sentinel, and a replica is down',
  ...atNight('it has lost all sentinels but one, and a replica is down'),
])('reads and writes go on if %s', async (situation) => {
  await using cluster = await start()
  const { place, connect } = await open(cluster, 'app', { durable: { timeoutMs: 10_000 } })
  const loseSentinels = () => cluster.isolate(place, { from: cluster.sentinels.slice(1) })
  if (situation.includes('reaches')) await loseSentinels()
  const redis = connect()
  await redis.set('n', 0)
  if (situation.includes('lost')) {
    await expect.poll(() => redis.stats().sentinelsHeard, { timeout: 5000 }).toBe(3)
    await loseSentinels()
  }
  const failing = situation.includes('replica') ? [cluster.replicas[0] as LocalNode] : cluster.sentinels
  for (const server of failing) await cluster.kill(server)
  // The sentinels' last word holds for half of down-after.
  for (let count = 1, end = performance.now() + 2000; performance.now() < end; count++)
    expect([await redis.incr('n'), await redis.get('n')]).toEqual([count, `${count}`])
})

it('waits for replicas that are behind, whatever the limits on held commands', async () => {
  await using cluster = await startLocal({ downAfterMs: 30_000, network: 'proxied' })
  for (const replica of cluster.replicas) await cluster.throttle(cluster.master, replica, 4e6)
  const redis = (await open(cluster, 'app', { durable: true, failover: { maxHeldBytes: 1000 } })).connect()
  await redis.set('warm', 1)
  const value = Buffer.alloc(2e6)
  const first = redis.set('first', value)
  // This read returns once the first WAIT has fallen short.
  await redis.get('other')
  expect(await Promise.all([first, redis.set('a', value), redis.set('b', value)])).toEqual(['OK', 'OK', 'OK'])
})
