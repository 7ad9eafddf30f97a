import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'
import { withoutBlocking } from '../../../src/commands/blocking.js'
import { specOf } from '../../../src/commands/spec.js'

const ioredis = createRequire(import.meta.url).resolve('ioredis')
const table: { list: string[]; hasFlag(name: string, flag: string): boolean } =
  createRequire(ioredis)('@ioredis/commands')

/** These write, but the table has the flag only for their subcommands, or leaves it to the script. */
const UNFLAGGED = ['xgroup', 'function', 'himport', 'bless', 'fcall']

const isRecovered = (name: string): boolean => {
  const form = withoutBlocking({ name, args: ['1', '1', '1', '1', '1'] })
  return specOf(form ?? { name }).scriptReply !== undefined
}

it('every write command of ioredis is either recovered or named under "Rejected commands" in the docs', () => {
  const page = readFileSync(new URL('../../../../../docs/durable-writes.md', import.meta.url), 'utf8')
  const section = /# Rejected commands\n(.*?)(?:\n#|$)/s.exec(page)?.[1] ?? ''
  const writes = [...table.list.filter((name) => table.hasFlag(name, 'write')), ...UNFLAGGED]
  expect(writes.length).toBeGreaterThan(100)
  expect(writes.filter((name) => !isRecovered(name) && !section.includes(`\`${name.toUpperCase()}\``))).toEqual([])
})
