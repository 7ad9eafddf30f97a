import { describe, expect, it } from 'vitest'
import { ownCommand } from '../../../src/ioredis/command.js'
import { commandView } from '../../../src/ioredis/views.js'
import { connect, plain } from './plain.js'
import { SilentServer } from './silent-server.js'

describe('a command of the installed ioredis', () => {
  it('`isSettled` once it is answered, rejected or out of time, and `isResolved` by an answer alone', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server)
    const commands = [ownCommand('ping'), ownCommand('ping'), ownCommand('ping'), ownCommand('ping')] as const
    const [answered, rejected, late] = commands
    await inside.sendCommand(answered)
    rejected.reject(new Error('no'))
    late.setTimeout?.(1)
    await expect(late.promise).rejects.toThrow('Command timed out')
    expect(commands.map(({ isSettled }) => isSettled)).toEqual([true, true, true, false])
    expect(commands.map(({ isResolved }) => isResolved)).toEqual([true, false, false, false])
    redis.disconnect()
  })

  it('is given up as the rest of a pipeline by its `pipelineIndex`, and sent again without one', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server)
    server.isSilent = true
    const results = redis.pipeline().get('a').get('b').get('c').exec()
    while (server.received.length < 3) await new Promise(setImmediate)
    const commands = inside.commandQueue.toArray().map(({ command }) => command)
    expect(commands.map(({ pipelineIndex }) => pipelineIndex)).toEqual([0, 1, 2])
    inside.commandQueue.shift()?.command.resolve('OK')
    const last = inside.commandQueue.pop()
    if (last) {
      last.command.pipelineIndex = undefined
      inside.commandQueue.push({ command: last.command, select: 0 })
    }
    server.isSilent = false
    server.hangUp()
    expect((await results)?.map(([error, reply]) => error?.name ?? reply)).toEqual(['OK', 'AbortError', 'OK'])
    expect(server.received.slice(3)).toEqual(['get c'])
    redis.disconnect()
  })

  it.each([
    ['mset', ['a', '1', 'b', '2'], ['a', 'b']],
    ['SET', ['a', '1'], ['a']],
    ['eval', ['return 1', 1, 'a', 'b'], ['a']],
    ['flushall', [], []],
    ['of.a.module', ['a'], []],
  ])('tells the keys of %s by `getKeys()`', (name, args, keys) => {
    expect(ownCommand(name, args).getKeys()).toEqual(keys)
  })

  it('is among `getBuiltinCommands()`, or as a script in `scriptsSet`', async () => {
    await using server = await SilentServer.open()
    const { redis } = plain(server)
    redis.defineCommand('mine', { lua: 'return 1', numberOfKeys: 0 })
    const view = commandView(redis, () => () => {})
    const names = ['get', 'getBuffer', 'mine', 'mineBuffer', 'duplicate', 'then']
    expect(names.filter((name) => name in view)).toEqual(['get', 'getBuffer', 'mine', 'mineBuffer'])
  })
})
