import * as fc from 'fast-check'
import type { Program } from '../program.js'
import { type Action, action, anyGap } from './action.js'
import { anyWrite, type Call, type CallDraw, everyRead, invoke, showCall, styled } from './calls.js'
import { chain, issue, issueExactly } from './client.js'

const keyOf = (program: Program, type: string, index: number): string => `${program.namespace}redis:${type}${index}`

/**
 * Reads keys of every type, so that some cached reply depends on whichever key the drawn write changes. The MGETs overlap
 * with those reads and with each other.
 */
const readAll = (program: Program, draw: CallDraw): void => {
  for (const read of everyRead(draw)) issueExactly(program, program.call(read))
  for (const types of [
    ['num', 'list', 'num'],
    ['str', 'num', 'hash', 'list'],
  ]) {
    const keys = types.map((type, index) => keyOf(program, type, (draw.key + index) % 2))
    issueExactly(program, { ...styled(draw.style, 'mget', ...keys), isRead: true })
  }
}

/** Scripts that change a counter: one that declares it, and three whose key only the server can tell. */
const SCRIPTS: ReadonlyArray<(key: string, prefix: string) => readonly [lua: string, ...args: (string | number)[]]> = [
  (key) => ["local key = KEYS[1] return redis.call('incr', key)", 1, key],
  (key, prefix) => ["return redis.call('incr', ARGV[1])", 0, prefix + key],
  (key) => ["return redis.call('incr', KEYS[1] .. ARGV[1])", 1, key.slice(0, -1), key.slice(-1)],
  (key, prefix) => [
    "local key = KEYS[1] key = ARGV[1] return redis.call('incr', key)",
    1,
    `${key}:other`,
    prefix + key,
  ],
]

const anyScript = fc.constantFrom(...SCRIPTS.keys())

/** The drawn write, or a script on the same keys. */
const writeOf = (program: Program, draw: CallDraw, script: number | undefined): Call => {
  const args =
    script === undefined ? undefined : SCRIPTS[script]?.(keyOf(program, 'num', draw.key), program.options.keyPrefix)
  return args ? styled(draw.style, 'eval', ...args) : program.call(draw)
}

const writes = { draw: anyWrite, script: fc.option(anyScript, { freq: 2, nil: undefined }), gap: anyGap }

const ownWrite = action(
  {
    ...writes,
    isCached: fc.boolean(),
    times: fc.constantFrom(1, 1, 2),
    form: fc.constantFrom('single', 'single', 'pipeline', 'multi'),
  },
  (program, { draw, script, isCached, gap, times, form }) => {
    readAll(program, draw)
    if (isCached) program.barrier()
    program.advanceBy(gap)
    for (let count = 0; count < times; count++) {
      const write = writeOf(program, draw, script)
      if (form === 'single') issue(program, write)
      else chain(program, form, [write])
      // While exactly-once writes wait, a read passes a script that does not declare its key.
      if (script && (program.options.durable || program.options.resend === 'once')) program.barrier()
      readAll(program, draw)
    }
  },
)

/** The program awaits a write on another connection of its process, and then reads. */
const otherWrite = action(
  { ...writes, through: fc.constantFrom('writer', 'pool') },
  (program, { draw, script, gap, through }) => {
    if (through === 'writer') program.open('writer')
    readAll(program, draw)
    program.barrier()
    program.advanceBy(gap)
    const calls = [styled('method', 'select', program.db), writeOf(program, draw, script)]
    const run = (redis: object) => Promise.allSettled(calls.map((call) => invoke(redis, call)))
    program.add({
      text: `await ${through}${calls.map(showCall).join('')}`,
      awaits: 'itself',
      run: (side) => (through === 'pool' ? side.borrow(run) : run(side.connection('writer'))),
    })
    readAll(program, draw)
  },
)

/** What a program does to test its client's cache, with the weight of each. */
export const CACHE_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: ownWrite, weight: 20 },
  { arbitrary: otherWrite, weight: 20 },
]
