import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { describe, expect, it, vi } from 'vitest'
import { readDirectly } from '../../../src/ioredis/input.js'
import { nextTurn, openPair } from '../connection/joined-pair.js'

describe.each(['TCP', 'TLS'] as const)('a %s socket that is read directly', (transport) => {
  it('keeps receiving without a call of read() for each packet', async () => {
    await using pair = await openPair(transport)
    const { socket, peer } = pair
    socket.push = readDirectly(socket, socket.push.bind(socket))
    socket.on('data', () => {})
    await nextTurn()
    const read = vi.spyOn(socket, 'read')
    for (const text of ['one', 'two', 'three']) {
      peer.write(text)
      expect(await once(socket, 'data')).toEqual([Buffer.from(text)])
    }
    expect(read).not.toHaveBeenCalled()
  })

  it('emits nothing while it is paused, and everything in order before its end', async () => {
    await using pair = await openPair(transport)
    const { socket, peer } = pair
    const sent = randomBytes(2_000_000)
    const chunks: Buffer[] = []
    let whilePaused = 0
    socket.push = readDirectly(socket, socket.push.bind(socket))
    socket.on('data', (chunk: Buffer) => {
      if (socket.isPaused()) whilePaused++
      if (chunks.push(chunk) % 5 !== 0) return
      socket.pause()
      void nextTurn()
        .then(nextTurn)
        .then(() => socket.resume())
    })
    peer.end(sent)
    await once(socket, 'end')
    expect(whilePaused).toBe(0)
    expect(Buffer.concat(chunks).equals(sent)).toBe(true)
  })

  it('emits what it has buffered before what arrives after resume()', async () => {
    await using pair = await openPair(transport)
    const { socket } = pair
    let received = ''
    socket.push = readDirectly(socket, socket.push.bind(socket))
    socket.pause().on('data', (chunk) => {
      received += chunk
    })
    socket.push(Buffer.from('first '))
    socket.resume().push(Buffer.from('second'))
    await nextTurn()
    expect(received).toBe('first second')
  })
})
