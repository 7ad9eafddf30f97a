import { expect, test } from 'vitest'
import { Redis } from '../../../../client/dist/import.mjs'
import { OF_SHOP, REDIS_CONF } from '../../own-settings.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const PASSWORD = 'for-the-cluster'

test('settings and a user of one’s own hold beside ours, and the user writes on after a switchover', async () => {
  await using cluster = await ScriptedCluster.prepare({ 'redis.conf': REDIS_CONF }, PASSWORD)
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const wanted = { maxmemory: String(100 * 2 ** 20), save: '900 1', appendonly: 'yes' }
  for (const node of cluster.nodes) {
    for (const setting of Object.entries(wanted)) expect(await node.ask('CONFIG', 'GET', setting[0])).toEqual(setting)
  }

  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }))
  await using redis = new Redis({ sentinels, username: 'shop', password: OF_SHOP, sentinelPassword: PASSWORD })
  redis.on('error', () => {})
  expect(await redis.incr('orders')).toBe(1)
  const next = cluster.nodes.find((node) => node !== master) as ScriptedPod
  expect(await next.run('switchmaster.sh', 'switchover', next.name)).toMatchObject({ code: 0 })
  expect(await redis.incr('orders')).toBe(2)
  expect(redis.topology.master).toMatchObject({ port: next.port })
  await expect(redis.config('GET', 'masterauth')).rejects.toThrow('NOPERM')
})
