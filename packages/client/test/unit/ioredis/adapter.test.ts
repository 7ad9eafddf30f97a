import { Redis as IORedis } from 'ioredis'
import { expect, it, vi } from 'vitest'
import { Adapter } from '../../../src/ioredis/adapter.js'
import { ownCommand } from '../../../src/ioredis/command.js'
import type { Stage } from '../../../src/ioredis/stage.js'
import { type Options, plain } from './plain.js'
import { SilentServer } from './silent-server.js'

const adapted = (server: SilentServer, stages: readonly Stage[], options: Options = {}) => {
  const { redis } = plain(server, options)
  const adapter = new Adapter(redis)
  adapter.use(stages)
  redis.sendCommand = (command, stream) => adapter.sendCommand(command as never, stream)
  return { redis, adapter, [Symbol.dispose]: () => redis.disconnect() }
}

const recording = (label: string, seen: string[]): Stage => ({
  issue: (command, stream, next) => seen.push(`${label} issue ${command.name}`) && next(command, stream),
  send: (command, stream, next) => seen.push(`${label} send ${command.name}`) && next(command, stream),
  reply: (item, reply, next) => seen.push(`${label} reply ${reply}`) && next(item, reply),
})

it('passes a command and its reply through the stages in their order, and issues a queued command once', async () => {
  await using server = await SilentServer.open()
  const seen: string[] = []
  using client = adapted(server, [recording('a', seen), recording('b', seen)])
  expect(await client.redis.set('k', 'v')).toBe('OK')
  const sending = ['a send set', 'b send set']
  expect(seen).toEqual(['a issue set', 'b issue set', ...sending, ...sending, 'a reply OK', 'b reply OK'])
})

it('does not issue the commands with which ioredis restores a connection', async () => {
  await using server = await SilentServer.open()
  const seen: string[] = []
  using client = adapted(server, [recording('a', seen)])
  await Promise.all([client.redis.set('k', 'v'), client.redis.select(1)])
  expect(server.received).toEqual(['select 1', 'select 0', 'set k v', 'select 1'])
  // The first SELECT belongs to the handshake, which the stages recognize with `isHandshake()`.
  expect(seen.filter((line) => line.includes('issue'))).toEqual(['a issue set', 'a issue select', 'a issue select'])
})

it('tells the stages of each status before ioredis acts on it', async () => {
  await using server = await SilentServer.open()
  const seen: string[] = []
  using client = adapted(server, [{ status: (status) => seen.push(status) }])
  await client.redis.connect()
  server.hangUp()
  await new Promise((resolve) => client.redis.once('reconnecting', resolve))
  expect(seen).toEqual(['connecting', 'connect', 'ready', 'restored', 'closing', 'close', 'reconnecting'])
})

it("sends the client's own commands as ioredis would, without calling its sendCommand()", async () => {
  await using server = await SilentServer.open()
  using client = adapted(server, [], { commandTimeout: 60_000 })
  using traced = vi.spyOn(IORedis.prototype, 'sendCommand')
  const connected = client.redis.connect()
  const queued = client.adapter.send(ownCommand('ping'))
  await Promise.all([connected, queued, client.redis.get('k')])
  await client.adapter.send(ownCommand('select', [2]))
  expect([server.received, client.adapter.database]).toEqual([['ping', 'get k', 'select 2'], 2])
  expect(new Set(traced.mock.calls.map(([{ name }]) => name))).toEqual(new Set(['get']))
  await client.redis.subscribe('news')
  await expect(client.adapter.send(ownCommand('get', ['k']))).rejects.toThrow('subscriber mode')
})

it.each([
  ['has no offline queue', { enableOfflineQueue: false }, "Stream isn't writeable"],
  ['has ended', {}, 'Connection is closed'],
])('rejects an own command if the client %s', async (state, options, message) => {
  await using server = await SilentServer.open()
  using client = adapted(server, [], options)
  if (state === 'has ended') client.redis.disconnect()
  await expect(client.adapter.send(ownCommand('ping'))).rejects.toThrow(message)
})

it('hands the bytes of each command, also of a pipeline, to the stage that has taken the socket', async () => {
  await using server = await SilentServer.open()
  const taken: string[] = []
  let write = (_data: string | Uint8Array): void => {}
  const writer: Stage = { write: (command, data) => taken.push(command.name) && write(data) }
  using client = adapted(server, [writer])
  await client.redis.connect()
  write = client.adapter.takeSocket()
  await Promise.all([client.redis.get('a'), client.redis.pipeline().set('b', '1').del('c').exec()])
  expect([taken, server.received]).toEqual([
    ['get', 'set', 'del'],
    ['get a', 'set b 1', 'del c'],
  ])
})
