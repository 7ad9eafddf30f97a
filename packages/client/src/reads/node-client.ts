import { Redis as IORedis } from 'ioredis'
import { commandIs } from '../commands/traits.js'
import { refusalOf } from '../delivery/retry/refusal.js'
import type { Sendable } from '../ioredis/internals.js'

const isReaders = commandIs('reader')

/** Whether it is one of such a connection's own, and not a read of the client. */
export const isOwn = ({ name }: Sendable): boolean => isReaders(name)

/** ioredis, but for answers that say: not me, or not now. Somebody else gets these reads. */
export class NodeClient extends IORedis {
  onRefused: (command: Sendable) => void = () => {}

  override handleReconnection(error: Error, item: Parameters<IORedis['handleReconnection']>[1]): void {
    const command = item.command as unknown as Sendable
    if (isOwn(command) || refusalOf(error) === undefined) command.reject(error)
    else this.onRefused(command)
  }
}
