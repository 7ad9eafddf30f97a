import { hook, type Internals, type Sendable } from './internals.js'

export interface ReplyObserver {
  /** A new connection is open. No reply has arrived on it yet. */
  opened(): void
  /** A command has left the queue with a successful reply, which is passed as the server sent it. */
  replied(command: Sendable, reply: unknown, wasAwaited: boolean): void
}

/**
 * Shows `observer` the successful replies of every connection, in order, each just after ioredis has handled it. This
 * runs for every command, so it allocates nothing and adds no property to the command.
 */
export const observeReplies = (redis: Internals, observer: ReplyObserver): void => {
  const attach = (): void => {
    const { dataHandler: handler, commandQueue: queue } = redis
    if (!handler || Object.hasOwn(handler, 'returnReply')) return
    const { returnReply } = handler
    observer.opened()
    handler.returnReply = (reply) => {
      const item = queue.peekFront()
      const wasAwaited = item?.command.isSettled === false
      returnReply.call(handler, reply)
      // A message for a subscriber leaves the queue as it is.
      if (item !== undefined && item !== queue.peekFront()) observer.replied(item.command, reply, wasAwaited)
    }
  }
  hook(redis, 'setStatus', (base, status, argument) => {
    // ioredis creates the handler right after it has set this status.
    if (status === 'connect') process.nextTick(attach)
    base(status, argument)
  })
}
