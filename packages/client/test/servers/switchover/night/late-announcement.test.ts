import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../../e2e/src/index.js'
import { ready } from '../../delivery/staged.js'
import { optionsFor } from '../../support.js'

/** The leader sees the promotion after a second, and its next hello can be two seconds later. */
const LATEST_HELLO_MS = 3000

it('a healthy leader that announces the promotion late is not replaced', async () => {
  await using cluster = await startLocal({ downAfterMs: 5000, failoverTimeoutMs: 10_000 })
  await ready(cluster)
  // A user who may publish would not wait for the leader.
  for (const sentinel of cluster.sentinels)
    await cluster.command(sentinel, 'ACL', 'SETUSER', 'operator', 'on', '>secret', '&*', '+@all', '-publish')
  await using redis = new Redis(optionsFor(cluster, { sentinelUsername: 'operator', sentinelPassword: 'secret' }))
  const sendHellosWith = async (name: string): Promise<void> => {
    for (const sentinel of cluster.sentinels)
      await cluster.command(sentinel, 'SENTINEL', 'SET', cluster.masterName, 'rename-command', 'PUBLISH', name)
  }
  await sendHellosWith('NOTHING')
  let announced: Promise<void> | undefined
  await redis.switchover({
    onProgress: ({ type }) => {
      if (type === 'promoted') announced = sleep(LATEST_HELLO_MS).then(() => sendHellosWith('PUBLISH'))
    },
  })
  await announced
  const failovers = cluster.events.all.filter((event) => event.kind === 'sentinel' && event.channel === '+try-failover')
  expect(failovers).toHaveLength(1)
})
