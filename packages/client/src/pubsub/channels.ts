import { Buffer } from 'node:buffer'
import type { Call } from '../commands/spec.js'
import type { Message } from '../ioredis/input.js'

/**
 * A subscriber joins this channel on the old master for as long as it needs that connection. A switchover or the failover
 * hook waits for its subscribers, and publishes on it once the node's publishers are disconnected. The channel of each marker
 * begins with the same name.
 */
export const HANDOVER_CHANNEL = '__switchmaster__:handover'

const MARKER = Buffer.from(HANDOVER_CHANNEL)

/** Keyspace notifications, those for hash fields, and the invalidations of client tracking. */
const NOTIFICATION = /^__(?:(?:sub)?key(?:space|event)[a-z]*@|redis__:)/

/** Whether it belongs to the handover of any subscriber, as a message that matches a pattern can. */
export const isMarker = (message: Message): boolean => {
  const channel = message.at(-2)
  return channel instanceof Buffer && channel[0] === MARKER[0] && MARKER.equals(channel.subarray(0, MARKER.length))
}

/** Each node creates its own notifications, and a replica's differ from the master's: it reports an expiry as `del`. */
export const isNotification = (message: Message): boolean => NOTIFICATION.test(String(message.at(-2)))

/** Whether a subscription names such notifications. */
export const asksForNotifications = ({ args }: Call): boolean => args.some((name) => NOTIFICATION.test(String(name)))

/** Whether a pattern has a wildcard so early that it could match them too, as in `__key*` or `*:expired`. */
export const mayMatchNotifications = ({ name, args }: Call): boolean =>
  name === 'psubscribe' && args.some((pattern) => /^(?:_?|__[a-z]*)[*?[\\]/.test(String(pattern)))
