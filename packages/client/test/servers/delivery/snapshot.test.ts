import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Options, Redis } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { codeOf, errorsOf, optionsFor, reached, within } from '../support.js'
import { ready } from './staged.js'

/** No time limit of the client may rescue a connection that has fallen silent. */
const timing = { roleTimeoutMs: 60_000, silenceTimeoutMs: 60_000 }

const start = async () => {
  const cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 20_000 })
  onTestFinished(() => cluster.close())
  await cluster.command(cluster.master, 'MSET', ...Array.from({ length: 600 }, (_, i) => [`key:${i}`, i]).flat())
  await ready(cluster)
  const client = async (options: Options = {}): Promise<Redis> => {
    const redis = new Redis(optionsFor(cluster, { timing, ...options }))
    onTestFinished(() => redis.disconnect())
    errorsOf(redis)
    await reached(redis, 'ready')
    await redis.get('key:1')
    return redis
  }
  return { cluster, client }
}

/** Before Redis 7.2, these children keep every present connection open for a minute. */
const startSnapshots = async (cluster: LocalCluster): Promise<void> => {
  for (const node of cluster.nodes) {
    await cluster.command(node, 'CONFIG', 'SET', 'rdb-key-save-delay', 100_000)
    await cluster.command(node, 'BGSAVE')
  }
}

it('commands that the old master has paused during a snapshot run once on the new one', async () => {
  const { cluster, client } = await start()
  const [single, script, transaction, subscriber] = await Promise.all([client(), client(), client(), client()])
  const [durable, publisher] = await Promise.all([client({ durable: true }), client({ durable: true })])
  const heard: unknown[] = []
  subscriber.on('message', (_, message) => heard.push(message)).on('message-gap', (gap) => heard.push(gap))
  await subscriber.subscribe('news')
  await startSnapshots(cluster)

  let replies: Promise<unknown>[] = []
  await single.switchover({
    onProgress: ({ type }) => {
      if (type !== 'paused') return
      replies = [
        single.incr('single'),
        script.eval("return redis.call('INCR', KEYS[1])", 1, 'script'),
        transaction.multi().incr('transaction').exec(),
        durable.incr('durable'),
        publisher.publish('news', 'moved'),
      ].map((reply) => reply.catch(codeOf))
    },
  })
  expect(await Promise.all(replies)).toEqual([1, 1, [[null, 1]], 1, 1])
  await expect.poll(() => heard, { timeout: 10_000 }).toEqual(['moved'])
})

it('a paused write on a named connection is withdrawn when the child ends soon after the demotion', async () => {
  const { cluster, client } = await start()
  const { master } = cluster
  const named = await client({ connectionName: 'orders' })
  await startSnapshots(cluster)
  const child = Number([...(await master.log()).matchAll(/Background saving started by pid (\d+)/g)].at(-1)?.[1])

  let reply: Promise<unknown> | undefined
  let cancelled: Promise<unknown> | undefined
  await named.switchover({
    onProgress: ({ type }) => {
      if (type !== 'paused') return
      reply = named.incr('n').catch(codeOf)
      // The supervisor takes about this long, which is more than the client usually waits for the end of a connection.
      cancelled = once(named.stream, 'finish')
        .then(() => sleep(400))
        .then(() => process.kill(child, 'SIGUSR1'))
    },
  })
  expect(await reply).toBe(1)
  await cancelled
})

it('replica reads go on when a failover closes their connections during a snapshot', async () => {
  const { cluster, client } = await start()
  const on = ({ host, port }: LocalNode) => client({ role: 'slave', preferredSlaves: [{ ip: host, port: `${port}` }] })
  const readers = await Promise.all([client({ readFrom: 'replicaPreferred' }), ...cluster.replicas.map(on)])
  const { replicas } = cluster
  await startSnapshots(cluster)
  await readers[0].switchover()
  // Sentinel does this if it repoints a replica itself.
  for (const { host, port } of replicas) {
    await using admin = new Redis({ host, port })
    await admin.call('CLIENT', 'KILL', 'TYPE', 'normal')
  }
  const reads = readers.flatMap((redis) => [1, 2, 3].map(() => redis.get('key:1')))
  expect(new Set(await within(15_000, 'the reads', Promise.all(reads)))).toEqual(new Set(['1']))
})
