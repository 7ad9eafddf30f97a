import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { expect, it } from 'vitest'
import { startDelayRelay } from '../../../src/bench/local/durable/delay-relay.js'

it('delays both directions, and keeps the order', async () => {
  await using echo = createServer((socket) => socket.on('error', () => {}).pipe(socket))
  await once(echo.listen(0, '127.0.0.1'), 'listening')
  using relay = await startDelayRelay({ host: '127.0.0.1', port: (echo.address() as AddressInfo).port }, 20)
  const socket = connect({ host: relay.host, port: relay.port, noDelay: true })
  await once(socket, 'connect')
  const sentAt = performance.now()
  for (const letter of 'abc') await new Promise((resolve) => socket.write(letter, () => setImmediate(resolve)))
  let received = ''
  for await (const chunk of socket) {
    expect(performance.now() - sentAt).toBeGreaterThanOrEqual(40)
    received += chunk
    if (received.length === 3) break
  }
  expect(received).toBe('abc')
})
