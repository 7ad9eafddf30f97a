import type { Socket } from 'node:net'
import { sameAddress } from '../../../../src/base/address.js'
import type { dial } from '../../../../src/server/dial.js'
import type { DataNode } from '../cluster/data-node.js'
import type { Network } from '../world/network.js'
import type { Process } from '../world/process.js'
import { NodeSocket } from './node-socket.js'

/** Opens connections to data nodes through the model's network. */
export const dialling =
  (process: Process, network: Network, nodes: readonly DataNode[]): typeof dial =>
  (target, { signal }) =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted()
      const node = nodes.find(({ address }) => sameAddress(address, target))
      if (node === undefined) throw new Error('there is nobody at this address')
      let socket: NodeSocket | undefined
      const abort = () => reject(signal.reason)
      signal.addEventListener('abort', abort)
      // Node keeps a signal that somebody listens to, and with it the whole world.
      const settled = () => signal.removeEventListener('abort', abort)
      network.dial(process, node.process, {
        opened: (connection) => {
          settled()
          if (signal.aborted) {
            connection.leave()
            return
          }
          socket = new NodeSocket(process, node, connection)
          resolve(socket as unknown as Socket)
        },
        refused: () => {
          settled()
          reject(new Error('connect ECONNREFUSED'))
        },
        cut: () => socket?.cut(),
      })
    })
