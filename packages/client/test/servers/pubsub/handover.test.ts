import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis as Ioredis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { awaitHooks } from '../../../../e2e/src/faults/recovery.js'
import { type LocalCluster, type LocalNode, type LocalOptions, startLocal } from '../../../../e2e/src/index.js'
import { HANDOVER_CHANNEL } from '../../../src/pubsub/channels.js'
import { connectionsOf, errorsOf, next, placeOf } from '../support.js'
import { connect, publishDuring, SOON, subscribe, vacated } from './support.js'

const start = (options: LocalOptions = {}) => startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000, ...options })

const reasonsOf = ({ gaps }: Awaited<ReturnType<typeof subscribe>>) => gaps.map(({ reason }) => reason)

/** Requests a failover, and waits until the only sentinel's hook has drained the old master. */
const failOverWithHook = async (cluster: LocalCluster) => {
  await cluster.command(cluster.master, 'CLIENT', 'PAUSE', 30_000, 'WRITE')
  await cluster.failover()
  await awaitHooks(cluster, AbortSignal.timeout(SOON.timeout))
}

/** Returns a plain RESP3 connection that gets a drain's announcements, and never leaves by itself. */
const joinHandoverChannel = async (node: LocalNode) => {
  const redis = new Ioredis({ ...placeOf(node), protocol: 3, retryStrategy: null })
  onTestFinished(() => redis.disconnect())
  await redis.subscribe('news', HANDOVER_CHANNEL)
  return redis
}

it('subscriptions that change during a switchover get what they would on one server', async () => {
  await using cluster = await start()
  const admin = connect(cluster)
  let isOver = false
  const change = async (protocol: 2 | 3) => {
    const { redis, messages, gaps } = await subscribe(cluster, { protocol })
    const expected = []
    while (!isOver) {
      const channel = `${protocol}:${expected.length}`
      expect(await redis.subscribe(channel)).toBe(2)
      await Promise.all([once(redis, 'message'), admin.publish(channel, channel)])
      expect(await redis.unsubscribe(channel)).toBe(1)
      expected.push(channel)
      await admin.publish(channel, 'too late')
      await sleep(5)
    }
    expect({ messages, gaps }).toEqual({ messages: expected, gaps: [] })
  }
  const stop = () => {
    isOver = true
  }
  await Promise.all([change(2), change(3), admin.switchover().finally(stop)])
})

it('a new subscription gets the messages of a publisher that is still on the old master', async () => {
  await using cluster = await start()
  const [old, { redis, messages, gaps }] = [cluster.master, await subscribe(cluster)]
  await cluster.command(old, 'CLIENT', 'PAUSE', 30_000, 'WRITE')
  await Promise.all([next(redis, 'ready', 30_000), cluster.failover()])
  await cluster.command(old, 'REPLICAOF', '127.0.0.1', redis.stream.remotePort as number)
  await cluster.command(old, 'CLIENT', 'UNPAUSE')
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', 'default', 'resetchannels', '&news', '&late', '&__s*')
  await expect(redis.subscribe('secret')).rejects.toThrow('NOPERM')
  await redis.subscribe('late')
  await cluster.command(old, 'PUBLISH', 'late', 'on the replica')
  // Nothing disconnects that node's publishers here, so the handover cannot be known to be complete.
  await Promise.all([redis.unsubscribe(), next(redis, 'message-gap', 30_000)])
  expect({ messages, gaps }).toMatchObject({ messages: ['on the replica'], gaps: [{ reason: 'too-slow' }] })
})

it('RESET ends a handover', async () => {
  await using cluster = await start()
  const { redis } = await subscribe(cluster, { protocol: 3 })
  const errors = errorsOf(redis)
  await Promise.all([next(redis, 'ready', 30_000).then(() => redis.reset()), connect(cluster).switchover()])
  expect(errors).toEqual([])
})

it('a subscriber whose own write is paused by the hook is handed over too', async () => {
  await using cluster = await start({ hooks: true, replicas: 2, sentinels: 3 })
  const [old, { redis, messages, gaps }] = [cluster.master, await subscribe(cluster, { protocol: 3 })]
  await cluster.command(old, 'CLIENT', 'PAUSE', 30_000, 'WRITE')
  const sent = await publishDuring(redis, () => cluster.failover().then(() => vacated(cluster, old)))
  await redis.ping()
  expect({ messages, gaps }).toEqual({ messages: sent, gaps: [] })
})

it.each([{}, { durable: true }])('so is one whose write a switchover refuses, with %j', async (options) => {
  await using cluster = await start()
  const { redis, messages, gaps } = await subscribe(cluster, options)
  await redis.incr('count')
  const writes: Promise<number>[] = []
  const onProgress = ({ type }: { type: string }) => void (type === 'paused' && writes.push(redis.incr('count')))
  const admin = connect(cluster)
  const sent = await publishDuring(admin, () => admin.switchover({ onProgress }))
  await redis.ping()
  expect([await Promise.all(writes), messages, gaps]).toEqual([[2], sent, []])
})

it('a switchover waits for a subscriber with a backlog', async () => {
  await using cluster = await start()
  const [old, admin] = [cluster.master, connect(cluster)]
  // A connection with the label would be left open even without a backlog.
  const { redis, messages, gaps } = await subscribe(cluster, { connectionName: 'slow', disableClientInfo: true })
  const socket = redis.stream.pause()
  await Promise.all(Array.from({ length: 3000 }, () => admin.publish('news', 'x'.repeat(4000))))
  const switchover = admin.switchover()
  const lists = async () =>
    Number(/client\|list:calls=(\d+)/.exec(String(await cluster.command(old, 'INFO', 'all')))?.[1])
  // By then, the switchover has looked for longer than it waits for an idle subscriber.
  await expect.poll(lists, SOON).toBeGreaterThan(15)
  socket.resume()
  await Promise.all([switchover, redis.ping()])
  expect([messages.length, gaps]).toEqual([3000, []])
})

it.each([
  ['a switchover', false],
  ['the hook', true],
])('%s stops announcing that the publishers are gone once the node is master again', async (_, hooks) => {
  await using cluster = await start({ hooks })
  const old = cluster.master
  const subscriber = await joinHandoverChannel(old)
  let announcements = 0
  const promote = async () => {
    await once(subscriber, 'message')
    await cluster.command(old, 'REPLICAOF', 'NO', 'ONE')
    await subscriber.ping()
    subscriber.on('message', () => announcements++)
  }
  await Promise.all([promote(), hooks ? failOverWithHook(cluster) : connect(cluster).switchover()])
  // One announcement can follow a check of the role from before the promotion.
  expect(announcements).toBeLessThanOrEqual(1)
  expect(await cluster.command(old, 'PUBLISH', HANDOVER_CHANNEL, '')).toBe(1)
})

it('a user without a permission moves, and is told; so is a subscriber of keyspace notifications', async () => {
  await using cluster = await start({ config: { 'notify-keyspace-events': 'Ex' } })
  const users = { channels: ['resetchannels', '&news'], publish: ['&*', '-spublish'], info: ['&*', '-info'] }
  const subscribers = []
  for (const [username, rules] of Object.entries(users)) {
    for (const node of cluster.nodes)
      await cluster.command(node, 'ACL', 'SETUSER', username, 'on', '>x', '+@all', ...rules)
    subscribers.push(await subscribe(cluster, { username, password: 'x', enableReadyCheck: false }))
  }
  const [admin, expiries] = [connect(cluster), await subscribe(cluster)]
  await expiries.redis.subscribe('__keyevent@0__:expired')
  expiries.redis.once('ready', () => void expiries.redis.set('brief', 1, 'PX', 1))
  const sent = await publishDuring(admin, () => admin.switchover())
  await admin.publish('news', 'last')
  for (const subscriber of subscribers) {
    await expect.poll(() => subscriber.messages.at(-1), SOON).toBe('last')
    await expect.poll(() => reasonsOf(subscriber), SOON).toEqual(['not-permitted'])
    expect(subscriber.messages).toEqual([...sent, 'last'].filter((message) => subscriber.messages.includes(message)))
  }
  await expect.poll(() => expiries.messages.toSorted(), SOON).toEqual([...sent, 'last', 'brief'].sort())
  expect(reasonsOf(expiries)).toEqual(['notifications'])
})

it('a full resync of the old master is a gap, although the node then passes messages on', async () => {
  await using cluster = await start({ config: { 'repl-backlog-size': '16kb' } })
  const [old, promoted, subscriber] = [cluster.master, cluster.replicas[0] as LocalNode, await subscribe(cluster)]
  await cluster.command(old, 'CLIENT', 'PAUSE', 30_000, 'WRITE')
  await Promise.all([next(subscriber.redis, 'ready', 30_000), cluster.failover()])
  for (let key = 0; key < 20; key++) await subscriber.redis.set(String(key), 'x'.repeat(20_000))
  await subscriber.redis.publish('news', 'not replicated')
  await cluster.command(old, 'REPLICAOF', promoted.host, promoted.port)
  await cluster.command(old, 'CLIENT', 'UNPAUSE')
  await expect.poll(() => reasonsOf(subscriber), SOON).toEqual(['not-replicated'])
  expect(subscriber.messages).toEqual(['not replicated'])
})

it('on plain servers, SENTINEL FAILOVER is a gap, and the messages of the same process still arrive', async () => {
  await using cluster = await start()
  const subscriber = await subscribe(cluster)
  const moved = () => Promise.all([next(subscriber.redis, 'message-gap', 30_000), cluster.failover()])
  const sent = await publishDuring(connect(cluster), moved)
  await subscriber.redis.ping()
  expect([subscriber.messages, reasonsOf(subscriber)]).toEqual([sent, ['not-replicated']])
})

it('a subscriber costs nothing until its connection is cut, and then reports one gap once it has resubscribed', async () => {
  await using cluster = await start({ replicas: 0 })
  const { master } = cluster
  const before = (await connectionsOf(cluster, master)).length
  const { redis, gaps } = await subscribe(cluster, { connectionName: 'subscriber', retryStrategy: () => 10 })
  const connections = await connectionsOf(cluster, master)
  expect(connections).toHaveLength(before + 1)
  expect(connections.find(({ name }) => name === 'subscriber')).toMatchObject({ sub: '1', ssub: '0', cmd: 'subscribe' })

  const cutAt = Date.now()
  redis.once('ready', () => redis.stream.destroy()).stream.destroy()
  await next(redis, 'message-gap')
  expect(await cluster.command(master, 'PUBLISH', 'news', 'after')).toBe(1)
  await redis.ping()
  expect(gaps).toEqual([
    {
      masterName: 'mymaster',
      clientName: 'subscriber',
      reason: 'disconnected',
      since: expect.toSatisfy((since: number) => since <= cutAt),
      until: expect.toSatisfy((until: number) => until > cutAt),
    },
  ])
})
