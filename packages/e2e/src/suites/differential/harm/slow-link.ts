import { connect, type Socket } from 'node:net'
import type { Options } from '@switchmaster/client'
import type { Address } from '../../../clusters/local/config.js'
import { Front } from '../../../clusters/local/network/front.js'

export interface SlowLink extends AsyncDisposable {
  /** With these options, a client reaches the server only through the link. */
  readonly options: Options
  /** The link is fast until this is called, so that the delay surprises the clients. */
  slowDown(): void
}

/** This is longer than a client waits before it takes a reply for overdue. */
const DELAY_MS = 300

/** Opens an address that leads to a server, and delays its replies. */
export const openSlowLink = async ({ host, port }: Address): Promise<SlowLink> => {
  const sockets = new Set<Socket>()
  let delayMs = 0
  const front = await Front.open('127.0.0.1', (client) => {
    const server = connect({ host, port, noDelay: true })
    for (const socket of [client, server]) sockets.add(socket.on('error', () => {}))
    client.on('close', () => server.end()).pipe(server)
    server.on('data', (data) => setTimeout(() => client.write(data), delayMs))
    server.on('close', () => setTimeout(() => client.end(), delayMs))
  })
  return {
    options: { natMap: { [`${host}:${port}`]: front.address } },
    slowDown: () => {
      delayMs = DELAY_MS
    },
    [Symbol.asyncDispose]: async () => {
      for (const socket of sockets) socket.destroy()
      await front.close()
    },
  }
}
