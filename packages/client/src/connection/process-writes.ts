import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import { isMessage } from '../ioredis/input.js'
import type { Stage } from '../ioredis/stage.js'
import type { MasterFacts } from '../topology/master-facts.js'

/** A client that has got a reply or a message. Without sentinels it has no `facts`. */
export interface Sender {
  readonly redis: Adapter
  readonly facts: MasterFacts | undefined
}

export interface ProcessListener {
  reply(command: Sendable, reply: unknown, sender: Sender): void
  message(sender: Sender): void
}

/** The caches of this process that are in use. */
export const processListeners: Set<ProcessListener> = new Set()

export type ProcessWrites = Required<Pick<Stage, 'reply' | 'message'>>

/**
 * Tells those caches of each reply and message before the application gets it. The server's invalidation comes on another
 * connection, and so can arrive after the next read. Every client has this stage, because a cache may be made later.
 */
export const processWrites = (sender: Sender): ProcessWrites => ({
  reply(item, reply, next) {
    if (processListeners.size > 0 && !item.command.isOwn)
      for (const listener of processListeners) listener.reply(item.command, reply, sender)
    next(item, reply)
  },
  message(data) {
    if (processListeners.size > 0 && isMessage(data)) for (const listener of processListeners) listener.message(sender)
  },
})
