import { appendFileSync } from 'node:fs'
import { Redis } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { diagnosis, switchmaster } from './switchmaster.js'

it('a backup tool that the sentinels remember on port 0 counts for nothing', async () => {
  await using cluster = await startLocal({
    config: { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' },
    downAfterMs: 2500,
  })
  // This is what a sentinel saves if it polls the master during redis-cli --rdb.
  const remember = async (sentinel: LocalNode) => {
    const info = String(await cluster.command(sentinel, 'INFO', 'server'))
    await cluster.kill(sentinel)
    appendFileSync(String(/config_file:(.*)/.exec(info)?.[1]), '\nsentinel known-replica mymaster 127.0.0.1 0\n')
    await cluster.start(sentinel)
  }
  await Promise.all(cluster.sentinels.map(remember))
  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }))
  const env = { REDIS_SENTINELS: sentinels.map(({ host, port }) => `${host}:${port}`).join() }
  const redis = new Redis({ sentinels, name: cluster.masterName, durable: { replicas: 'all' } })
  onTestFinished(() => redis.disconnect())
  for (const sentinel of cluster.sentinels)
    expect(String(await cluster.command(sentinel, 'SENTINEL', 'REPLICAS', cluster.masterName))).toContain('port,0,')

  expect(await redis.set('key', 'value')).toBe('OK')
  await expect.poll(() => switchmaster(env, 'status', '--ready'), { timeout: 30_000 }).toMatchObject({ exitCode: 0 })
  expect(await diagnosis(env)).toEqual([])
  expect(await redis.switchover()).toMatchObject({ sealed: true })
})
