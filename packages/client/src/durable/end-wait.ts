import type { Socket } from 'node:net'
import type { TopologyConnector } from '../connection/connector.js'
import { EMPTY_SCRIPT } from '../delivery/refusal-probe.js'
import type { Commands } from '../server/exchange.js'
import { SideConnection } from '../server/side-connection.js'
import { isError, type Marker } from './marker.js'

/**
 * The commands that end the wait of the connection with this ID. The last reply is a list whose second element is 1 if it was
 * waiting. A pause blocks a connection too, so a write puts them off until after a pause.
 */
export const unblocking = (id: string, marker: Marker | undefined): Commands => [
  ['multi'],
  marker ? ['pexpire', marker.key, String(marker.ttlMs)] : ['eval', EMPTY_SCRIPT, '0'],
  ['client', 'unblock', id, 'error'],
  ['exec'],
]

export const isUnblocked = (reply: unknown): boolean => isError(reply) && reply.message.endsWith('via CLIENT UNBLOCK')

/**
 * Ends the wait of a pop before its socket is ended, because a server that serves the pop and closes the connection in one turn
 * drops the reply. It never rejects, and gives up when the socket closes.
 */
export const endWait = async (connector: TopologyConnector, socket: Socket, commands: Commands): Promise<void> => {
  const { target, permissions } = connector
  if (!target || !permissions.allows('client|unblock')) return
  const closed = new AbortController()
  socket.once('close', () => closed.abort())
  await SideConnection.open(connector.endpoint(target), closed.signal, async (connection, signal) => {
    const { replies } = await connection.send(commands, signal)
    permissions.note('client|unblock', replies[2])
    connection.socket.destroy()
  }).catch(() => {})
}
