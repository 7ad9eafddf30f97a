import * as fc from 'fast-check'
import type { Moment } from '../moments.js'
import type { Program } from '../program.js'
import { type Action, action, anyGap } from './action.js'
import { type Argument, type Call, invoke, showCall, styled } from './calls.js'
import { chain, issueExactly } from './client.js'

const write = (name: string, ...args: readonly Argument[]): Call => styled('method', name, ...args)
const read = (name: string, ...args: readonly Argument[]): Call => ({ ...write(name, ...args), isRead: true })

const newKey = (program: Program, stem: string): string => `${program.unique(`${program.namespace}redis:${stem}`)}:`

const visit = (program: Program): Call => write('incr', `${program.namespace}redis:visits`)

const issueAll = (program: Program, calls: readonly Call[]): void => {
  for (const call of calls) issueExactly(program, call)
}

/** Returns a key's value, or takes the key if it is free. */
const GET_OR_LOCK = "local v = redis.call('get', KEYS[1]) if v then return v end redis.call('set', KEYS[1], 'lock')"

/** What a service does with one key of some type. */
interface Usage {
  /** The first addition also creates the key. */
  readonly additions: readonly Call[]
  readonly reads: readonly Call[]
  readonly overwrites: readonly Call[]
  readonly removals: readonly Call[]
}

/** The usages of a key `k` with the value `v`. `id` returns a new stream ID. */
const USAGES: readonly ((k: string, v: string, id: () => string) => Usage)[] = [
  (k, v) => ({
    additions: [write('append', k, v), write('set', k, 'other', 'NX')],
    reads: [
      read('get', k),
      read('mget', k, `${k}absent`),
      write('getex', k, 'EX', 100_000),
      { ...write('eval', GET_OR_LOCK, 1, k), writesNothing: true },
    ],
    overwrites: [write('set', k, 'new'), write('setrange', k, 0, 'new')],
    removals: [write('getdel', k)],
  }),
  (k) => ({
    additions: [write('incr', k), write('incrby', k, 5)],
    reads: [read('get', k), write('eval', "return redis.call('get', KEYS[1])", 1, k)],
    overwrites: [write('set', k, 0)],
    removals: [write('rename', k, `${k}moved`)],
  }),
  (k, v) => ({
    additions: [write('hincrby', k, v.slice(0, 60), 1), write('hincrby', k, 'visits', 1)],
    reads: [read('hgetall', k), read('hmget', k, 'visits', v.slice(0, 60))],
    overwrites: [write('hset', k, v.slice(0, 60), 0)],
    removals: [write('hdel', k, v.slice(0, 60))],
  }),
  (k, v) => ({
    additions: [write('rpush', k, v), write('lpush', k, 'first')],
    reads: [read('lrange', k, 0, -1), read('llen', k)],
    overwrites: [write('lset', k, 0, 'new')],
    removals: [write('lpop', k), write('ltrim', k, 1, 0)],
  }),
  (k, v) => ({
    additions: [write('zincrby', k, 1, v), write('zincrby', k, 2, 'other')],
    reads: [read('zrevrange', k, 0, 9, 'WITHSCORES')],
    overwrites: [write('zadd', k, 0, v)],
    removals: [write('zpopmax', k)],
  }),
  (k, v, id) => ({
    additions: [write('xadd', k, id(), 'field', v)],
    reads: [
      read('xrange', k, '-', '+'),
      read('xrevrange', k, '+', '-', 'COUNT', 1),
      read('xread', 'STREAMS', k, 0),
      read('xinfo', 'GROUPS', k),
    ],
    overwrites: [write('xadd', k, 'MAXLEN', 1, id(), 'field', 'new')],
    removals: [write('xtrim', k, 'MAXLEN', 0)],
  }),
]

const CHANGES = ['expiry', 'addition', 'addition', 'overwrite', 'removal', 'deletion', 'script'] as const

/** Requests that each read a key and then change it, without awaiting the read. */
const readThenChange = action(
  {
    type: fc.nat(USAGES.length - 1),
    bytes: fc.constantFrom(1, 1, 1, 2000),
    form: fc.constantFrom('commands', 'commands', 'pipeline', 'multi', 'two ticks'),
    requests: fc.array(fc.record({ change: fc.constantFrom(...CHANGES), variant: fc.nat(11) }), {
      minLength: 1,
      maxLength: 5,
    }),
  },
  (program, { type, bytes, form, requests }) => {
    const key = newKey(program, 'item')
    const usage = (): Usage =>
      (USAGES[type] as (typeof USAGES)[number])(key, 'v'.repeat(bytes), () => `${program.unique('')}-1`)
    let exists = false
    for (const { change, variant } of requests) {
      if (!exists) issueExactly(program, usage().additions[0] as Call)
      const { reads, additions, overwrites, removals } = usage()
      const changes = {
        expiry: [write('expire', key, 100_000)],
        addition: additions,
        overwrite: overwrites,
        removal: removals,
        deletion: [write('del', key), write('expire', key, 0)],
        script: [write('eval', "return redis.call('del', KEYS[1] .. ARGV[1])", 1, key.slice(0, -1), ':')],
      }[change]
      const [first, second] = [reads, changes].map((calls) => calls[variant % calls.length]) as [Call, Call]
      exists = change === 'expiry' || change === 'addition' || change === 'overwrite'
      if (form === 'pipeline' || form === 'multi') chain(program, form, [first, second])
      else {
        issueExactly(program, first)
        if (form === 'two ticks') program.sleep(1)
        issueExactly(program, second)
      }
    }
  },
)

const ADD_JOB = "local id = redis.call('incr', KEYS[1]) redis.call('hset', KEYS[1] .. id, 'to', ARGV[1]) return id"

/** A script builds the key of a job, as those of BullMQ do, behind a read of that key. */
const addJobs = action({ times: fc.constantFrom(1, 3, 10) }, (program, { times }) => {
  const key = newKey(program, 'jobs')
  for (let id = 1; id <= times; id++) {
    issueAll(program, [read('hgetall', key + id), write('eval', ADD_JOB, 1, key, id), read('get', key)])
  }
})

/** A cache is in use only while the master stays. */
const mostlyCalm = fc.constantFrom<Moment[]>('start', 'start', 'stopping', 'released', 'healthy', 'healthy')

/** A cache that has some keys of an MGET sends only the others, here between two writes of one tick. */
const partlyCached = action(
  { position: fc.nat(2) },
  (program, { position }) => {
    const stem = newKey(program, 'part')
    const [hot, cold] = [`${stem}hot`, [0, 1, 2, 3].map((index) => stem + index)]
    issueExactly(program, write('mset', ...[hot, ...cold].flatMap((key, index) => [key, index])))
    // A script of any program in this process keeps the cache from answering at once, so one attempt is not enough.
    for (const key of cold) {
      program.barrier()
      issueExactly(program, read('get', hot))
      program.barrier()
      const keys = [key, `${key}:absent`].toSpliced(position, 0, hot)
      issueAll(program, [visit(program), read('mget', ...keys), visit(program)])
    }
  },
  mostlyCalm,
)

/** Only the server can tell which key this changes, so a cache learns it from an invalidation alone. */
const SET_UNDECLARED = "return redis.call('set', ARGV[1], 'new')"

/** Reads between writes fill the cache. Another client then changes their keys, and the reads are repeated. */
const changedByOther = action(
  { count: fc.constantFrom(1, 3), gap: anyGap },
  (program, { count, gap }) => {
    const stem = newKey(program, 'user')
    const keys = Array.from({ length: count }, (_, index) => stem + index)
    // The first read of a connection only turns tracking on, outside any batch.
    program.barrier()
    issueExactly(program, read('get', stem))
    program.barrier()
    issueAll(program, [...keys.flatMap((key) => [visit(program), read('get', key)]), visit(program)])
    program.barrier()
    program.advanceBy(gap)
    // Plain ioredis does not follow the master, so a duplicate stands in for it during the switch or fault.
    const isBystander = program.isCalm
    const name = isBystander ? program.unique('bystander') : 'writer'
    program.open(name, isBystander ? { isBystander } : undefined)
    const { keyPrefix } = program.options
    const calls = [write('select', program.db), ...keys.map((key) => write('eval', SET_UNDECLARED, 0, keyPrefix + key))]
    program.add({
      text: `await ${name}${calls.map(showCall).join('')}`,
      awaits: 'itself',
      run: async (side) => {
        const replies = await Promise.allSettled(calls.map((call) => invoke(side.connection(name), call)))
        // A bystander would stay on the old master, and could emit `error` when the server scripts disconnect it.
        if (isBystander) side.release(name)
        return replies
      },
    })
    // The invalidations arrive before the reply to a later command.
    if (program.isCalm) program.add({ text: 'await redis.ping()', awaits: 'itself', run: (side) => side.redis.ping() })
    for (const key of keys) issueExactly(program, read('get', key))
    // Any other command would send the reads that wait for the cache to the server.
    program.barrier()
    // The bystander's write is replicated with this one, before a fault can lose it.
    issueExactly(program, visit(program))
    program.barrier()
  },
  mostlyCalm,
)

const HUGE_VALUE = Buffer.alloc(4.1e6 + 2 ** 17, 'x')

/** Arguments and replies that are too large for the client's script. */
const oversized = action({ shape: fc.nat(9) }, (program, { shape }) => {
  // SENTINEL FAILOVER would promote a replica that is still receiving the value.
  if (!(program.fault || program.isCalm)) return
  const key = newKey(program, 'huge')
  // Most draws do nothing, because these values slow down all programs of a round.
  const calls = [
    [write('set', key, HUGE_VALUE), read('strlen', key), write('del', key)],
    [write('rpush', key, HUGE_VALUE), read('llen', key), write('del', key)],
    [write('setrange', key, 1_100_000, 'x'), write('getdel', key)],
    [write('setrange', key, 1_100_000, 'x'), read('get', key), write('del', key)],
  ][shape]
  issueAll(program, calls ?? [])
  if (calls && !program.fault) program.barrier()
})

/** The mixed reads and writes of a service, with the weight of each. */
export const MIXED_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: readThenChange, weight: 40 },
  { arbitrary: addJobs, weight: 5 },
  { arbitrary: partlyCached, weight: 5 },
  { arbitrary: changedByOther, weight: 5 },
  { arbitrary: oversized, weight: 2 },
]
