import type { Socket } from 'node:net'
import { requireFromClient } from '../../base/client-library.js'

export interface SentCommand {
  readonly name: string
  readonly args: readonly unknown[]
}

/** The part of ioredis that matches replies to commands. Each connection has its own. */
interface DataHandler {
  readonly redis: { readonly stream: Socket }
  shiftCommand(this: DataHandler, reply: unknown): { readonly command: SentCommand } | null
}

type ReplyListener = (command: SentCommand, server: string) => void

/** Simulated processes share ioredis, but each has its own `process.env`. */
const listeners = new WeakMap<NodeJS.ProcessEnv, Set<ReplyListener>>()
const patched = new WeakSet<DataHandler>()

const patch = (handlers: DataHandler): void => {
  const { shiftCommand } = handlers
  // A socket that has been closed may no longer know its peer.
  const servers = new WeakMap<DataHandler, string>()
  handlers.shiftCommand = function (reply) {
    let server = servers.get(this)
    if (server === undefined) {
      server = `${this.redis.stream.remoteAddress}:${this.redis.stream.remotePort}`
      servers.set(this, server)
    }
    const item = shiftCommand.call(this, reply)
    if (item) for (const listener of listeners.get(process.env) ?? []) listener(item.command, server)
    return item
  }
  patched.add(handlers)
}

/**
 * Reports each command of this process when it is matched with its reply, with the `host:port` of that connection. The
 * time at which a promise resolves does not identify the server, because the client can withhold a reply while it reads
 * other sockets. An exactly-once write that is recovered after a reconnection counts for the server that confirmed it.
 * The returned function ends the reports.
 */
export const watchReplies = (onReply: ReplyListener): (() => void) => {
  const handlers = (requireFromClient('ioredis/built/DataHandler.js') as { default: { prototype: DataHandler } })
    .default.prototype
  if (!patched.has(handlers)) patch(handlers)
  const own = listeners.get(process.env) ?? new Set()
  listeners.set(process.env, own.add(onReply))
  return () => void own.delete(onReply)
}
