import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'
import { MAX_SCALE, MIN_SEED, RELEASE_PREFIXES, selectParts } from './parts.mjs'

const MAX_SEED = 2_000_000_000

export const USAGE = `Usage: npm run release:check -- [part...] [options]

Runs the long tests on new seeds. The beginning of a name, such as "explorer" or
"field-near-default", selects parts. Without one, the parts for a release run.

Options:
  --all        also run the parts that a release leaves to the nightly run
  --list       print the parts and their commands, and run nothing
  --seed <n>   repeat an earlier check (default: a new seed)
  --scale <n>  run n times as many schedules and programs (default: 1)
  -h, --help   print this help`

function wholeNumber(name, text, min, max) {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  throw new Error(`Expected --${name} to be a whole number from ${min} to ${max}, got '${text}'.`)
}

/** @param {string[]} args */
export function readOptions(args) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      all: { type: 'boolean' },
      list: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
      seed: { type: 'string', default: String(randomInt(MIN_SEED, MAX_SEED)) },
      scale: { type: 'string', default: '1' },
    },
  })
  const seed = wholeNumber('seed', values.seed, MIN_SEED, MAX_SEED)
  const scale = wholeNumber('scale', values.scale, 1, MAX_SCALE)
  if (values.all && positionals.length > 0) throw new Error('Expected either --all or the names of parts, got both.')
  const prefixes = values.all || positionals.length > 0 ? positionals : RELEASE_PREFIXES
  return { ...values, seed, scale, parts: selectParts({ prefixes, seed, scale }) }
}
