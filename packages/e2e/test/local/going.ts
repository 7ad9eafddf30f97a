import { type SpawnOptionsWithoutStdio, spawn } from 'node:child_process'
import type { Readable } from 'node:stream'
import { next, within } from '../../../client/test/servers/support.js'

/** A program that goes on until it is ended. */
export interface Going {
  /** Waits until it has printed this. */
  readonly prints: (text: string) => Promise<void>
  readonly printsOnStderr: (text: string) => Promise<void>
  readonly printed: () => string
  readonly types: (text: string) => void
  /** Ctrl-C. Resolves to the exit code. */
  readonly end: () => Promise<number | undefined>
}

/** Collects what a stream prints. */
const follow = (stream: Readable, who: string): Pick<Going, 'prints' | 'printed'> => {
  let printed = ''
  let check = (): void => {}
  stream.on('data', (data) => {
    printed += data
    check()
  })
  const prints = (text: string): Promise<void> =>
    within(
      15_000,
      `'${text}' from ${who}`,
      new Promise((resolve) => {
        check = () => {
          if (printed.includes(text)) resolve()
        }
        check()
      }),
    )
  return { prints, printed: () => printed }
}

/** Starts Node.js with these arguments. */
export const going = (args: readonly string[], options: SpawnOptionsWithoutStdio): Going => {
  const child = spawn(process.execPath, args, options)
  const end = (): Promise<number | undefined> => {
    const exited = next<number>(child, 'exit')
    child.kill('SIGINT')
    return exited
  }
  const printsOnStderr = follow(child.stderr, args.join(' ')).prints
  return { ...follow(child.stdout, args.join(' ')), printsOnStderr, types: (text) => child.stdin.write(text), end }
}
