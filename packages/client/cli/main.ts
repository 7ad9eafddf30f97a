#!/usr/bin/env node
import { nodeTooOld } from '#library/base/node-version.js'
import { guardOutput } from './output.js'
import type { Screen } from './surroundings.js'

const { stdout, stderr, env } = process

const terminal: Screen = {
  size: () => ({ columns: stdout.columns, rows: stdout.rows }),
  hasColours: stdout.isTTY && stdout.hasColors(),
  onResize: (listener) => {
    stdout.on('resize', listener)
    return () => stdout.off('resize', listener)
  },
}

const main = async (): Promise<void> => {
  const reason = nodeTooOld(process.versions.node)
  if (reason !== undefined) {
    stderr.write(`switchmaster: ${reason}\n`)
    process.exitCode = 1
    return
  }
  // Node.js 14 has no AbortController, so this follows the check.
  const ended = new AbortController()
  const end = (): void => ended.abort()
  const ending = (): AbortSignal => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, end)
    return ended.signal
  }
  guardOutput('switchmaster', end)
  // Not before: what they import ends an older Node with a stack trace.
  const { readTextFile } = await import('#library/options/text.js')
  const { run } = await import('./run.js')
  const exitCode = await run(process.argv.slice(2), {
    env,
    readFile: readTextFile,
    stdout: (text) => stdout.write(text),
    stderr: (text) => stderr.write(text),
    ending,
    columns: stdout.columns,
    screen: stdout.isTTY && env.TERM !== 'dumb' ? terminal : undefined,
  })
  // Output that could not be written has set it already.
  if (!process.exitCode) process.exitCode = exitCode
}

void main()
