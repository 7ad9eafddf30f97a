import type { Redis } from '@switchmaster/client'
import type { Monitor } from './monitor.js'

/** Tells the monitor when BullMQ disconnects the blocking connection that it has duplicated from this client. */
export const watchDisconnects = (client: Redis, monitor: Monitor): void => {
  const duplicate = client.duplicate.bind(client)
  const watched = (...args: Parameters<typeof duplicate>): Redis => {
    const copy = duplicate(...args) as Redis
    const disconnect = copy.disconnect.bind(copy)
    copy.disconnect = (reconnect) => {
      if (copy.stream) monitor.disconnecting(copy.stream)
      disconnect(reconnect)
    }
    return copy
  }
  Object.assign(client, { duplicate: watched })
}
