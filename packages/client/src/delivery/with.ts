import { type Redis as IORedis, Pipeline, type RedisCommander } from 'ioredis'
import { configError } from '../base/errors.js'
import { commandsThat } from '../commands/traits.js'
import { commandView, type Method } from '../ioredis/command-view.js'
import type { MultiPipeline, Sendable } from '../ioredis/internals.js'
import type { ReplyMapping } from '../ioredis/reply-mapping.js'
import { resolveResend } from '../options/resend.js'
import { show } from '../options/show.js'
import type { Resend } from '../options/types.js'

/** Options of {@link Redis.with}. */
export interface CallOptions {
  /** Which commands are retried if the connection is lost before their reply. See {@link Resend}. */
  readonly resend: Exclude<Resend, 'once'>
}

/** The commands of a client, with its pipelines and transactions. */
export type Commands<M extends ReplyMapping = 'legacy'> = Pick<IORedis<M>, keyof RedisCommander | 'pipeline' | 'multi'>

/** They are about a connection and not about data: nothing is said of these, and the client keeps track of them itself. */
const OF_THE_CONNECTION: ReadonlySet<string> = new Set([...commandsThat('transaction'), ...commandsThat('restored')])

/** Throws `CONFIG_INVALID` where that makes no sense. */
const readOptions = (options: CallOptions): Resend => {
  const names = Object.keys(options ?? {})
  if (names.length === 1 && options.resend) return resolveResend(options.resend, undefined, ['safe', 'all', 'none'])
  throw configError(`Expected the argument of with() to be { resend }, got ${show(options)}.`)
}

/** Sends a command of such a view. `pipeline` has all those that it leaves with, where there are any. */
export type Send = (command: Sendable, stream: unknown, pipeline?: readonly Sendable[]) => unknown

/** What ioredis' methods take for their client: it has all that the client has, but for the way of sending. */
const senderOf = (client: Pick<IORedis, 'connect'>, send: Send, pipeline?: readonly Sendable[]) =>
  Object.create(client, {
    sendCommand: { value: (command: Sendable, stream: unknown) => send(command, stream, pipeline) },
    // A pipeline calls it where nothing has connected the client yet.
    connect: { value: () => client.connect() },
  })

/** Lets a pipeline leave in another way. */
export const redirect = <T extends object>(client: Pick<IORedis, 'connect'>, send: Send, pipeline: T): T =>
  Object.assign(pipeline, { redis: senderOf(client, send, (pipeline as T & MultiPipeline)._queue) })

/** The commands of a client, sent in another way than its own. */
export const commandsThrough = <M extends ReplyMapping>(client: IORedis<M>, send: Send): Commands<M> => {
  const sender = senderOf(client, send)
  const methodOf =
    (name: string): Method =>
    (...args) => {
      const answer = (OF_THE_CONNECTION.has(name) ? client : sender)[name](...args)
      return answer instanceof Pipeline ? redirect(client, send, answer) : answer
    }
  return commandView(client, methodOf, ['pipeline']) as Commands<M>
}

/** The commands of a client on its own connection, each of which carries the rule with it. */
export const commandsWith = <M extends ReplyMapping>(client: IORedis<M>, options: CallOptions): Commands<M> => {
  const resend = readOptions(options)
  return commandsThrough(client, (command, stream) =>
    Reflect.apply(client.sendCommand, client, [Object.assign(command, { resend }), stream]),
  )
}
