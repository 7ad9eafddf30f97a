import type { Readable } from 'node:stream'
import type { Reading } from '../base/reading.js'
import type { Internals, Queue } from '../ioredis/internals.js'
import { MOST_PROMPT_COMMANDS } from './changeover.js'
import { isScript } from './retry/tail.js'

/** Whether the commands in flight can keep the master busy from before a failover until after its promotion. */
const maySpanFailover = (inFlight: Queue): boolean =>
  inFlight.length > MOST_PROMPT_COMMANDS || inFlight.toArray().some(({ command }) => isScript(command.name))

/**
 * Holds back what arrives from the master until a process that has stalled has read the sentinels' messages. The sockets
 * are read in no particular order, so a late reply could otherwise pass for one from before the failover.
 *
 * Ordinary commands are not held back. Their replies have almost always arrived before the failover, which can no longer be
 * proven after the switch, so they would be rejected for nothing.
 */
export const readNewsBeforeReplies = (
  socket: Readable,
  redis: Pick<Internals, 'commandQueue'>,
  reading: Pick<Reading, 'isRecent' | 'whenRecent'>,
): void => {
  const push = socket.push.bind(socket)
  // The socket is not paused, because that would limit a busy process to one small buffer for each wait.
  const held: unknown[] = []
  const release = (): void => {
    for (const chunk of held.splice(0)) if (!socket.destroyed) push(chunk)
  }
  const mayBeLate = (inFlight: Queue): boolean => inFlight.length > 0 && !reading.isRecent && maySpanFailover(inFlight)
  socket.push = (chunk) => {
    if (held.length === 0 && (chunk === null || !mayBeLate(redis.commandQueue))) return push(chunk)
    if (held.push(chunk) === 1) reading.whenRecent(release)
    return true
  }
}
