import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { afterEach, expect, it } from 'vitest'
import { systemClock } from '../../../src/base/clock.js'
import type { Access } from '../../../src/connection/access.js'
import { connectTo } from '../../../src/connection/connect-to.js'
import { dial } from '../../../src/server/dial.js'
import { Permissions } from '../../../src/server/permissions.js'

let server: Server
afterEach(() => server.close())

const MASTER = '*2\r\n$4\r\nrole\r\n$6\r\nmaster\r\n'
const UNKNOWN = "-ERR unknown command 'ROLE', with args beginning with: \r\n"
const NOT_TOLD = '-NOPERM this user has no permissions\r\n'.repeat(4)

/** A master without the command ROLE (`rename-command`), whose answer to HELLO is this one. */
const withoutRole = async (hello: string, closedConnections = 0) => {
  const peers: Socket[] = []
  server = createServer((peer) => {
    peers.push(peer)
    if (peers.length <= closedConnections) return void peer.destroy()
    peer.on('data', (data) => peer.write(String(data).includes('ROLE') ? UNKNOWN + hello + NOT_TOLD : hello))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const settings = {
    clock: systemClock,
    dial,
    connectTimeoutMs: 5000,
    roleTimeoutMs: 5000,
    family: 4,
    role: 'master',
    secrets: () => ({}),
  }
  const watch = {
    denied: () => {},
    willDisconnect: () => false,
    tilted: [],
    replicas: [],
    withLatency: (ms: number) => ms,
    facts: {
      reached: () => {},
      hasReached: () => false,
      admits: () => true,
      permissions: new Permissions(),
      sightings: new Set(),
      learnCommands: async () => {},
      scripts: { commands: [] },
    },
  }
  const target = { host: '127.0.0.1', port: (server.address() as AddressInfo).port }
  const connected = connectTo(target, { settings, watch } as unknown as Access, new AbortController())
  return { connected, peers }
}

it('HELLO tells the role of a server on which ROLE was renamed', async () => {
  const { connected } = await withoutRole(MASTER)
  const socket = await connected
  expect(socket.destroyed).toBe(false)
  socket.destroy()
})

it('a node that does not say what it is costs no connection', async () => {
  const { connected, peers } = await withoutRole('-ERR unknown command\r\n')
  await expect(connected).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' })
  const [peer] = peers
  if (peer && !peer.closed) await once(peer, 'close')
})

it('a master that closes the connection during the handshake gets a second attempt', async () => {
  const { connected, peers } = await withoutRole(MASTER, 1)
  const socket = await connected
  socket.destroy()
  expect(peers).toHaveLength(2)
})

it('a master that closes every connection gets no third attempt', async () => {
  const { connected, peers } = await withoutRole(MASTER, Infinity)
  await expect(connected).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' })
  expect(peers).toHaveLength(2)
})
