import type { Redis as IORedis, RedisCommander } from 'ioredis'
import { configError } from '../base/errors.js'
import type { ReplyMapping } from '../ioredis/reply-mapping.js'
import { commandsThrough } from '../ioredis/views.js'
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

/** Throws `CONFIG_INVALID` where that makes no sense. */
const readOptions = (options: CallOptions): Resend => {
  const names = Object.keys(options ?? {})
  if (names.length === 1 && options.resend) return resolveResend(options.resend, undefined, ['safe', 'all', 'none'])
  throw configError(`Expected the argument of with() to be { resend }, got ${show(options)}.`)
}

/** The commands of a client on its own connection, each of which carries the rule with it. */
export const commandsWith = <M extends ReplyMapping>(client: IORedis<M>, options: CallOptions): Commands<M> => {
  const resend = readOptions(options)
  return commandsThrough(client, (command, stream) =>
    Reflect.apply(client.sendCommand, client, [Object.assign(command, { resend }), stream]),
  ) as Commands<M>
}
