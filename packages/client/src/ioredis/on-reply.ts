import type { Sendable } from './internals.js'

/**
 * Calls `listener` once, just before a command is settled, with the reply as the server sent it. Unlike `then()`, this
 * keeps the order of the replies and leaves an unhandled rejection unhandled.
 */
export const onReply = (
  command: Pick<Sendable, 'resolve' | 'reject'>,
  listener: (error: Error | undefined, reply?: unknown) => void,
): void => {
  const { resolve, reject } = command
  let isPending = true
  command.resolve = (reply) => {
    if (isPending) listener(undefined, reply)
    isPending = false
    resolve.call(command, reply)
  }
  command.reject = (error) => {
    if (isPending) listener(error)
    isPending = false
    reject.call(command, error)
  }
}
