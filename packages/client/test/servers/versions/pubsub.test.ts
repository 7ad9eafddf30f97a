import { Redis as IORedis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { connect, publishDuring, subscribe } from '../pubsub/support.js'
import { next, placeOf } from '../support.js'

it('a switchover hands subscribers over, shows them no marker, and releases those of other libraries', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
  const admin = connect(cluster)
  const subscribers = await Promise.all(
    ([{ protocol: 2 }, { protocol: 3 }, { durable: true }] as const).map((options) => subscribe(cluster, options)),
  )
  const [ours, other] = [connect(cluster), new IORedis(placeOf(cluster.master))]
  onTestFinished(() => other.disconnect())
  const [seenByOurs, seenByOther] = [new Set(), new Set()]
  await ours.on('pmessage', (_, channel) => seenByOurs.add(channel)).psubscribe('*')
  await other.on('pmessage', (_, channel) => seenByOther.add(channel)).psubscribe('*')

  const sent = await publishDuring(admin, () => Promise.all([admin.switchover(), next(other, 'close', 30_000)]))
  for (const { redis, messages, gaps } of subscribers) {
    expect(await redis.subscribe('more')).toBe(2)
    expect({ messages, gaps }).toEqual({ messages: sent, gaps: [] })
  }
  const hasShardChannels = !(await admin.info('server')).includes('redis_version:6.')
  expect([...seenByOurs].filter((channel) => channel !== '__sentinel__:hello')).toEqual(['news'])
  expect([...seenByOther].join().includes('handover:')).toBe(!hasShardChannels)
})
