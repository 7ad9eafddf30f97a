import * as fc from 'fast-check'
import type { Redis } from 'ioredis'
import { mayBeUncertain, mayGiveUp } from '../checks/unavoidable.js'
import type { Program, Step, Trace } from '../program.js'
import type { Side } from '../side.js'
import { type Action, action } from './action.js'
import {
  type Argument,
  anyWrite,
  type Call,
  everyRead,
  FOREIGN_SCRIPT,
  invoke,
  sha1,
  showCall,
  styled,
} from './calls.js'
import { batch, chain, DATABASES, issue, issueExactly, stepOf } from './client.js'
import { wake } from './consumer.js'
import { anyEdge, edgeCallOf } from './edge-calls.js'

const method = (name: string, ...args: readonly Argument[]): Call => styled('method', name, ...args)

const on = (name: string, call: Call): Step => ({
  text: name + showCall(call),
  run: (side) => invoke(side.connection(name), call),
})

const hasKey = (data: Trace['data'], key: string): boolean => Object.keys(data).some((name) => name.endsWith(key))

const edges = action(
  {
    form: fc.constantFrom('commands', 'commands', 'pipeline', 'multi'),
    draws: fc.array(fc.oneof(anyEdge, anyEdge, anyEdge, anyWrite), { minLength: 1, maxLength: 6 }),
  },
  (program, { form, draws }) => {
    const keys = `${program.namespace}redis:`
    const calls = draws.map((draw) => ('edge' in draw ? edgeCallOf(draw, keys, program.version) : program.call(draw)))
    if (form !== 'commands') chain(program, form, calls)
    else for (const call of calls) issueExactly(program, call)
  },
)

/** A read that runs again after a lost connection must not see the write that followed it. */
const readThenWrite = action({ draw: anyWrite }, (program, { draw }) => {
  const write = program.call(draw)
  const key = write.args.find((arg) => String(arg).startsWith(program.namespace))
  const reads = everyRead(draw).map((read) => program.call(read))
  const sameKey = reads.filter(({ args }) => args.some((arg) => arg === key))
  for (const call of [...sameKey, write, ...sameKey, write]) issueExactly(program, call)
})

const selectInTransaction = action({ db: fc.constantFrom(...DATABASES), draw: anyWrite }, (program, { db, draw }) => {
  program.db = db
  chain(program, 'multi', [program.call(draw), { ...method('select', db), loss: 'executed' }, program.call(draw)])
})

const LIMITER = `local time = redis.call('time')
if redis.call('zcard', KEYS[1]) >= 5 then return 0 end
redis.call('zadd', KEYS[1], 0, time[1] .. '.' .. time[2]) return 1`.replaceAll('\n', ' ')

/** A rate limiter that logs each request under the server's time. It admits too many if two scripts see the same time. */
const limit = action({ times: fc.constantFrom(8, 30) }, (program, { times }) => {
  const key = program.unique(`${program.namespace}redis:limiter`)
  const call = method('eval', LIMITER, 1, key)
  program.bulk += times
  program.add({
    text: `${times} times: redis${showCall(call)}`,
    run: (side) => Promise.allSettled(Array.from({ length: times }, () => invoke(side.redis, call))),
  })
  issue(program, method('del', key))
})

const FILL = "for i = 1, 20 do redis.call('rpush', KEYS[1], unpack(cjson.decode('[' .. ('1,'):rep(999) .. '1]'))) end"

// The later key is read first, so time that passes within this script cannot make the answer 0.
const EXPIRES_LATER = "return redis.call('pttl', KEYS[2]) > redis.call('pttl', KEYS[1]) and 1 or 0"

/** A TTL starts when its command runs, so of two equal ones, the one behind a slow command ends later. */
const slowThenExpiring = action({ slow: fc.constantFrom('script', 'write', 'read') }, (program, { slow }) => {
  // Redis 6.2 replicates a TTL as a duration, which starts again on the replica.
  if (program.version < 7 && !program.isCalm) return
  const key = program.unique(`${program.namespace}redis:slow`)
  const [first, second] = [`${key}:first`, `${key}:second`]
  // The read names the first key, because it could otherwise overtake that write while the master refuses it.
  const lcs = program.version < 7 ? undefined : { ...method('lcs', key, first, 'LEN'), isRead: true }
  const [setUp, work] =
    slow === 'write'
      ? [method('eval', FILL, 1, key), method('sort', key, 'BY', `${key}:*`, 'ALPHA', 'STORE', key)]
      : [method('setrange', key, 1500, 'x'), (slow === 'read' && lcs) || method('eval', 'for i = 1, 2e6 do end', 0)]
  const calls = [
    setUp,
    method('set', first, 'a'.repeat(1500), 'PX', 1_000_000),
    work,
    method('set', second, 'a', 'PX', 1_000_000),
    method('eval', EXPIRES_LATER, 2, first, second),
    method('del', key),
  ]
  for (const call of calls) issueExactly(program, call)
})

/** The commands that the application gives up on append to one list, which shows whether and in what order they ran. */
const giveUp = action(
  {
    by: fc.constantFrom('abort', 'timeout'),
    ms: fc.constantFrom(0, 5, 50, 400),
    forms: fc.array(fc.constantFrom('command', 'script', 'multi'), { minLength: 1, maxLength: 4 }),
  },
  (program, { by, ms, forms }) => {
    const name = by === 'abort' ? 'redis' : 'hasty'
    if (by === 'timeout') program.open(name, { commandTimeout: ms < 50 ? 100 : 400 })
    const log = `${program.namespace}${name}:log`
    for (const form of forms) {
      const entry = program.unique('entry')
      const call =
        form === 'script'
          ? method('eval', "return redis.call('rpush', KEYS[1], ARGV[1])", 1, log, entry)
          : method('rpush', log, entry)
      const calls = [call, method('incr', `${log}:count`)]
      const send = (redis: Redis): Promise<unknown> =>
        form === 'multi' ? batch(redis, 'multi', calls) : (invoke(redis, call) as Promise<unknown>)
      const text = name + (form === 'multi' ? `.multi()${calls.map(showCall).join('')}.exec()` : showCall(call))
      const step: Step =
        by === 'abort'
          ? { text: `${text}, aborted after ${ms} ms`, run: (side) => side.abortable(send(side.redis), ms) }
          : { text, run: (side) => send(side.connection(name)) }
      const isLogged = (data: Trace['data']): boolean =>
        Object.entries(data).some(([key, list]) => key.endsWith(log) && (list as Buffer[]).map(String).includes(entry))
      program.add(mayGiveUp(step, by, isLogged))
    }
  },
)

/** Calls a script that the servers have, and whose source the client has never seen. */
const foreignScript = action({}, (program) => {
  const key = program.unique(`${program.namespace}redis:foreign`)
  const step = stepOf({ ...method('evalsha', sha1(FOREIGN_SCRIPT), 1, key), loss: 'uncertain' })
  program.add(mayBeUncertain(step, (data) => hasKey(data, key)))
})

/** Empties a database that no other program uses, between two writes. */
const flushDatabase = action({}, (program) => {
  if (!program.open('flusher', { db: program.ownDatabase })) return
  const [before, after] = [`${program.namespace}flushed`, `${program.namespace}kept`]
  program.add(on('flusher', method('incr', before)))
  program.add(mayBeUncertain(on('flusher', method('flushdb')), (data) => !hasKey(data, before)))
  program.add(on('flusher', method('incr', after)))
})

/**
 * Starts a program whose server loses its scripts just before the fault. When ioredis gets NOSCRIPT, it sends the script
 * again behind later commands, so the script is alone on its connection and the other actions start after the flush.
 */
export const loseScripts = (program: Program): void => {
  const credit = on('scripter', method('credit', `${program.namespace}scripter:num`, 1))
  program.open('scripter')
  program.add({ ...credit })
  issue(program, method('incr', `${program.namespace}redis:num0`))
  program.barrier()
  program.advanceTo('requested')
  program.add({ ...credit })
}

/** Waits for the commands that the application has given up on, so that the final data shows all that they will ever do. */
export const awaitAbandoned = (program: Program): void => {
  const names = ['hasty', ...(program.isClosed ? [] : ['redis'])].filter((name) => program.isOpen(name))
  const run = (side: Side): Promise<unknown> => Promise.all(names.map((name) => side.roundTrip(name)))
  program.add({ text: 'await a round trip', awaits: 'all', run })
}

/** The actions that test the batches of exactly-once writes, and need no fault for it. */
export const BATCH_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: edges, weight: 30 },
  { arbitrary: readThenWrite, weight: 8 },
]

/** These need a clock that advances while a command runs, which a simulated server lacks. */
export const REAL_TIME_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: limit, weight: 3 },
  { arbitrary: slowThenExpiring, weight: 2 },
]

/** What a program also does if it runs through a fault, with the weight of each. */
export const FAULT_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  ...BATCH_ACTIONS,
  { arbitrary: wake, weight: 8 },
  { arbitrary: giveUp, weight: 8 },
  ...REAL_TIME_ACTIONS,
  { arbitrary: selectInTransaction, weight: 1 },
  { arbitrary: foreignScript, weight: 1 },
  { arbitrary: flushDatabase, weight: 1 },
]
