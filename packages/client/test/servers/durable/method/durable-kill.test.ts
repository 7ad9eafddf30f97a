import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { accountFor } from '../../../../../e2e/src/checks/writers/lost-writes.js'
import { longestGap } from '../../../../../e2e/src/checks/writers/unavailability.js'
import { isPromotion, type LocalNode, readFinalState, startLocal, startWriters } from '../../../../../e2e/src/index.js'
import { atNight } from '../../../../../e2e/test/rounds.js'
import { errorsOf, optionsFor, told } from '../../support.js'

const ROUNDS = process.env.ROUNDS === 'all' ? 2 : 1

/**
 * All replicas, and not fewer: the sentinels compare offsets as the last INFO told them, which may be seconds old, so that
 * the replica that holds a write need not be the one they promote.
 */
it.each([...atNight({ replicas: 1 }), { replicas: 2 }])(
  'kill -9 of the master loses none of the writes that were acknowledged by each of $replicas replicas',
  async (given) => {
    await using cluster = await startLocal({ replicas: given.replicas, sentinels: 3, downAfterMs: 1500 })
    await using redis = new Redis(optionsFor(cluster))
    errorsOf(redis)
    await redis.ping()
    const durable = redis.durable({ replicas: given.replicas, timeoutMs: 500 })
    const writers = startWriters({
      write: async (id) => {
        await durable.rpush('ids', id)
        return undefined
      },
      restMs: 0,
    })
    for (let round = 0; round < ROUNDS; round++) {
      await writers.acknowledge(1000)
      const since = performance.now()
      const killed = cluster.master
      await cluster.kill(killed)
      await cluster.events.waitFor(isPromotion, { since, timeoutMs: 20_000 })
      await cluster.start(killed)
      await cluster.waitHealthy({ hurry: true })
    }
    await writers.acknowledge(1000)
    const history = await writers.stop()
    await redis.close()
    await cluster.waitHealthy({ hurry: true })
    const account = accountFor(history, await readFinalState(cluster, 'ids'))
    const { from, to } = longestGap(history)
    console.log(
      `WAIT ${given.replicas} of ${given.replicas}: ${account.acknowledged} acknowledged, ${account.lost.length} lost, ${account.uncertain.length} uncertain (${account.recovered.length} there), longest gap ${Math.round(to - from)} ms`,
    )
    expect(account.lost).toEqual([])
    expect(account.refuted).toEqual([])
  },
)

it('a master that has been replaced vouches for nothing, though a replica that still follows it holds the write', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 1500 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  const { master } = cluster
  const [candidate, late] = cluster.replicas as [LocalNode, LocalNode]
  const leader = cluster.sentinels[0] as LocalNode
  await cluster.pause(late)
  await until(
    async () =>
      String(await cluster.command(leader, 'SENTINEL', 'REPLICAS', cluster.masterName)).includes('s_down') || undefined,
    { timeoutMs: 10_000, what: 'the frozen replica to be out of the question' },
  )
  await cluster.command(candidate, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.command(candidate, 'CLIENT', 'KILL', 'TYPE', 'master')
  const writing = redis.durable({ replicas: 1, timeoutMs: 10_000 }).set('left', 'behind')
  await until(async () => (await cluster.command(master, 'GET', 'left')) ?? undefined, {
    timeoutMs: 5000,
    what: 'the write',
  })

  await Promise.all([told(redis, 'switched'), cluster.command(leader, 'SENTINEL', 'FAILOVER', cluster.masterName)])
  await cluster.resume(late)
  expect(await redis.get('left')).toBeNull()
  await expect(writing).rejects.toMatchObject({ code: 'DURABILITY_NOT_REACHED', reached: undefined })
})

it.each([
  [{}, 'ready'],
  [{ username: 'no-role', password: 'secret', failover: { reportLoss: false, isolation: 'serve' } }, 'ready'],
  [{ resend: 'once' }, 'ready'],
  [{ resend: 'once' }, 'being opened'],
] as const)(
  'durable() follows a master whose pause holds the later writes of its tick, with %j and its second connection %s',
  async (options, second) => {
    await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
    const { master } = cluster
    const [[replica], [sentinel]] = [cluster.replicas as [LocalNode], cluster.sentinels as [LocalNode]]
    for (const node of [master, replica])
      await cluster.command(node, 'ACL', 'SETUSER', 'no-role', 'on', '>secret', '~*', '&*', '+@all', '-role')
    await using redis = new Redis(optionsFor(cluster, options))
    errorsOf(redis)
    const durable = redis.durable({ replicas: 1, timeoutMs: 20_000 })
    await (second === 'ready' ? durable : redis).set('warm', 'up')
    // The failover hook pauses the master before the sentinels announce anything.
    const written = durable.incr('n').catch((error: unknown) => error)
    const paused = redis.call('CLIENT', 'PAUSE', 10_000, 'WRITE')
    redis.set('later', 1).catch(() => {})
    await paused
    await until(async () => (await cluster.command(replica, 'GET', 'n')) ?? undefined, { timeoutMs: 5000, what: 'n' })
    await cluster.command(master, 'REPLICAOF', replica.host, replica.port)
    await cluster.command(master, 'CLIENT', 'KILL', 'TYPE', 'normal')
    await cluster.command(master, 'CLIENT', 'UNPAUSE')
    await cluster.command(sentinel, 'SENTINEL', 'FAILOVER', cluster.masterName)
    expect(await written).toBe(1)
  },
)
