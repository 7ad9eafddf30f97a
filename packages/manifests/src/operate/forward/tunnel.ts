import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { Writable } from 'node:stream'
import { openingStream } from '../../cluster/retry.js'
import type { LiveCluster } from '../live-cluster.js'

/** A port of this machine that leads to one of a pod, whichever pod has that name when somebody connects. */
export interface Tunnel {
  readonly localPort: number
  readonly close: () => void
}

/** Carries one connection. Where the pod is away or refuses, it is closed, as if nobody listened there. */
const carry = async ({ connection, namespace }: LiveCluster, pod: string, port: number, socket: Socket) => {
  const complaints = new Writable({
    write: (chunk: Buffer, _, done) => {
      if (chunk.length > 0) socket.destroy()
      done()
    },
  })
  socket.on('error', () => socket.destroy())
  const closed = new AbortController()
  socket.once('close', () => closed.abort())
  try {
    const open = () => connection.portForward.portForward(namespace, pod, [port], socket, complaints, socket)
    const channel = await openingStream(connection, open, closed.signal)
    if (typeof channel === 'function') return
    channel.onclose = () => socket.destroySoon()
    channel.onerror = () => socket.destroy()
    socket.once('close', () => channel.close())
    if (socket.destroyed) channel.close()
  } catch {
    socket.destroy()
  }
}

/** Opens one on a free port of the loopback interface. */
export const openTunnel = async (cluster: LiveCluster, pod: string, port: number): Promise<Tunnel> => {
  const sockets = new Set<Socket>()
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
    void carry(cluster, pod, port, socket)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    localPort: (server.address() as AddressInfo).port,
    close: () => {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}
