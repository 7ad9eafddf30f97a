import { setImmediate } from 'node:timers/promises'
import { Redis as IORedis } from 'ioredis'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Sendable } from '../../../src/ioredis/command.js'
import { copyOf, ownCommand, prepareWrite } from '../../../src/ioredis/command.js'
import { commandsOf } from '../../../src/ioredis/pipeline.js'
import { delayReply, onResult, onSettled } from '../../../src/ioredis/results.js'
import { definedScriptOf } from '../../../src/ioredis/scripts.js'

const LUA = 'return 1'

/** Commands as ioredis makes them, which are never sent. */
const commands = () => {
  const redis = new IORedis({ lazyConnect: true, keyPrefix: 'app:', scripts: { one: { lua: LUA, numberOfKeys: 0 } } })
  const pipeline = redis.pipeline([['one'], ['one'], ['hgetall', 'hash'], ['eval', LUA, 0]])
  return commandsOf(pipeline) as readonly [Sendable, Sendable, Sendable, Sendable]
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
  prepareWrite(second).scriptCache = {}
  expect(written(second, socket)).toContain(LUA)
  expect(written(second, socket)).toContain('evalsha')
})

it('every listener gets the result before the caller does, and a reply that arrives after a timeout', async () => {
  const [, , , command] = commands()
  const seen: unknown[] = []
  onResult(command, (error, reply) => seen.push(['result', error?.message ?? reply, command.isSettled]))
  onSettled(command, (error, reply) => seen.push(['settled', error?.message ?? reply]))
  command.reject(new Error('Command timed out'))
  command.resolve(1)
  expect(seen).toEqual([
    ['result', 'Command timed out', false],
    ['settled', 'Command timed out'],
    ['result', 1, true],
  ])
})

it.each([
  ['ioredis', () => commands()[3]],
  ['the client', () => ownCommand('ping', [])],
])('a delayed reply to a command of %s that has timed out causes no unhandled rejection', async (_, create) => {
  const unhandled = vi.fn()
  process.on('unhandledRejection', unhandled)
  onTestFinished(() => void process.off('unhandledRejection', unhandled))
  const command = create()
  delayReply(command, () => Promise.resolve())
  command.reject(new Error('Command timed out'))
  await expect(command.promise).rejects.toThrow('Command timed out')
  command.resolve(1)
  await setImmediate()
  expect(unhandled).not.toHaveBeenCalled()
})
