import { Redis as IORedis } from 'ioredis'
import { expect, it } from 'vitest'
import { type CallOptions, commandsWith } from '../../../src/delivery/with.js'
import type { Sendable } from '../../../src/ioredis/command.js'

/** A client that answers everything itself, and keeps what it was told of each command. */
const recording = () => {
  const redis = new IORedis({ lazyConnect: true, scripts: { twice: { lua: 'return 2', numberOfKeys: 1 } } })
  const sent: unknown[] = []
  redis.sendCommand = (command) => {
    const { name, resend } = command as unknown as Sendable
    sent.push([name, resend])
    command.resolve('OK')
    return command.promise
  }
  return { redis, sent }
}

it('each command carries the rule: single ones, scripts, pipelines, transactions; and none of the others', async () => {
  const { redis, sent } = recording()
  const view = commandsWith(redis, { resend: 'all' })
  expect(await view.incr('a')).toBe('OK')
  expect(await view.getBuffer('a')).toEqual('OK')
  await view.call('FT.SEARCH', 'index')
  await (view as unknown as { twice(key: string): Promise<unknown> }).twice('a')
  await view.pipeline().incr('a').exec()
  view.multi().incr('a').exec()
  await redis.incr('a')
  expect(sent).toEqual([
    ...['incr', 'get', 'FT.SEARCH', 'evalsha', 'incr', 'multi', 'incr', 'exec'].map((name) => [name, 'all']),
    ['incr', undefined],
  ])
})

it('has the commands and nothing else, so that it can be awaited', async () => {
  const view = commandsWith(recording().redis, { resend: { not: ['SET'] } })
  expect('set' in view).toBe(true)
  expect('disconnect' in view).toBe(false)
  expect(await Promise.resolve(view)).toBe(view)
})

it.each<[unknown, string]>([
  [undefined, 'Expected the argument of with() to be { resend }, got undefined.'],
  [{}, 'Expected the argument of with() to be { resend }, got an object.'],
  [{ resend: 'all', timeoutMs: 5 }, 'Expected the argument of with() to be { resend }, got an object.'],
  [{ resend: 'twice' }, "Expected resend to be 'safe', 'all', 'none', { also, not } or a function, got 'twice'."],
])('%j is refused at once', (options, message) => {
  expect(() => commandsWith(recording().redis, options as CallOptions)).toThrow(
    expect.objectContaining({ code: 'CONFIG_INVALID', message }),
  )
})
