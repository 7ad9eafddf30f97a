import { parseArgs } from 'node:util'
import { readRange } from '../explore/options.js'
import { wholeNumber } from '../terminal/arguments.js'

export const USAGE = `Usage: npm run differential -- [options]

Runs random programs on the client through planned failovers, and on plain ioredis against a master that never changes.
Every reply, every error and the final data must be equal. REDIS_SERVER_BIN chooses the server.

  --seeds A-B         the programs to run: 17, 1-20 or 3,7,10-12 (default: 60 from a random start)
  --jobs N            programs that run through the same switch (default: 20)
  --shrink-seconds N  how long to shrink each of the first three failures (default: 60)
  --no-shrink         prints only the first difference of each failure
`

export interface DifferentialOptions {
  readonly seeds: readonly number[]
  readonly jobs: number
  /** 0 turns shrinking off. */
  readonly shrinkSeconds: number
}

/** Reads the command line. Returns `undefined` for `--help`, and throws on bad input. */
export const readOptions = (args: readonly string[]): DifferentialOptions | undefined => {
  const first = 1 + Math.floor(Math.random() * 1_000_000)
  const { values } = parseArgs({
    args: [...args],
    allowNegative: true,
    options: {
      seeds: { type: 'string', default: `${first}-${first + 59}` },
      jobs: { type: 'string', default: '20' },
      'shrink-seconds': { type: 'string', default: '60' },
      shrink: { type: 'boolean', default: true },
      help: { type: 'boolean', short: 'h', default: false },
    },
  })
  if (values.help) return undefined
  return {
    seeds: [...new Set(values.seeds.split(',').flatMap(readRange))],
    jobs: wholeNumber('jobs', values.jobs),
    shrinkSeconds: values.shrink ? wholeNumber('shrink-seconds', values['shrink-seconds']) : 0,
  }
}
