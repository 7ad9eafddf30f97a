import type { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { piped, result, Stage, UNKNOWN } from './stage.js'

let stage: Stage
let isOld: boolean
beforeAll(async () => {
  stage = await Stage.start(1)
  isOld = String(await stage.ask('INFO', 'server')).includes('redis_version:6.')
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const requireReplicas = (count: number) => stage.ask('CONFIG', 'SET', 'min-replicas-to-write', count)

describe('a script that catches the refusal of its write', () => {
  const lua = "if ARGV[1] then redis.pcall('lpop', KEYS[1]) end return 1"
  const scripts = { take: { lua, numberOfKeys: 1 } }
  const loaded = async () => String(await stage.ask('SCRIPT', 'LOAD', `${lua} -- foreign`))
  const forms: Record<string, (redis: Redis) => Promise<unknown>> = {
    EVAL: (redis) => redis.eval(lua, 1, 'list', 'write'),
    'a defined command': (redis) => Reflect.get(redis, 'take').call(redis, 'list', 'write'),
    'EVALSHA of an unknown source': async (redis) => redis.evalsha(await loaded(), 1, 'list', 'write'),
    FCALL: (redis) => redis.fcall('take', 1, 'list', 'write'),
    'a pipeline': async (redis) => (await piped(redis.pipeline().eval(lua, 1, 'list', 'write')))[0],
    'a transaction': async (redis) => (await piped(redis.multi().eval(lua, 1, 'list', 'write')))[0],
  }

  /** Returns the result of a call that meets a refusing master, and how many elements it has taken. */
  const throughRefusal = async (issue: () => Promise<unknown>) => {
    await requireReplicas(5)
    let isSettled = false
    const before = await stage.calls('zscore')
    const answer = result(issue()).finally(() => {
      isSettled = true
    })
    await stage.until('some attempts', async () => isSettled || (await stage.calls('zscore')) > before + 3)
    await requireReplicas(0)
    return [await answer, 3 - Number(await stage.ask('LLEN', 'list'))]
  }

  const client = async () => {
    await stage.ask('RPUSH', 'list', 'a', 'b', 'c')
    return stage.client({ durable: true, scripts })
  }

  it.for(Object.entries(forms))('waits, and writes once, as %s', async ([name, issue], ctx) => {
    if (name === 'FCALL') {
      if (isOld) ctx.skip('Redis 6.2 has no functions')
      const library = `#!lua name=lists\nredis.register_function('take', function(KEYS, ARGV) ${lua} end)`
      await stage.ask('FUNCTION', 'LOAD', 'REPLACE', library)
    }
    const redis = await client()
    expect(await throughRefusal(() => issue(redis))).toEqual([1, 1])
  })

  it.each(['+info', '-info'])('is no success after WATCH, where it may have published, with %s', async (rule) => {
    await stage.ask('RPUSH', 'list', 'a', 'b', 'c')
    const [redis, sha] = [await stage.clientWithout([rule], { durable: true, enableReadyCheck: false }), await loaded()]
    await redis.watch('other')
    await redis.incr('n')
    const found = await throughRefusal(() => redis.evalsha(sha, 1, 'list', 'write'))
    expect(found).toEqual(isOld ? [1, 1] : ['NOREPLICAS unknown', 0])
  })

  it('is no success on a full server', async () => {
    await stage.ask('RPUSH', 'list', 'a')
    const redis = await stage.client({ failover: { fenceTimeoutMs: 100 } })
    await stage.ask('CONFIG', 'SET', 'maxmemory', 1)
    await requireReplicas(5)
    const answer = await result(redis.eval(lua, 1, 'list', 'write'))
    expect([answer, await stage.ask('LLEN', 'list')]).toEqual(isOld ? [1, 0] : ['NOREPLICAS not-executed', 1])
  })

  it('is served at once if it does not write', async () => {
    const [redis, sha] = [await client(), await loaded()]
    await requireReplicas(5)
    const answers = [redis.eval(lua, 1, 'list'), redis.evalsha(sha, 1, 'list'), redis.evalsha('0'.repeat(40), 0)]
    expect(await Promise.all(answers.map(result))).toEqual([1, 1, 'NOSCRIPT'])
  })
})

describe('a write outside a batch whose reply is lost', () => {
  /** Returns the result, and how often the server has run the command. */
  const loseReply = async (name: string, issue: () => Promise<unknown>) => {
    const before = await stage.calls(name)
    const meanwhile = () => stage.until('the write', async () => (await stage.calls(name)) > before)
    const answer = await stage.loseReplies(() => result(issue()), { batches: 0, meanwhile })
    return [answer, (await stage.calls(name)) - before]
  }

  it.each([
    [undefined, [UNKNOWN, 1]],
    [{ also: ['del'] }, [UNKNOWN, 1]],
    [{ also: ['set'] }, ['OK', 2]],
  ])('is repeated after WATCH only on request: %j', async (resend, expected) => {
    const redis = await stage.clientWithout(['-@scripting'], { durable: true, resend })
    await redis.watch('other')
    await redis.incr('n')
    expect(await loseReply('set', () => redis.set('k', 'v'))).toEqual(expected)
  })

  it.each([
    ['expire', 'maxmemory'],
    ['publish', 'maxmemory'],
    ['publish', 'min-replicas-to-write'],
  ])('is not repeated as %s beyond %s', async (name, setting) => {
    const redis = await stage.client()
    await redis.set('k', 'v')
    await stage.ask('CONFIG', 'SET', setting, 5)
    const { relay } = stage
    const unbatched = new RegExp(`\\*3\\r\\n\\$\\d\\r\\n${name}\\r\\n\\$1\\r\\nk`)
    relay.sent = ''
    relay.deafenAt(unbatched)
    const answer = result(redis.call(name, 'k', 100))
    await stage.until('the write', () => unbatched.test(relay.sent))
    relay.deafenAt(/^$/)
    relay.cut()
    relay.hear()
    expect(await answer).toBe(UNKNOWN)
  })
})

it.for(['-keys', '-@scripting +eval +evalsha +script'])(
  'a refusing master runs a script that skips its write, with %s',
  async (rules) => {
    const redis = await stage.clientWithout(rules.split(' '))
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 9)
    await result(redis.incr('n'))
    const lua = "if redis.call('exists', KEYS[1]) == 1 then redis.call('del', KEYS[1]) end return 7"
    expect(await result(redis.eval(lua, 1, 'missing'))).toBe(7)
  },
)
