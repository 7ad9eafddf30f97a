import { Buffer } from 'node:buffer'

/** The stack has room for about 120,000 arguments, and each method that passes a list on puts it there once more. */
const MAX_SPREAD = 20_000

/**
 * Returns arguments that mean the same to a command method, and that fit on the stack. The first may be the name of a command
 * and the last a callback, so only those in between become an array.
 */
export const spreadable = (args: readonly unknown[]): readonly unknown[] =>
  args.length <= MAX_SPREAD ? args : [args[0], args.slice(1, -1).flat(), args.at(-1)]

export const copyIfBuffer = (value: unknown): unknown => (value instanceof Buffer ? Buffer.from(value) : value)

/** Copies the arguments of a script whose command is built later, when the caller may have changed them. */
export const copyArguments = (args: readonly unknown[]): unknown[] =>
  args.map((arg) => (Array.isArray(arg) ? arg.map(copyIfBuffer) : copyIfBuffer(arg)))
