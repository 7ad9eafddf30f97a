import { describe, expect, it, vi } from 'vitest'
import { at, connect, plain } from './plain.js'
import { SilentServer } from './silent-server.js'

describe('a connection of the installed ioredis', () => {
  it.each(['disconnect', 'quit'] as const)('is `manuallyClosing` from %s() until after `close`', async (end) => {
    await using server = await SilentServer.open()
    const { redis, inside } = await connect(server)
    const seen: boolean[] = []
    at(inside, 'close', () => seen.push(inside.manuallyClosing))
    server.hangUp()
    await new Promise((resolve) => redis.once('ready', resolve))
    const ended = new Promise((resolve) => redis.once('end', resolve))
    await redis[end]()
    server.hangUp()
    await ended
    expect([...seen, inside.manuallyClosing]).toEqual([false, true, false])
  })

  it('subscribes to what `prevCondition` says, and forgets that in the turn in which it is ready', async () => {
    await using server = await SilentServer.open()
    const [{ redis, inside }, other] = [await connect(server), await connect(server)]
    await other.redis.subscribe('news')
    const subscriber = other.inside.condition?.subscriber
    other.redis.disconnect()
    const { condition } = inside
    const seen: unknown[] = []
    at(inside, 'ready', () => {
      seen.push(inside.prevCondition === condition)
      if (inside.prevCondition) inside.prevCondition.subscriber = subscriber
      queueMicrotask(() => seen.push(inside.prevCondition))
    })
    server.hangUp()
    await new Promise((resolve) => redis.once('ready', resolve))
    await redis.ping()
    expect(seen).toEqual([true, null])
    expect(server.received).toEqual(['subscribe news', 'subscribe news', 'ping'])
    redis.disconnect()
  })

  it('tells of an error by `silentEmit`: throws none where nobody listens, and says nothing after the end', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = plain(server)
    using printed = vi.spyOn(console, 'error').mockImplementation(() => {})
    redis.removeAllListeners('error')
    inside.silentEmit('error', new Error('unheard'))
    const heard: string[] = []
    redis.on('error', ({ message }) => heard.push(message))
    inside.silentEmit('error', new Error('heard'))
    redis.disconnect()
    inside.silentEmit('error', new Error('late'))
    expect(heard).toEqual(['heard'])
    expect(printed).toHaveBeenCalledOnce()
  })

  it('asks for INFO in `_readyCheck` alone, and is ready when that calls back', async () => {
    await using server = await SilentServer.open()
    const asking = await connect(server, { enableReadyCheck: true })
    expect(server.received).toEqual(['info'])
    const { redis, inside } = plain(server, { enableReadyCheck: true })
    inside._readyCheck = (callback) => callback(null, {})
    await redis.connect()
    await redis.ping()
    expect(server.received).toEqual(['info', 'ping'])
    asking.redis.disconnect()
    redis.disconnect()
  })

  it('is in its `handshake` while it logs on, selects and asks for INFO, and no longer when it is ready', async () => {
    await using server = await SilentServer.open()
    const { redis, inside } = plain(server, { password: 'secret', db: 2, enableReadyCheck: true })
    const send = inside.sendCommand.bind(inside)
    const seen: unknown[] = []
    inside.sendCommand = (command) => {
      seen.push([command.name, inside.status, inside.condition?.handshake])
      return send(command)
    }
    await redis.connect()
    await redis.ping()
    expect(seen).toEqual([
      ['auth', 'connect', true],
      ['select', 'connect', true],
      ['info', 'connect', true],
      ['ping', 'ready', false],
    ])
    expect(inside.condition).toMatchObject({ auth: 'secret', select: 2, protocol: 2 })
    redis.disconnect()
  })
})
