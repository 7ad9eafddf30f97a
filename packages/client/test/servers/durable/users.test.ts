import { type Options, Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { holdingListFor } from '../../../src/durable/holding-list.js'
import { createUsers } from '../credentials/shipped-users.js'
import { rejection } from '../support.js'
import { result, Stage, UNKNOWN } from './stage.js'

let stage: Stage

beforeAll(async () => {
  stage = await Stage.start(1)
  const wide = '~app:* ~switchmaster:once:*'
  await createUsers(stage.cluster, 'redis blue ~app:*', 'redis green ~app:*', `redis wide ${wide}`)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const as = (username: string, more: Options = {}): Options => ({ username, password: 'secret', durable: true, ...more })

const owners = async (): Promise<string[]> => (await stage.markers()).map((key) => key.split(/[:/]/)[2] ?? '').sort()

it.each([
  ['blue:x', '', 'switchmaster:once:blue%3Ax/*'],
  ['*', '', 'switchmaster:once:%2A/*'],
  ['%2A', '', 'switchmaster:once:%252A/*'],
  ['[a-z]?\\é', '', 'switchmaster:once:%5Ba-z%5D%3F%5C%C3%A9/*'],
  ['ada@example.com', 'a* [b]:', 'switchmaster:once:ada@example.com/*'],
])(
  'the user %s with the keyPrefix "%s" is advised its own pattern, which suffices',
  async (name, keyPrefix, pattern) => {
    await stage.ask('ACL', 'SETUSER', name, 'on', '>secret', '~*counter', '&*', '+@all')
    const first = stage.adopt(new Redis(stage.options(as(name, { keyPrefix, lazyConnect: true }))))
    expect(String(await rejection(first.connect()))).toContain(`Grant ~${pattern} `)
    await stage.ask('ACL', 'SETUSER', name, `~${pattern}`)
    expect(await (await stage.client(as(name, { keyPrefix }))).incr('counter')).toBe(1)
  },
)

it("a declared user can read neither another's marker nor its holding list", async () => {
  const [blue, green] = [await stage.client(as('blue')), await stage.client(as('green')), await stage.client()]
  expect(await owners()).toEqual(['blue', 'default', 'green'])
  const marker = (await stage.markers()).find((key) => key.includes(':blue:')) as string
  const popped = blue.blpop('app:jobs', 10)
  // On Redis 6.2, a restricted user waits without a holding list.
  await stage.until('the pop', async () => /cmd=bl(move|pop)/.test(String(await stage.ask('CLIENT', 'LIST'))))
  await green.rpush('app:jobs', 'job')
  expect(await popped).toEqual(['app:jobs', 'job'])
  const list = holdingListFor({ name: 'blpop', args: ['app:jobs', 10] }, { longKey: marker, ttlMs: 1 }).pop.args[0]
  expect(await result(green.zrange(marker, 0, -1))).toMatch(/^NOPERM/)
  expect(await result(green.llen(String(list)))).toMatch(/^NOPERM/)
})

it.each(['green', 'wide'])('the marker follows a provider to the user %s, and no write fails', async (next) => {
  let username = 'blue'
  const credentials = () => ({ username, password: 'secret' })
  const redis = await stage.client({ durable: true, credentials, timing: { secretsIntervalMs: 100 } })
  expect(await owners()).toEqual(['blue'])
  username = next
  let count = 0
  await stage.until('the new marker', async () => {
    expect(await Promise.all([redis.incr('app:n'), redis.incr('app:n')])).toEqual([++count, ++count])
    return (await owners()).includes(next)
  })
  expect(await redis.multi().incr('app:n').exec()).toEqual([[null, count + 1]])
})

it('the marker follows AUTH and HELLO, unless they fail', async () => {
  const redis = await stage.client({ durable: true })
  const answers = [redis.auth('blue', 'secret'), redis.incr('app:n'), redis.auth('green', 'wrong'), redis.incr('app:n')]
  expect(await Promise.all(answers.map(result))).toEqual(['OK', 1, expect.stringMatching(/^WRONGPASS/), 2])
  expect(await owners()).toEqual(['blue', 'default'])
  await redis.call('hello', 3, 'auth', 'green', 'secret')
  expect(await redis.incr('app:n')).toBe(3)
})

it.each([
  ['wide', 2],
  ['green', UNKNOWN],
])('a write in doubt runs once if the client reconnects as %s', async (next, expected) => {
  const redis = await stage.client(as('blue'))
  await redis.incr('app:n')
  const meanwhile = async () => Object.assign(redis.options, { username: next })
  const answer = stage.loseReplies(() => result(redis.incr('app:n')), { meanwhile })
  expect(await answer).toBe(expected)
  expect(await redis.incr('app:n')).toBe(3)
  await stage.until('the new marker', async () => (await redis.incr('app:n')) && (await owners()).includes(next))
})

it('a pop that has waited for long is not retried if its marker belongs to the previous user', async (ctx) => {
  if (String(await stage.ask('INFO', 'server')).includes('redis_version:6.'))
    ctx.skip('Redis 6.2 runs no pop of a restricted user in a batch')
  const redis = await stage.client(as('blue', { marker: { ttlMs: 10_000 } }))
  const pop = result(redis.blpop('app:jobs', 0))
  await stage.blocked()
  const [marker = ''] = await stage.markers()
  await stage.until('half of its time to pass', async () => Number(await stage.ask('PTTL', marker)) < 4500)
  const meanwhile = async () => Object.assign(redis.options, { username: 'green' })
  await stage.loseReplies(() => stage.ask('RPUSH', 'app:jobs', 'first', 'second'), { meanwhile })
  expect(await pop).toBe(UNKNOWN)
})
