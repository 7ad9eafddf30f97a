import { connect, type Socket } from 'node:net'
import { pipeline } from 'node:stream'
import type { Options } from '@switchmaster/client'
import type { Address } from '../../../clusters/local/config.js'
import { Front } from '../../../clusters/local/network/front.js'

export interface Balancer extends AsyncDisposable {
  /** With these options, a client reaches the sentinels only through the balancer. */
  readonly options: Options
}

const HOST = '127.0.0.1'

/** Opens one address that leads to each sentinel in turn, and a dead end in place of each sentinel's own address. */
export const openBalancer = async (sentinels: readonly Address[]): Promise<Balancer> => {
  const sockets = new Set<Socket>()
  let turn = 0
  const entrance = await Front.open(HOST, (socket) => {
    const { host, port } = sentinels[turn++ % sentinels.length] as Address
    sockets.add(socket)
    pipeline(socket, connect({ host, port, noDelay: true }), socket, () => sockets.delete(socket))
  })
  const fronts = [entrance]
  const natMap: Record<string, Address> = {}
  for (const { host, port } of sentinels) {
    const deadEnd = await Front.open(HOST, (socket) => socket.destroy())
    fronts.push(deadEnd)
    natMap[`${host}:${port}`] = deadEnd.address
  }
  return {
    options: { sentinels: [entrance.address], natMap },
    [Symbol.asyncDispose]: async () => {
      for (const socket of sockets) socket.destroy()
      await Promise.all(fronts.map((front) => front.close()))
    },
  }
}
