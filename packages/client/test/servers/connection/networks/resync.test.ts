import { type Options, Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../../e2e/src/index.js'
import { errorsOf, optionsFor } from '../../support.js'

const RESYNC_MS = 4000

/** Makes the only replica copy all data again, slowly. */
const forceResync = async (cluster: LocalCluster) => {
  const { master } = cluster
  await cluster.command(master, 'CONFIG', 'SET', 'rdb-key-save-delay', RESYNC_MS * 10)
  const replica = cluster.nodes.find((node) => node !== master) ?? master
  // The promotion gives it a history that the master does not know.
  await cluster.command(replica, 'REPLICAOF', 'NO', 'ONE')
  await cluster.command(replica, 'REPLICAOF', master.host, master.port)
}

it('writes wait for a full resync, unless a limit of the application ends first', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, config: { 'min-replicas-to-write': '1' } })
  const failover = { fenceTimeoutMs: 1500 }
  const rows: Record<string, Options> = {
    default: { failover },
    script: { failover },
    'durable()': { failover },
    once: { failover, resend: 'once' },
    durable: { failover, durable: true },
    'durable.timeoutMs': { durable: { timeoutMs: 1500 } },
    commandTimeout: { failover, commandTimeout: 2000 },
    resyncTimeoutMs: { failover: { ...failover, resyncTimeoutMs: 1500 } },
    off: { failover: { ...failover, resyncTimeoutMs: false } },
  }
  const clients = Object.entries(rows).map(
    ([name, options]) => [name, new Redis(optionsFor(cluster, options))] as const,
  )
  try {
    for (const [, redis] of clients) errorsOf(redis)
    await Promise.all(clients.map(([, redis]) => redis.mset(Array.from({ length: 100 }, (_, i) => [i, i]).flat())))
    await forceResync(cluster)
    const write = (name: string, redis: Redis) => {
      if (name === 'script') return redis.eval("return redis.call('INCR', KEYS[1])", 1, name)
      return (name === 'durable()' ? redis.durable({ replicas: 1, timeoutMs: 1000 }) : redis).incr(name)
    }
    const results = clients.map(async ([name, redis]) => [
      name,
      await write(name, redis).catch(({ code, message }) => code ?? message.split(' ')[0]),
    ])
    await results.at(-1)
    expect(await Promise.race([clients[0]?.[1].ping(), results[0]])).toBe('PONG')
    expect(Object.fromEntries(await Promise.all(results))).toEqual({
      default: 1,
      script: 1,
      'durable()': 'NOT_ENOUGH_REPLICAS',
      once: 1,
      durable: 1,
      'durable.timeoutMs': 'NOT_ENOUGH_REPLICAS',
      commandTimeout: 'COMMAND_TIMEOUT',
      resyncTimeoutMs: 'NOREPLICAS',
      off: 'NOREPLICAS',
    })
  } finally {
    for (const [, redis] of clients) redis.disconnect()
  }
})
