import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { type LocalNode, startLocal } from '../../../../../e2e/src/index.js'
import { errorsOf, optionsFor } from '../../support.js'

it('a durable write waits for the replica that Sentinel prefers, unless that has disconnected', async () => {
  await using cluster = await startLocal({ sentinels: 1, downAfterMs: 30_000 })
  const [preferred, sentinel] = [cluster.replicas[0] as LocalNode, cluster.sentinels[0] as LocalNode]
  await cluster.command(preferred, 'CONFIG', 'SET', 'replica-priority', 1)
  // The sentinel would otherwise read the priority up to ten seconds later.
  await cluster.command(sentinel, 'SENTINEL', 'REMOVE', cluster.masterName)
  await cluster.command(
    sentinel,
    'SENTINEL',
    'MONITOR',
    cluster.masterName,
    cluster.master.host,
    cluster.master.port,
    1,
  )
  const listed = async () => String(await cluster.command(sentinel, 'SENTINEL', 'REPLICAS', cluster.masterName))
  await expect.poll(listed, { timeout: 15_000 }).toContain('slave-priority,1,')
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  const write = (timeoutMs: number) => redis.durable({ replicas: 1, timeoutMs }).incr('n')
  await write(10_000)
  await cluster.pause(preferred)
  await expect(write(300)).rejects.toThrow('Sentinel prefers')
  await cluster.kill(preferred)
  expect(await write(10_000)).toBe(3)
})
