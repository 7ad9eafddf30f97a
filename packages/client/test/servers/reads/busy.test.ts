import { Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { errorsOf, optionsFor, placeOf } from '../support.js'

it('reads and scripts move away from a replica that replies BUSY', async () => {
  await using cluster = await startLocal({
    replicas: 2,
    sentinels: 1,
    downAfterMs: 60_000,
    config: { 'lua-time-limit': '20' },
  })
  const busy = cluster.replicas[0] as LocalNode
  await cluster.command(cluster.master, 'SET', 'key', 'value')
  await replicated(cluster)
  const scripts = { look: { numberOfKeys: 1, readOnly: true, lua: "return redis.call('get', KEYS[1])" } }
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replica', scripts })) as Redis & {
    look(key: string): Promise<unknown>
  }
  const errors = errorsOf(redis)
  const read = () =>
    Promise.all(Array.from({ length: 20 }, (_, index) => (index % 4 < 2 ? redis.get('key') : redis.look('key'))))
  const isUsed = async () => {
    await read()
    return String(await cluster.command(busy, 'INFO', 'commandstats')).includes('cmdstat_get:') || undefined
  }
  await until(isUsed, { timeoutMs: 5000, what: 'reads on the replica' })

  const [blocker, killer] = [new IORedis(placeOf(busy)), new IORedis(placeOf(busy))]
  await Promise.all([blocker.ping(), killer.ping()])
  const ended = blocker.eval('for i = 1, 2e9 do end', 0).catch(() => {})
  try {
    await until(
      () =>
        killer.ping().then(
          () => undefined,
          () => true,
        ),
      { timeoutMs: 5000, what: 'BUSY' },
    )
    expect([await read(), errors]).toEqual([Array(20).fill('value'), []])
  } finally {
    await killer.script('KILL')
    await ended
    for (const each of [blocker, killer]) each.disconnect()
  }
})
