import { Redis as IORedis } from 'ioredis'
import type { Item, Sendable } from './internals.js'

interface Rewritable extends Sendable {
  toWritable(socket: object): string | Buffer
  initPromise(): void
}

/** A new, unsettled command of the same class and with the same arguments. It has no callback and no caller. */
export const copyOf = (command: Sendable): Sendable => {
  const { toWritable: _, ...fields } = command as Rewritable
  const ownState = { callback: undefined, history: undefined, ownResolve: undefined }
  const copy: Rewritable = Object.create(Object.getPrototypeOf(command))
  Object.assign(copy, fields, ownState, { args: [...command.args], isTraced: true })
  copy.initPromise()
  copy.promise.catch(() => {})
  return copy
}

/** Takes a command out of its pipeline. ioredis writes a pipeline only when it has all of its commands. */
export const detach = ({ command, select }: Item): Item => {
  command.pipelineIndex = undefined
  return select === undefined ? { command } : { command, select }
}

type Diverted = Sendable & { ownResolve?: Sendable['resolve'] }

/** Hands a command's successful replies to `handler`, which passes one on with {@link deliverReply}. */
export const divertReply = (item: Item, handler: (item: Item, reply: unknown) => void): void => {
  const command: Diverted = item.command
  if (command.ownResolve) return
  command.ownResolve = command.resolve
  command.resolve = (reply) => handler(item, reply)
}

/** Resolves a command, whether or not its replies are diverted. */
export const deliverReply = (command: Diverted, reply: unknown): void =>
  (command.ownResolve ?? command.resolve).call(command, reply)

/** The class of a script of `defineCommand`, which identifies that script; `undefined` for every other command. */
export const definedScriptOf = (command: Sendable): object | undefined =>
  command.constructor !== IORedis.Command && /^eval(sha)?$/.test(command.name) ? command.constructor : undefined

/**
 * ioredis writes a defined script as EVAL the first time that it sees a socket, and as EVALSHA from then on. With `cache`
 * in place of the socket, the next write of this command is an EVAL unless the script was written with `cache` before.
 */
export const writeScriptFor = (command: Sendable, cache: object): void => {
  const script = command as Rewritable
  const { toWritable }: Rewritable = Object.getPrototypeOf(command)
  script.toWritable = () => {
    script.toWritable = toWritable
    return toWritable.call(command, cache)
  }
}
