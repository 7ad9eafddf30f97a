import * as fc from 'fast-check'
import { mayLoseElement } from '../checks/unavoidable.js'
import type { Program, Step } from '../program.js'
import { type Action, action } from './action.js'
import { type Argument, type Call, invoke, showCall, styled } from './calls.js'
import { chain, issue } from './client.js'

type Line = readonly [name: string, ...args: Argument[]]

interface Exchange {
  readonly setUp?: Line
  /** The blocking command of each consumer. */
  readonly waits: readonly Line[]
  /** What the producer sends to wake the consumers. */
  readonly feeds: readonly Line[]
  /** What it sends next, in the same tick. A consumer that was not served in between gets something else, or nothing. */
  readonly spoils: readonly Line[]
}

/** A consumer that is never served gives up after so many seconds. */
const SECONDS = 45

/** The exchanges on a key `k`, with a second key `next`. */
const EXCHANGES: readonly ((k: string, next: string) => Exchange)[] = [
  (k) => ({ waits: [['blpop', k, SECONDS]], feeds: [['rpush', k, 'a']], spoils: [['del', k]] }),
  (k) => ({
    waits: [['brpop', k, SECONDS]],
    feeds: [['lpush', k, 'a']],
    spoils: [
      ['ltrim', k, 0, 0],
      ['lpush', k, 'b'],
      ['ltrim', k, 0, 0],
    ],
  }),
  (k) => ({ waits: [['blpop', k, SECONDS]], feeds: [['rpush', k, 'a', 'b']], spoils: [['lpop', k]] }),
  (k, next) => ({
    waits: [
      ['blmove', k, next, 'LEFT', 'RIGHT', SECONDS],
      ['blpop', next, SECONDS],
    ],
    feeds: [['rpush', k, 'a']],
    spoils: [['del', next]],
  }),
  (k, next) => ({
    waits: [['brpoplpush', k, next, SECONDS]],
    feeds: [['rpush', k, 'a']],
    spoils: [['rpush', next, 'b']],
  }),
  ...(['rename', 'copy', 'rpoplpush'] as const).map(
    (name) =>
      (k: string, next: string): Exchange => ({
        waits: [['blpop', k, SECONDS]],
        feeds: [
          ['rpush', next, 'a'],
          [name, next, k],
        ],
        spoils: [['del', k]],
      }),
  ),
  (k) => ({
    waits: [['blpop', k, SECONDS]],
    feeds: [['eval', "return redis.call('rpush', KEYS[1], 'a')", 1, k]],
    spoils: [['del', k]],
  }),
  (k) => ({ waits: [['bzpopmin', k, SECONDS]], feeds: [['zadd', k, 1, 'a', 2, 'b']], spoils: [['zrem', k, 'a']] }),
  (k) => ({ waits: [['bzpopmax', k, SECONDS]], feeds: [['zincrby', k, 1.5, 'a']], spoils: [['zpopmin', k]] }),
  (k) => ({
    waits: [['xread', 'BLOCK', SECONDS * 1000, 'STREAMS', k, 0]],
    feeds: [['xadd', k, '1-1', 'field', 'a']],
    spoils: [['xdel', k, '1-1']],
  }),
  (k) => ({
    setUp: ['xgroup', 'CREATE', k, 'group', 0, 'MKSTREAM'],
    waits: [['xreadgroup', 'GROUP', 'group', 'consumer', 'BLOCK', SECONDS * 1000, 'STREAMS', k, '>']],
    feeds: [['xadd', k, '1-1', 'field', 'a']],
    spoils: [['xack', k, 'group', '1-1']],
  }),
]

const callOf = ([name, ...args]: Line): Call => styled('method', name, ...args)

/**
 * Who can be known to be blocked at this point. A fault may disconnect the client's own duplicates at any time, and a
 * master that fails or refuses writes has no blocked consumers at all.
 */
const whoStaysBlocked = ({ isCalm, fault }: Program): 'duplicate' | 'bystander' | undefined => {
  if (isCalm) return 'duplicate'
  return fault === 'cut' || fault === 'flush' || fault === 'delay' ? 'bystander' : undefined
}

/** Other clients block on keys, and the program's client wakes them. */
export const wake: fc.Arbitrary<Action> = action(
  { exchange: fc.nat(EXCHANGES.length - 1), isPipeline: fc.boolean() },
  (program, { exchange, isPipeline }) => {
    const key = program.unique(`${program.namespace}queue`)
    const { setUp, waits, feeds, spoils } = (EXCHANGES[exchange] as (typeof EXCHANGES)[number])(key, `${key}:next`)
    const who = whoStaysBlocked(program)
    if (setUp) {
      issue(program, callOf(setUp))
      program.barrier()
    }
    for (const wait of waits.map(callOf)) {
      const name = program.unique(who === 'bystander' ? 'bystander' : 'consumer')
      const connectionName = program.namespace + name
      program.open(name, { db: program.db, connectionName, isBystander: who === 'bystander' })
      const step: Step = {
        text: name + showCall(wait),
        run: (side) => (invoke(side.connection(name), wait) as Promise<unknown>).finally(() => side.release(name)),
      }
      program.add(mayLoseElement(program, step, wait))
      if (who === undefined) continue
      program.add({ text: `await ${name} is blocked`, awaits: 'itself', run: (side) => side.blocked(connectionName) })
    }
    const calls = [...feeds, ...(who ? spoils : [])].map(callOf)
    if (isPipeline) chain(program, 'pipeline', calls)
    else for (const call of calls) issue(program, call)
    // The fault must not begin before the consumers have been served.
    if (who === 'duplicate') program.barrier()
  },
)
