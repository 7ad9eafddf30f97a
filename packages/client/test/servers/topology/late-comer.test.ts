import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { ready } from '../delivery/staged.js'
import { errorsOf, optionsFor, placeOf, told } from '../support.js'

it('a client that starts in the middle of a failover waits for its end, though it has not heard it begin', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 1 })
  await cluster.waitHealthy({ hurry: true })
  const [leader] = cluster.sentinels
  if (!leader) throw new Error('Expected a sentinel.')
  await using early = new Redis(optionsFor(cluster))
  errorsOf(early)
  await early.ping()
  const selected = told(early, 'candidate-selected')
  await cluster.command(leader, 'SENTINEL', 'FAILOVER', cluster.masterName)
  await selected

  // Other options, so that it has a view of its own.
  await using late = new Redis(optionsFor(cluster, { failover: { fenceTimeoutMs: 8000 }, connectTimeout: 9000 }))
  errorsOf(late)
  const fenced = told(late, 'fenced')
  const pushed = Promise.all(Array.from({ length: 100 }, (_, index) => late.rpush('late', index)))
  await fenced
  await pushed
  await cluster.waitHealthy({ hurry: true })
  expect(await cluster.command(cluster.master, 'LLEN', 'late')).toBe(100)
})

it.each([
  ['at once', 0],
  ['after loading for longer than the discovery budget', 450],
])('clients that start between a promotion and its announcement lose nothing, %s', async (_, busyMs) => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3 })
  await using early = new Redis(optionsFor(cluster))
  errorsOf(early)
  await early.set('the replicas', 'are fed')
  await ready(cluster)
  const switched = told(early, 'switched')
  await cluster.failover()
  await switched

  // The order of the seeds decides whether the leader answers first or last. Each list gets a watcher of its own.
  const places = cluster.sentinels.map(placeOf)
  const seedLists = [...places.map((place) => [place]), ...places.map((place) => places.filter((one) => one !== place))]
  const pushed = seedLists.map(async (sentinels, id) => {
    await using late = new Redis(optionsFor(cluster, { sentinels }))
    errorsOf(late)
    await late.rpush('late', id)
  })
  const since = performance.now()
  while (performance.now() - since < busyMs);
  await Promise.all(pushed)
  await ready(cluster)
  expect(await cluster.command(cluster.master, 'LLEN', 'late')).toBe(seedLists.length)
})
