// Sentinel takes ten seconds to demote a replaced master, so these subscribers run on the virtual clock.
import { expect, it, vi } from 'vitest'
import { run } from './run.js'

vi.setConfig({ testTimeout: 300_000 })

/** `stayBehind` publishes on both masters until the old one is demoted. `pauseAndMove` leaves a handover waiting for it. */
const withSubscriber = (body: string) =>
  run(`
    const cluster = await startSimulated(harness, { replicas: 1, downAfterMs: 3000, config: { 'repl-diskless-sync-delay': '0' } })
    const { master: old, replicas: [next], sentinels, masterName: name } = cluster
    const place = await cluster.place('app')
    const sent = []
    const open = async (more, how = 'subscribe', channel = 'news') => {
      const options = { name, sentinels: sentinels.map(({ host, port }) => ({ host, port })), ...more }
      const redis = place.run(() => new (clientLibrary().Redis)(options).on('error', () => {}))
      const [got, gaps] = [[], []]
      for (const event of ['message', 'pmessage', 'smessage']) redis.on(event, (...args) => got.push(args.at(-1)))
      await redis.on('message-gap', (gap) => gaps.push(gap))[how](channel)
      const outcome = () => {
        const missing = sent.filter((_, id) => !got.includes(String(id)))
        const unreported = missing.filter((at) => !gaps.some(({ since, until }) => since <= at && at <= until)).length
        const isOrdered = got.every((id, index) => index === 0 || Number(id) > Number(got[index - 1]))
        return { isComplete: missing.length === 0, unreported, isOrdered, gaps: gaps.map(({ reason }) => reason) }
      }
      return { redis, got, outcome }
    }
    const publish = (node) => cluster.command(node, 'PUBLISH', 'news', sent.push(Date.now()) - 1).then(() => sleep(20))
    const stayBehind = async () => {
      while (sent.length < 2000 && (await cluster.command(old, 'ROLE').catch(() => []))[0] === 'master')
        await publish(old).then(() => publish(next)).then(() => sleep(100))
      await sleep(3000)
    }
    const move = () => cluster.command(sentinels[0], 'SENTINEL', 'FAILOVER', name).then(() => sleep(500))
    const pauseAndMove = () => cluster.command(old, 'CLIENT', 'PAUSE', 30_000, 'WRITE').then(move)
    const demote = async () => {
      await cluster.command(old, 'REPLICAOF', next.host, next.port)
      await cluster.command(old, 'CLIENT', 'UNPAUSE')
    }
    const release = async () => {
      await demote()
      await cluster.command(old, 'PUBLISH', '__switchmaster__:handover', '')
      await sleep(2000)
    }
    const calls = async (node, command) =>
      Number(new RegExp('cmdstat_' + command + ':calls=([0-9]+)').exec(await cluster.command(node, 'INFO', 'all'))?.[1] ?? 0)
    const { redis, got, outcome } = await open()
    ${body}`)

const reported = (...gaps: string[]) => ({ unreported: 0, isOrdered: true, gaps })

it('on plain servers, messages on the old master arrive, or are reported to a subscriber without a connection to it', () => {
  const [connected, denied, late, pollsAfterwards] = withSubscriber(`
    for (const node of [old, next])
      await cluster.command(node, 'ACL', 'SETUSER', 'few', 'on', '>x', '+@all', '-info', 'resetchannels', '&news')
    const denied = await open({ username: 'few', password: 'x', enableReadyCheck: false })
    await move()
    await sleep(3000)
    const late = await open()
    await stayBehind()
    const polls = await calls(old, 'hello')
    await sleep(3000)
    return [outcome(), denied.outcome(), late.outcome(), (await calls(old, 'hello')) - polls]`)
  expect(connected).toEqual({ isComplete: true, ...reported('not-replicated', 'not-replicated') })
  expect(denied).toEqual({ isComplete: false, ...reported('not-permitted', 'not-replicated') })
  expect(late).toEqual({ isComplete: false, ...reported('not-replicated') })
  expect(pollsAfterwards).toBe(0)
})

it('an old master that follows the new one late repeats no message', () => {
  const result = withSubscriber(`
    await pauseAndMove()
    for (let count = 0; count < 200; count++) await publish(next)
    await demote()
    for (let count = 0; count < 100; count++) await publish(next)
    return outcome()`)
  expect(result).toMatchObject({ isComplete: true, isOrdered: true })
})

it.each([
  ['pause', 'resume', ['disconnected', 'not-replicated']],
  ['kill', 'start', ['disconnected']],
])('a master that returns after %s and %s causes the gaps %j', (fault, repair, gaps) => {
  const result = withSubscriber(`
    await cluster.${fault}(old)
    await sleep(15_000)
    await cluster.${repair}(old)
    await ${fault === 'pause' ? 'stayBehind()' : 'sleep(25_000)'}
    return outcome()`)
  expect(result).toMatchObject(reported(...gaps))
})

it('commands do not wait for a handover, and no message follows UNSUBSCRIBE or QUIT', () => {
  const result = withSubscriber(`
    const [pattern, quitting] = [await open({ protocol: 2 }, 'psubscribe', 'n*'), await open()]
    await pauseAndMove()
    await publish(next)
    const replies = []
    for (const [name, ...args] of [['unsubscribe', 'news'], ['subscribe', 'room'], ['ping']])
      redis[name](...args).then(() => replies.push(name))
    pattern.redis.punsubscribe()
    quitting.redis.quit().then(() => quitting.got.push('quit'))
    await sleep(50)
    const early = [...replies]
    await cluster.command(next, 'PUBLISH', 'room', 'hello')
    await release()
    return [early, got, pattern.got, quitting.got, outcome().gaps, quitting.outcome().gaps]`)
  expect(result).toEqual([['unsubscribe', 'subscribe', 'ping'], ['hello'], [], ['0', 'quit'], [], []])
})

it('a subscription does not wait for an old master that stalls, which is a gap', () => {
  const result = withSubscriber(`
    await pauseAndMove()
    await cluster.pause(old)
    const count = await Promise.race([redis.subscribe('room'), sleep(400)])
    await cluster.resume(old)
    await release()
    return [count, outcome().gaps]`)
  expect(result).toEqual([2, ['too-slow']])
})

it.each([
  ['', []],
  ['Ex', ['notifications']],
])(
  'with the notifications "%s", a handover reports a gap for the subscriptions that it cannot carry',
  (events, broad) => {
    const result = withSubscriber(`
    await cluster.command(next, 'CONFIG', 'SET', 'notify-keyspace-events', '${events}')
    for (const [node, channel] of [[old, '&news'], [next, '&other']])
      await cluster.command(node, 'ACL', 'SETUSER', 'few', 'on', '>x', '+@all', 'resetchannels', '&__s*', channel)
    const others = [
      await open({}, 'subscribe', '__subkeyevent@0__:hexpired'),
      await open({}, 'psubscribe', '*:expired'),
      await open({}, 'subscribe', '__keys'),
      await open({ username: 'few', password: 'x' }),
    ]
    await pauseAndMove()
    await release()
    await sleep(2000)
    return others.map(({ outcome }) => outcome().gaps)`)
    expect(result).toEqual([['notifications'], broad, [], ['not-permitted']])
  },
)
