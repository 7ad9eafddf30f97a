#!/usr/bin/env node
import { parseArgs } from 'node:util'
import { listenForInterrupt, messageOf, openScreen } from '@switchmaster/e2e/internal'
import { demo } from './demo.js'

const USAGE = `Usage: npm run demo [-- --quick]

Starts the recommended servers locally and compares the downtime and data loss of Switchmaster and ioredis in
a planned failover, a crash, a frozen master and a network partition.

  --quick   observe each fault for at most 6 s
`

const QUICK_MS = 6_000

/** Whether the terminal can be expected to show more than ASCII. */
const isUnicode = (env: NodeJS.ProcessEnv) => /utf-?8/i.test(env.LC_ALL || env.LC_CTYPE || env.LANG || '')

const run = async (args: readonly string[]): Promise<number> => {
  let quick: boolean
  try {
    const { values } = parseArgs({
      args: [...args],
      options: { quick: { type: 'boolean', default: false }, help: { type: 'boolean', short: 'h', default: false } },
    })
    if (values.help) {
      process.stdout.write(USAGE)
      return 0
    }
    quick = values.quick
  } catch (error) {
    process.stderr.write(`${messageOf(error)}\n\n${USAGE}`)
    return 2
  }
  const interrupt = listenForInterrupt()
  const screen = openScreen(process.stdout, process.env)
  try {
    await demo({
      screen,
      unicode: isUnicode(process.env),
      observeAtMostMs: quick ? QUICK_MS : Number.POSITIVE_INFINITY,
      signal: interrupt.signal,
    })
    return 0
  } catch (error) {
    if (interrupt.exitCode !== undefined) {
      screen.print('Interrupted. All servers have been stopped.')
      return interrupt.exitCode
    }
    process.stderr.write(`The demo failed: ${messageOf(error)}\n`)
    return 1
  }
}

// The demo runs plain ioredis beside Switchmaster on purpose, so that warning would only break up its output.
process.removeAllListeners('warning').on('warning', (warning) => {
  if (Reflect.get(warning, 'code') !== 'SWITCHMASTER_PLAIN_IOREDIS') process.stderr.write(`${warning}\n`)
})

// Nothing is worth waiting for any more, and a client under test may have left something that would be waited for.
process.exit(await run(process.argv.slice(2)))
