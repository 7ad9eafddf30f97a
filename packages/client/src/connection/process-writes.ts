import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import type { Stage } from '../ioredis/stage.js'
import type { MasterFacts } from '../topology/master-facts.js'

/** A client whose command has a reply. Without sentinels it has no `facts`. */
export interface Sender {
  readonly redis: Adapter
  readonly facts: MasterFacts | undefined
}

export type ReplyListener = (command: Sendable, sender: Sender) => void

/** The caches of this process that are in use. */
export const replyListeners: Set<ReplyListener> = new Set()

export type ProcessWrites = Required<Pick<Stage, 'reply'>>

/**
 * Tells those caches of each command before its caller gets the reply. The server's invalidation comes on another
 * connection, and so can arrive after the caller's next read. Every client has this stage, because a cache may be made later.
 */
export const processWrites = (sender: Sender): ProcessWrites => ({
  reply(item, reply, next) {
    if (replyListeners.size > 0 && !item.command.isOwn)
      for (const listener of replyListeners) listener(item.command, sender)
    next(item, reply)
  },
})
