import { setImmediate } from 'node:timers/promises'
import { createPool, type Options, type PopUncertainEvent, type Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { aclRules } from '../../../../e2e/src/clusters/local/users.js'
import { next, within } from '../support.js'
import { EXECUTED, result, results, Stage, UNKNOWN } from './stage.js'

let stage: Stage
let isOld: boolean
beforeAll(async () => {
  stage = await Stage.start(1)
  isOld = String(await stage.ask('INFO', 'server')).includes('redis_version:6.')
  await stage.ask('ACL', 'SETUSER', 'program', 'on', '>secret', ...aclRules('redis', 'program'))
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const RESTRICTED = ['-@dangerous', '+info', '+role']

/** These change the server's counts of commands. */
const OTHER_WORK = ['rpush busy a', 'blpop busy 0', 'zadd busy 1 a', 'bzpopmin busy 0']

/** A client with the shipped application user. */
const program = (options: Options = {}) =>
  stage.client({ durable: true, username: 'program', password: 'secret', ...options })

/** The server runs these commands in one go, before the commands behind a pop that they serve. */
const atOnce = async (...lines: string[]) => {
  const operator = await stage.client({ resend: 'safe', natMap: undefined })
  await operator.pipeline(lines.map((line) => ['call', ...line.split(' ')])).exec()
}

const popWaits = (count = 1) =>
  stage.until('the pop to wait', async () => {
    const clients = String(await stage.ask('CLIENT', 'LIST'))
    return clients.match(/flags=b .*cmd=[bx]/g)?.length === count
  })

const waiting = async (redis: Redis, line: string) => {
  if (line.startsWith('x')) await stage.ask('XGROUP', 'CREATE', 'k', 'g', '$', 'MKSTREAM')
  const kill = `client kill id ${await redis.client('ID')}`
  const answer = result(redis.call(...(line.split(' ') as [string])))
  await popWaits()
  return { answer, kill }
}

describe.each([
  ['blpop k 0', 'a', 'b', 2],
  ['brpop k 0', 'b', 'a', 3],
] as const)('%s keeps its element', (line, element, other, protocol) => {
  const options = { durable: true, protocol }
  const expectServed = async (answer: Promise<unknown>) => {
    expect([await answer, await stage.ask('LRANGE', 'k', 0, -1)]).toEqual([['k', element], [other]])
    expect(await stage.markers()).toHaveLength(1)
  }

  it.each<[string, (kill: string) => Promise<unknown>]>([
    ['its connection ends as it is served', (kill) => atOnce('rpush k a b', kill)],
    ['its reply is lost', () => stage.loseReplies(() => atOnce('rpush k a b'))],
    ['a pause holds the rest', (kill) => atOnce('rpush k a b', 'client pause 100 write').then(() => atOnce(kill))],
    ['the server fills up', () => atOnce('rpush k a b', 'config set maxmemory 1')],
    ['the scripts are flushed', () => atOnce('script flush', 'rpush k a b')],
    ['the marker is flushed', () => atOnce('flushall', 'rpush k a b')],
  ])('if %s', async (_, serve) => {
    const { answer, kill } = await waiting(await stage.client(options), line)
    await serve(kill)
    await expectServed(answer)
  })

  it('if a lost connection still waits, and the user may not end it', async (ctx) => {
    if (isOld) ctx.skip('Redis 6.2 runs no pop of a restricted user in a batch')
    const { answer } = await waiting(await stage.clientWithout(RESTRICTED, options), line)
    const delay = stage.relay.delay()
    delay.abandon()
    await popWaits(2)
    await atOnce(`rpush k ${element}`)
    await atOnce(`rpush k ${other}`)
    await expectServed(answer)
    await delay.release()
  })
})

describe('a pop that waits for one list', () => {
  it('keeps its turn among other clients, with a prefix and binary data', async () => {
    const answers: Array<Promise<unknown>> = []
    const [key, prefixed] = [Buffer.from([255]), Buffer.from([112, 255])]
    for (const resend of ['once', 'safe', 'once'] as const)
      await popWaits(answers.push((await stage.client({ resend, keyPrefix: 'p' })).blpopBuffer(key, 0)))
    const elements = [[], [254], [253]].map((bytes) => Buffer.from(bytes))
    await (await stage.client()).rpush(prefixed, ...elements)
    expect(await results(answers)).toEqual(elements.map((element) => [prefixed, element]))
  })

  it('times out, fails and is unblocked like any other', async () => {
    const redis = await stage.client()
    expect(await results([redis.blpop('k', 0.01), redis.incr('n'), redis.blpop('n', 0)])).toEqual([
      null,
      1,
      'WRONGTYPE',
    ])
    const { answer, kill } = await waiting(redis, 'blpop k 0')
    await atOnce(`${kill.replace('kill id', 'unblock')} error`)
    expect(await answer).toBe('UNBLOCKED')
  })

  it.each(['-blmove', '-lmove'])('works for a user with %s', async (rule) => {
    const { answer } = await waiting(await stage.clientWithout([rule]), 'blpop k 0')
    await atOnce('script flush', 'rpush k a')
    expect(await answer).toEqual(['k', 'a'])
  })

  it('needs no further round trip once it is served', async () => {
    const { answer } = await waiting(await stage.client(), 'blpop k 0')
    const delay = stage.relay.delay()
    await atOnce('rpush k a')
    expect(await answer).toEqual(['k', 'a'])
    delay.abandon()
    await delay.release()
  })
})

describe.for([
  ['blpop other k 0', 'rpush k element'],
  ['blmove k to LEFT LEFT 0', 'lpush k element'],
  ['brpoplpush k to 0', 'rpush k element'],
  ['blmpop 0 1 k LEFT', 'rpush k element'],
  ['bzpopmin k 0', 'zadd k 1 element'],
  ['bzmpop 0 1 k MAX', 'zincrby k 1 element'],
  ['xreadgroup GROUP g c BLOCK 0 NOACK STREAMS k >', 'xadd k * f element'],
] as const)('%s', ([line, feed]) => {
  beforeEach((ctx) => {
    if (isOld && line.includes('mpop')) ctx.skip('Redis 6.2 lacks the command')
  })
  const restricted = () =>
    stage.clientWithout([...RESTRICTED, ...(isOld ? ['+client|id', '+client|info', '+client|tracking'] : [])])

  it('rejects if its connection ends as it is served', async () => {
    const { answer, kill } = await waiting(await stage.client(), line)
    await atOnce(feed, kill)
    await atOnce(feed)
    expect(await answer).toBe(UNKNOWN)
  })

  it('rejects if a lost connection still waits, and the user may not end it', async () => {
    const { answer } = await waiting(await restricted(), line)
    const delay = stage.relay.delay()
    delay.abandon()
    expect(await answer).toBe(UNKNOWN)
    await delay.release()
  })

  it('gets the next element if a lost connection still waits, however busy the server is', async () => {
    const redis = await program()
    const { answer } = await waiting(redis, line)
    await atOnce(...OTHER_WORK)
    const delay = stage.relay.delay()
    delay.abandon()
    await stage.until('the retry', () => redis.stats().resent === 1)
    await popWaits()
    await atOnce(feed)
    expect(String(await answer)).toContain('element')
    await delay.release()
  })

  it('is not taken for unserved if a pause holds the rest of its lost connection', async () => {
    const { answer } = await waiting(await program(), line)
    const delay = stage.relay.delay()
    stage.relay.deafen()
    await atOnce(feed, 'client pause 1000 write')
    stage.relay.hear()
    delay.abandon()
    expect(await answer).toBe(EXECUTED)
    await delay.release()
  })

  it('waits again and reports its doubt if the application has asked for retries', async () => {
    const redis = await program({ maxRetriesPerRequest: null })
    const { answer, kill } = await waiting(redis, line)
    const [event] = await Promise.all([next(redis, 'pop-uncertain'), atOnce(feed, kill)])
    expect(event).toMatchObject({ command: line.split(' ')[0], keys: expect.arrayContaining(['k']), reply: undefined })
    await popWaits()
    await atOnce(feed)
    expect(String(await answer)).toContain('element')
  })

  it('has no wait left on the server once blockingTimeout has ended it', async () => {
    if (line.startsWith('x')) await stage.ask('XGROUP', 'CREATE', 'k', 'g', '$', 'MKSTREAM')
    const redis = await program({ blockingTimeout: 50 })
    const pop = () => result(redis.call(...(line.split(' ') as [string])))
    expect(await pop()).toBeNull()
    await atOnce(feed)
    expect(String(await pop())).toContain('element')
  })

  it('goes on waiting if the server shows that it has taken nothing', async () => {
    const redis = await restricted()
    const { answer, kill } = await waiting(redis, line)
    await Promise.all([next(redis, 'ready'), atOnce('incr n', kill)])
    await popWaits()
    await atOnce(feed)
    expect(String(await answer)).toContain('element')
  })
})

it('a pop is not retried if its element has arrived just before it was to wait', async () => {
  const redis = await stage.client()
  await redis.incr('n')
  const delay = stage.relay.delay()
  const answer = result(redis.blpop('other', 'k', 0))
  await stage.until('the waiting form to be sent', () => delay.held().includes('commandstats') || delay.passUntil(''))
  await stage.ask('RPUSH', 'k', 'a', 'b')
  stage.relay.deafenAfter(/cmdstat_.*?\+OK\r\n/s)
  await delay.release()
  stage.relay.hear()
  delay.abandon()
  expect([await answer, await stage.ask('LRANGE', 'k', 0, -1)]).toEqual([EXECUTED, ['b']])
})

it('a pop goes on waiting on a busy server if its lost connection was still waiting', async () => {
  const redis = await stage.client()
  const { answer } = await waiting(redis, 'bzpopmin k 0')
  await atOnce('zadd other 1 a', 'bzpopmin other 0')
  stage.relay.delay().abandon()
  await stage.until('the retry', () => redis.stats().resent === 1)
  await atOnce('zadd k 1 a')
  expect(await answer).toEqual(['k', 'a', '1'])
})

it('a move goes on waiting if every reply since its first attempt is lost, and its destination is empty', async () => {
  const redis = await stage.client()
  const { relay } = stage
  relay.deafenAt(/lindex/)
  const { answer, kill } = await waiting(redis, 'blmove k to LEFT LEFT 0')
  relay.deafenAt(/^$/)
  relay.hear()
  await atOnce(kill, 'rpush k a')
  expect(await answer).toBe('a')
})

it.each(['bzpopmin k 0.1', 'xreadgroup GROUP g c BLOCK 100 STREAMS k >'])(
  '%s resolves with null if it has timed out on a lost connection that the server still has',
  async (line) => {
    if (line.startsWith('x')) await stage.ask('XGROUP', 'CREATE', 'k', 'g', '$', 'MKSTREAM')
    const redis = await program()
    await redis.incr('n')
    const { relay } = stage
    relay.deafenAt(/watch/)
    // XREADGROUP needs the reply to XINFO, which precedes its wait.
    relay.deafenAfter(/last-delivered-id\r\n\$3\r\n0-0\r\n(?:.*?lag\r\n:0\r\n)?/s)
    const answer = result(redis.call(...(line.split(' ') as [string])))
    const [marker = ''] = await stage.markers()
    // Two writes have the first positions, and the attempt that has found nothing the third.
    await stage.until('the timeout', async () => Number(await stage.ask('ZSCORE', marker, 'd')) > 3)
    const delay = relay.delay()
    relay.deafenAt(/^$/)
    relay.hear()
    delay.abandon()
    expect(await answer).toBeNull()
    await delay.release()
  },
)

it('a pop gets its element although the reply is late for blockingTimeout', async () => {
  const redis = await stage.client({ durable: true, blockingTimeout: 50 })
  await redis.rpush('k', 'a')
  await stage.ask('CLIENT', 'PAUSE', 300, 'WRITE')
  expect(await result(redis.blpop('k', 0))).toEqual(['k', 'a'])
})

it.each(['blpop k 0', 'blpop other k 0'])('%s reports the element that it takes after commandTimeout', async (line) => {
  const redis = await stage.client({ durable: true, commandTimeout: 1000 })
  const { answer } = await waiting(redis, line)
  expect(await answer).toContain('unknown')
  const [event] = await Promise.all([next<PopUncertainEvent>(redis, 'pop-uncertain'), atOnce('rpush k a')])
  expect(event?.reply).toEqual(['k', 'a'])
})

it('a pool emits the report of one of its connections', async () => {
  await using pool = createPool(stage.options({ durable: true, commandTimeout: 1000 }))
  const reported = new Promise<PopUncertainEvent>((resolve) => pool.once('pop-uncertain', resolve))
  await pool.use(async (redis) => {
    const answer = result(redis.blpop('k', 0))
    await popWaits()
    await answer
    await atOnce('rpush k a')
    expect((await within(10_000, 'the report', reported)).reply).toEqual(['k', 'a'])
  })
})

describe.each(['blpop k 0', 'bzpopmin k 0'])('disconnect() during %s', (line) => {
  const stop = async (disconnectTimeout: number, meanwhile?: () => Promise<unknown>) => {
    const redis = await program({ natMap: undefined, disconnectTimeout })
    const events: PopUncertainEvent[] = []
    redis.on('pop-uncertain', (event) => events.push(event))
    const { answer } = await waiting(redis, line)
    await meanwhile?.()
    redis.disconnect()
    const outcome = await answer
    await setImmediate()
    return [outcome, events.length]
  }

  it('shows that the pop has taken nothing', async () => {
    expect(await stop(20_000)).toEqual(['Connection not-executed', 0])
  })

  it('reports the pop if the server is silent', async () => {
    const { cluster } = stage
    const stopped = await stop(50, () => cluster.pause(cluster.master)).finally(() => cluster.resume(cluster.master))
    expect(stopped).toEqual(['Connection unknown', 1])
  })
})
