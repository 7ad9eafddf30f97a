import { Redis as IORedis } from 'ioredis'
import { commandIs } from '../commands/traits.js'
import type { Sendable } from '../ioredis/internals.js'

const isReaders = commandIs('reader')

/** Whether it is one of such a connection's own, and not a read of the client. */
export const isOwn = ({ name }: Sendable): boolean => isReaders(name)

/** ioredis, except that the error reply to a read is handed over, because another node may be able to answer. */
export class NodeClient extends IORedis {
  onReadFailed: (command: Sendable, error: Error) => void = () => {}

  override handleReconnection(error: Error, item: Parameters<IORedis['handleReconnection']>[1]): void {
    const command = item.command as unknown as Sendable
    if (isOwn(command)) command.reject(error)
    else this.onReadFailed(command, error)
  }
}
