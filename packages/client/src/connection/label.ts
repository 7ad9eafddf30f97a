// A connection that follows the master by itself has a label in CLIENT LIST, so that the old master does not close it with a
// write in flight. core-clients.sh looks for the same text.
import { type Call, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'

/** HELLO sets it, which needs no permission. A name that the application sets replaces it. */
export const DEFAULT_NAME = 'switchmaster-client'

/** Extends the library name in ioredis' CLIENT SETINFO. From Redis 7.2, that labels a named connection too. */
export const tagLibrary = ({ args }: Sendable): void => {
  const match = args[1] === 'LIB-NAME' && /^ioredis(?:\((.*)\))?$/.exec(String(args[2]))
  if (match) (args as unknown[])[2] = `ioredis(${match[1] ? `${match[1]};` : ''}switchmaster)`
}

/** Takes a line of CLIENT LIST. */
export const isLabeled = (line: string): boolean =>
  line.includes(` name=${DEFAULT_NAME} `) || / lib-name=\S*[(;]switchmaster\)/.test(line)

/** Whether this is the reply to a CLIENT GETNAME for which ioredis would get `null`. */
export const isDefaultName = (command: Call, reply: unknown): boolean =>
  specOf(command).name === 'client' && /^getname$/i.test(String(command.args[0])) && String(reply) === DEFAULT_NAME
