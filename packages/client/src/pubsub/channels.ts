import { Buffer } from 'node:buffer'
import type { Message } from '../ioredis/input.js'

/**
 * A subscriber joins this channel on the old master for as long as it needs that connection. A switchover or the failover
 * hook waits for its subscribers, and publishes on it once the node's publishers are disconnected. The channel of each marker
 * begins with the same name.
 */
export const HANDOVER_CHANNEL = '__switchmaster__:handover'

const startsWith = (prefix: string): ((channel: unknown) => boolean) => {
  const bytes = Buffer.from(prefix)
  return (channel) =>
    channel instanceof Buffer && channel[0] === bytes[0] && bytes.equals(channel.subarray(0, bytes.length))
}

const isMarkerChannel = startsWith(HANDOVER_CHANNEL)
const NOTIFICATIONS = ['__keyspace@', '__keyevent@', '__redis__:'].map(startsWith)

/** Whether it belongs to the handover of any subscriber, as a message that matches a pattern can. */
export const isMarker = (message: Message): boolean => isMarkerChannel(message.at(-2))

/** Each node creates its own notifications, and a replica's differ from the master's: it reports an expiry as `del`. */
export const isNotification = (message: Message): boolean => NOTIFICATIONS.some((matches) => matches(message.at(-2)))

/** Whether a channel or a pattern is meant for such notifications. */
export const asksForNotifications = (subscription: string): boolean => /^__(?:key|redis__:)/.test(subscription)
