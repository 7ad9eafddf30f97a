import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { LyingSentinel } from '../../../src/faults/lying-sentinel.js'

/** Answers everything with the same epoch. */
let sentinel: Server
let liar: LyingSentinel
let client: Socket
beforeEach(async () => {
  sentinel = createServer((socket) => socket.on('data', () => socket.write('epoch 1\r\n')))
  await once(sentinel.listen(0, '127.0.0.1'), 'listening')
  liar = await LyingSentinel.open({ host: '127.0.0.1', port: (sentinel.address() as AddressInfo).port })
  const [host, port] = liar.address.split(':')
  client = connect(Number(port), host)
  await once(client, 'connect')
})
afterEach(() => {
  client.destroy()
  liar.close()
  sentinel.close()
})

const ask = async (): Promise<string> => {
  client.write('?')
  return String((await once(client, 'data'))[0])
}

it('says what the sentinel says, unless it is told to lie', async () => {
  expect(await ask()).toBe('epoch 1\r\n')
  liar.lie((said) => said.replace('1', '9'))
  expect(await ask()).toBe('epoch 9\r\n')
  liar.lie(undefined)
  expect(await ask()).toBe('epoch 1\r\n')
})

it('publishes what no sentinel has published', async () => {
  await ask()
  liar.publish('+tilt', 'x', 2)
  const message = '>3\r\n$7\r\nmessage\r\n$5\r\n+tilt\r\n$1\r\nx\r\n'
  expect(String((await once(client, 'data'))[0])).toBe(message.repeat(2))
})
