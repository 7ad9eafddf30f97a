import { Redis as IORedis } from 'ioredis'
import { expect, it } from 'vitest'
import { copyOf, definedScriptOf, deliverReply, divertReply, writeScriptFor } from '../../../src/ioredis/command.js'
import type { MultiPipeline, Sendable } from '../../../src/ioredis/internals.js'

const LUA = 'return 1'

/** Commands as ioredis makes them, which are never sent. */
const commands = () => {
  const redis = new IORedis({ lazyConnect: true, keyPrefix: 'app:', scripts: { one: { lua: LUA, numberOfKeys: 0 } } })
  const pipeline = redis.pipeline([['one'], ['one'], ['hgetall', 'hash'], ['eval', LUA, 0]])
  return (pipeline as unknown as MultiPipeline)._queue as readonly [Sendable, Sendable, Sendable, Sendable]
}

const written = (command: Sendable, socket: object): string =>
  String((command as unknown as InstanceType<typeof IORedis.Command>).toWritable(socket))

it('a copy has the same class, arguments and reply transformation, and a promise of its own', async () => {
  const [, , original] = commands()
  original.resolve([])
  const copy = copyOf(original)
  expect([copy.constructor, copy.args, copy.isSettled]).toEqual([original.constructor, ['app:hash'], false])
  copy.resolve([Buffer.from('field'), Buffer.from('value')])
  expect(await Promise.all([original.promise, copy.promise])).toEqual([{}, { field: 'value' }])
})

it('the commands of one defined script share a class that no other command has', () => {
  const [first, second, ...others] = commands()
  expect(definedScriptOf(first)).toBeDefined()
  expect(definedScriptOf(copyOf(first))).toBe(definedScriptOf(second))
  expect(others.map(definedScriptOf)).toEqual([undefined, undefined])
})

it('a defined script can be made to send its source once to a socket that has seen it', () => {
  const [first, second] = commands()
  const socket = {}
  expect(written(first, socket)).toContain(LUA)
  expect(written(second, socket)).toContain('evalsha')
  writeScriptFor(second, {})
  expect(written(second, socket)).toContain(LUA)
  expect(written(second, socket)).toContain('evalsha')
})

it('a diverted reply reaches the caller only when it is delivered', async () => {
  const [, , , command] = commands()
  const seen: unknown[] = []
  divertReply({ command }, (_, reply) => seen.push(reply))
  command.resolve(1)
  expect([seen, command.isSettled]).toEqual([[1], false])
  deliverReply(command, 2)
  expect(await command.promise).toBe(2)
})
