import { messageOf } from '../base/errors.js'
import { printable } from './escape.js'
import { listenForInterrupt } from './interrupt.js'
import { fit } from './wrap.js'

/** A command: how it is called, and what it does. */
export interface Program<Options> {
  readonly usage: string
  /** Reads the command line; `undefined` where help is asked for. Invalid input throws a message for the user. */
  readonly readOptions: (args: readonly string[]) => Options | undefined
  readonly action: (options: Options, signal: AbortSignal) => Promise<void>
  /** What is said to have failed. */
  readonly name: string
}

/** Node.js has advice behind the first sentence, on how to name a file that looks like an option. */
const misuseOf = (error: unknown): string =>
  error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS')
    ? `${error.message.split('. ', 1)}.`
    : messageOf(error)

/** Runs a command and resolves with what to exit with: 2 where it was called wrongly. */
export const runProgram = async <Options>(
  { usage, readOptions, action, name }: Program<Options>,
  args: readonly string[],
): Promise<number> => {
  let options: Options | undefined
  try {
    options = readOptions(args)
  } catch (error) {
    process.stderr.write(`${printable(misuseOf(error))}\n\n${fit(usage, process.stderr.columns)}`)
    return 2
  }
  if (options === undefined) {
    process.stdout.write(fit(usage, process.stdout.columns))
    return 0
  }
  const interrupt = listenForInterrupt()
  try {
    await action(options, interrupt.signal)
    return 0
  } catch (error) {
    if (interrupt.exitCode === undefined) process.stderr.write(`${name} failed: ${printable(messageOf(error))}\n`)
    return interrupt.exitCode ?? 1
  }
}
