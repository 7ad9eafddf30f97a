import { once } from 'node:events'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { afterEach, expect, it } from 'vitest'
import { Redis } from '../../../src/index.js'
import { dial } from '../../../src/server/dial.js'
import { askRole } from '../../../src/server/role.js'
import { type Endpoint, SideConnection } from '../../../src/server/side-connection.js'

const REASONS = ['DENIED Redis is running in protected mode', 'ERR max number of clients reached']

let server: Server
afterEach(() => server.close())

/** As Redis turns a connection away: it says why, and hangs up. */
const turningAway = async (reason: string): Promise<{ host: string; port: number }> => {
  server = createServer((socket) => socket.on('error', () => {}).end(`-${reason}\r\n`)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port }
}

it.each(REASONS)('what a data node says before it hangs up is the reason: %s', async (reason) => {
  const { signal } = new AbortController()
  const address = await turningAway(reason)
  const endpoint: Endpoint = {
    address,
    dial: () => dial(address, { tls: undefined, family: 4, signal }),
    login: () => ({ password: 'secret' }),
  }
  await expect(SideConnection.open(endpoint, signal, askRole)).rejects.toThrow(reason)
})

it.each(REASONS)('what a sentinel says before it hangs up is the reason: %s', async (reason) => {
  const redis = new Redis({ sentinels: [await turningAway(reason)], lazyConnect: true })
  redis.on('error', () => {})
  await expect(redis.connect()).rejects.toThrow(reason)
  redis.disconnect()
})
