import { connect, createServer, type Server } from 'node:net'

/** Another address of this machine, where the proxies of all pods listen. */
export const MESH_HOST = '127.0.1.1'

/**
 * What the sidecars of a mesh make of a pod's ports: they take every connection, and hang up where no server listens behind them.
 * Nobody is ever told that a connection was refused.
 */
export const openMesh = async (ports: readonly number[]): Promise<AsyncDisposable> => {
  const servers = ports.map((port) =>
    createServer((inward) => {
      const outward = connect(port, '127.0.0.1')
      inward.on('error', () => outward.destroy()).on('close', () => outward.destroy())
      outward.on('error', () => inward.destroy()).on('close', () => inward.destroy())
      inward.pipe(outward).pipe(inward)
    }),
  )
  const listening = (server: Server, port: number | undefined) =>
    new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, MESH_HOST, resolve))
  await Promise.all(servers.map((server, index) => listening(server, ports[index])))
  return {
    [Symbol.asyncDispose]: async () => {
      for (const server of servers) server.close()
    },
  }
}
