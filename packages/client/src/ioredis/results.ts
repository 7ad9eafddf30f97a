import { arrayOf, shortLived } from '../base/short-lived.js'
import { Command, inside, type Listener, type Sendable } from './command.js'

/** Whether an error is the server's reply, and not a timeout or a lost connection. */
export const isReplyError = (error: unknown): boolean => error instanceof Error && error.name === 'ReplyError'

/**
 * Calls `listener` just before a command is resolved or rejected, with the reply as the server sent it. Unlike `then()`,
 * this keeps the order of the replies and leaves an unhandled rejection unhandled. The listener is called again, with
 * `isSettled` set, if the reply arrives after a timeout.
 */
export const onResult = (command: Sendable, listener: Listener): void => {
  if (inside(command).listeners?.push(listener)) return
  const listeners = arrayOf<Listener[]>(listener)
  inside(command).listeners = listeners
  // Our own command calls them itself.
  if (command instanceof Command) return
  const { resolve, reject } = command
  command.resolve = shortLived((reply: unknown) => {
    for (const each of listeners) each(undefined, reply)
    return resolve.call(command, reply)
  })
  command.reject = shortLived((error: Error) => {
    for (const each of listeners) each(error)
    reject.call(command, error)
  })
}

/** The same for the first result only. */
export const onSettled = (command: Sendable, listener: Listener): void =>
  onResult(command, (error, reply) => command.isSettled || listener(error, reply))

/** Calls `around` with each reply or error that a command gets. It has to call `settle`, which passes that on. */
export const aroundResult = (command: Sendable, around: (result: unknown, settle: () => void) => void): void => {
  const { resolve, reject } = command
  command.resolve = shortLived((reply: unknown) => around(reply, () => resolve.call(command, reply)))
  command.reject = shortLived((error: Error) => around(error, () => reject.call(command, error)))
}

/** Passes a command's successful reply to its caller only when the promise that `until` returns, if any, has resolved. */
export const delayReply = (command: Sendable, until: () => Promise<void> | undefined): void => {
  const { resolve } = command
  command.resolve = shortLived((reply: unknown) => {
    const waiting = until()
    // `resolve` returns the command's promise. After a timeout, returning that would be an unhandled rejection.
    if (waiting) void waiting.then(() => void resolve.call(command, reply))
    else resolve.call(command, reply)
  })
}

/** What the caller of a command would get for a reply as the server sent it. */
export const transformed = (command: Sendable, reply: unknown): unknown =>
  inside(command).transformReply?.(reply) ?? reply
